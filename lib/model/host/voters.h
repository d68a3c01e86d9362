// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which nodes of a cluster can have acknowledged a commit. Pure.
#pragma once

#include "lib/base/text.h"

#include <string>
#include <vector>

namespace mmm::model {

/// Returns `nodes` without the voters. A voter is kept if it is a master, or if the cluster runs a
/// server on it.
inline std::vector<std::string> hosts_without_voters(
    std::vector<std::string> nodes,
    const std::vector<std::string>& voters,
    const std::vector<std::string>& masters,
    const std::vector<std::string>& active)
{
    std::erase_if(nodes, [&](const std::string& node) {
        return contains(voters, node) && !contains(masters, node) && !contains(active, node);
    });
    return nodes;
}

/// Returns how many of `nodes` can hold a copy of each commit: neither voters nor bystanders.
inline std::size_t count_acknowledging_hosts(
    const std::vector<std::string>& nodes,
    const std::vector<std::string>& voters,
    const std::vector<std::string>& masters,
    const std::vector<std::string>& bystanders)
{
    return hosts_without_voters(
               hosts_without_voters(nodes, voters, masters, {}), bystanders, masters, {})
        .size();
}

} // namespace mmm::model

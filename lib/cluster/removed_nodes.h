// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pacemaker 2.1 can miss the removal of a node, and lists it again after its next election. What
// such a host may have acknowledged stays in the writer's record (lib/model/safety.md, step 3).
#pragma once

#include "lib/base/text.h"
#include "lib/base/whole_file.h"

#include <algorithm>
#include <string_view>
#include <vector>

namespace mmm::cluster {

/// Leaves out the absent nodes that Corosync's file does not name. A file that lacks a present node
/// names its nodes in another way, and tells nothing. Pure.
template<typename Node>
void forget_removed_nodes(std::vector<Node>& nodes, std::string_view corosync, auto is_present)
{
    const auto words = split(to_lower(corosync), " \t\r\n:{}");
    const auto is_named = [&](const Node& node) { return contains(words, to_lower(node.name)); };
    if (std::ranges::any_of(nodes, is_named) && std::ranges::all_of(nodes, [&](const Node& node) {
            return !is_present(node) || is_named(node);
        })) {
        std::erase_if(
            nodes, [&](const Node& node) { return !is_present(node) && !is_named(node); });
    }
}

inline std::string read_corosync_file()
{
    return read_whole_file("/etc/corosync/corosync.conf");
}

} // namespace mmm::cluster

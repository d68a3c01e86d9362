// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A new value of a parameter that the agent cannot reload would make Pacemaker restart all servers
// at once. So the new values first stand in a set of their own, whose rule selects the hosts with a
// node attribute, and each host gets that attribute while "mmm_control restart" has stopped it.
// When all have it, the resource itself gets the values, which then changes nothing for any host.
#pragma once

#include "lib/tools/model/configuration/cluster_difference.h"
#include "mmm-compat/mmm_config/host_changes.h"

#include <string>
#include <string_view>

namespace mmm::config_tool {

bool has_new_parameters(std::string_view cib);
Result<std::string> without_new_parameters(const std::string& cib);

/// No set can take a parameter away. So one of `ours` that the database has, and that cannot be
/// reloaded, is wanted with its default.
model::ClusterDescription with_defaults_that_restart(
    model::ClusterDescription wanted,
    const model::ClusterDescription& current,
    const std::vector<std::string_view>& ours);

struct ParameterChange {
    const std::string& cib;
    const model::ClusterDescription& current;
    const model::ClusterDifference& difference;
    const model::ClusterStatus& status;
};

/// Adds the steps that are left, the writer's last. Pure.
void plan_parameter_change(const ParameterChange& seen, HostChange& change);

} // namespace mmm::config_tool

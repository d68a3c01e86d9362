// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the time-outs of a cluster fit those that sbd and Corosync have on this host.
#pragma once

#include "lib/model/cluster/cluster_timing.h"
#include "lib/model/configuration/cluster_description.h"
#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/setup/this_host.h"
#include "mmm-compat/mmm_config/host_changes.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// What stands against the description's watchdog, a line each; nothing for a description without
/// one. Reads sbd's configuration, and runs neither sbd nor anything that opens a watchdog.
std::vector<std::string> watchdog_obstacles(
    const model::MmmConfig& config, const model::ClusterDescription& current, ThisHost& host);

/// A line when the writer's lease is too short for Corosync's token, or when the token is unknown.
std::vector<std::string> lease_warnings(const model::ClusterDescription& current, ThisHost& host);

/// As "pcs cluster setup" and "pcs cluster config update" take them.
std::vector<std::string> totem_options(const model::ClusterTiming& timing);

/// Adds the steps that give a running Corosync and its quorum device the times of max_silence; none
/// without that directive. Longer times are set after the resources and shorter ones before them,
/// so that the lease is always long enough.
void plan_timing(const model::MmmConfig& config, ThisHost& host, HostChange& change);

} // namespace mmm::config_tool

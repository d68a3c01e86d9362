// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes the Corosync and Pacemaker cluster of a description's hosts, by pcs.
#pragma once

#include "mmm-compat/mmm_config/prepare_host.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// A program with what it reads. Pure.
struct ClusterCommand {
    std::vector<std::string> argv;
    std::string input = {};
};

/// What has been done already. So a command that failed half way can be typed again, and a cluster
/// that runs can get a quorum device or a watchdog.
struct ClusterSetup {
    bool is_joined = false; ///< Corosync's configuration on this host has all nodes
    bool runs = false;
    bool has_quorum_device = false;
    bool has_sbd = false;
    /// Pacemaker has never run on this host, so pcs may not have sent the configuration to all
    /// nodes.
    bool is_new = false;
    /// The cluster has no resources yet, and some of its nodes have not been started.
    bool is_half_started = false;
};

/// What is left to do, in its order.
std::vector<ClusterCommand>
cluster_commands(const model::MmmConfig& config, const ClusterSetup& setup);

/// Does only what is missing.
Outcome make_cluster(
    const Wanted& wanted,
    const HostWish& wish,
    ThisHost& host,
    ConfigCluster& cluster,
    const Confirm& confirm);

} // namespace mmm::config_tool

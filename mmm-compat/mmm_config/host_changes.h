// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which hosts join a running cluster or leave it, by a changed description, and in which steps.
#pragma once

#include "lib/model/configuration/cluster_description.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "mmm-compat/mmm_config/make_cluster.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

/// The cluster as it runs.
struct RunningHosts {
    model::ClusterDescription configuration;
    model::ClusterStatus status;
    std::string corosync = {}; ///< this host's corosync.conf
    std::string self = {};     ///< what this host calls itself
    /// Nodes whose machine has been replaced by one that is in no cluster.
    std::vector<std::string> new_machines = {};
    /// pcsd's file of the hosts to which pcs has logged in, in JSON.
    std::string known_hosts = {};
};

struct HostChange {
    /// What is said before a step, and when it fails.
    struct Step {
        std::string what;
        ClusterCommand command;
        /// It only shows work that the cluster does: at its time limit it is run again.
        bool only_watches = false;
    };

    std::vector<std::string> lines = {}; ///< for an operator, as those of a difference
    std::vector<std::string> obstacles = {};
    std::vector<std::string> joining = {};
    std::vector<Step> before = {}; ///< the change of the resources
    std::vector<Step> after = {};
    std::string next = {}; ///< what is left for the operator
    /// These lose their secrets after the steps `before`, while host_map still has them.
    std::vector<model::NamedNode> leaving = {};

    [[nodiscard]] bool empty() const { return lines.empty(); }
};

/// A host joins when it is no node yet, and leaves when the database's host_map has it and the
/// description does not: other nodes are none of our business. Each step leaves a trace by which
/// the next plan goes on. Empty for a cluster without the database, and for new hosts of a
/// description without cluster_password. Pure.
HostChange
plan_host_change(const model::MmmConfig& config, const RunningHosts& cluster, bool fencing_later);

/// Errors: of the first step that fails.
Result<> run_steps(const std::vector<HostChange::Step>& steps, ThisHost& host);

} // namespace mmm::config_tool

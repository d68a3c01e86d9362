// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// From MMM's files to the running cluster: what would change, and changing it.
#pragma once

#include "lib/command/command_frame.h"
#include "lib/model/configuration/cluster_description.h"
#include "lib/tools/setup/this_host.h"
#include "mmm-compat/mmm_config/config_cluster.h"
#include "mmm-compat/mmm_config/mmm_files.h"
#include "mmm-compat/mmm_config/preflight_look.h"

#include <functional>
#include <string>
#include <vector>

namespace mmm::config_tool {

using command::exit_done;
using command::exit_failed;
using command::exit_usage;
using command::failed;
using command::Outcome;

constexpr int exit_different = 3;

/// The cluster's description out of MMM's files, or all that stands in the way of one.
struct Wanted {
    model::MmmConfig config;
    model::ClusterDescription description;
    std::vector<std::string> errors;
    std::vector<std::string> warnings;
    /// The text of /etc/mmm-ha/cluster.conf, if that alone is the description, and fits all hosts.
    std::string shared_text = {};
};

constexpr std::string_view nothing_to_do =
    "the cluster already matches the configuration; nothing to do\n";

Wanted plan_of(LoadedFiles files);

/// Whoever has typed a command: is asked, and learns what the command changes.
struct Confirm {
    Confirm() = default;

    template<typename Ask>
    Confirm(Ask question) // NOLINT(google-explicit-constructor): most callers only answer
        : ask(std::move(question))
    {
    }

    /// Asks with the text of the changes; true for yes.
    bool operator()(const std::string& changes) const { return ask(changes); }

    std::function<bool(const std::string& changes)> ask;
    /// Gets each change of a plan that is not refused, before any is made.
    std::function<void(const std::string& change)> note = [](const std::string&) {};
};

/// Exit status 3 when there is a difference. `of_hosts` are the changes that the hosts need.
Outcome show_difference(
    const Wanted& wanted,
    ThisHost& host,
    ConfigCluster& cluster,
    bool json,
    const std::vector<std::string>& of_hosts = {},
    const std::vector<std::string>& obstacles = {});

/// Shows the difference, asks unless `command.yes`, and applies it. Doing it again says that there
/// is nothing to do. Servers that are in use are taken over (take_over_steps.h). Hosts join and
/// leave as the description says (host_changes.h).
Outcome apply(
    const Wanted& wanted,
    const Apply& command,
    ThisHost& host,
    ConfigCluster& cluster,
    Preflight& preflight,
    const Confirm& confirm);

} // namespace mmm::config_tool

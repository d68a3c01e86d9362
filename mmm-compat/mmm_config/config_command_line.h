// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The command language of mmm_config. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/account_statements.h"
#include "lib/tools/model/mmm_files/haproxy_text.h"
#include "mmm-compat/mmm_config/new_description.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace mmm::config_tool {

/// Which of MMM's files are meant.
struct MmmFiles {
    std::string directory = {}; ///< empty: where MMM looked
    std::string cluster = {};   ///< of mmm_mon_CLUSTER.conf; empty: mmm_mon.conf
};

/// Help, or the version.
struct ShowText {
    std::string text;
};

/// The statements that make the accounts on one series of servers.
struct PrintGrants {
    model::ServerSeries series;
    model::AccountNames names;
};

/// The privileges of all series, in Markdown.
struct PrintPrivilegeTable {};

/// The directives of MMM's files, in Markdown.
struct PrintDirectiveTable {};

/// The server variables that matter to a cluster, in Markdown.
struct PrintVariableTable {};

/// What is wrong with files, or with all of those in directories.
struct Check {
    std::vector<std::string> paths; ///< empty: where MMM looked
    bool json = false;
};

enum class Format : std::uint8_t { pcs, crmsh, cib };

/// The cluster of MMM's files in one of the ways to write it down.
struct PrintCluster {
    Format format = Format::pcs;
    MmmFiles files;
};

/// The configuration of an HAProxy in front of the hosts.
struct PrintHaproxy {
    MmmFiles files;
    model::HaproxyPorts ports;
};

/// What would change in the running cluster.
struct ShowDifference {
    MmmFiles files;
    bool json = false;
};

struct Apply {
    MmmFiles files;
    bool yes = false;           ///< do not ask
    bool fencing_later = false; ///< without a fencing device, too
    bool dry_run = false;       ///< only tell what would be done
    bool json = false;
    std::optional<std::chrono::seconds> wait = {}; ///< until clients can write, for so long at most
    bool is_of_this_host = false;                  ///< use no ssh
    bool is_verbose = false;
    // The rest is for a part of the work on all hosts (all_hosts.h).
    bool has_restarted_primary = false;
    bool is_plan_shown = false;
    bool hosts_get_prepared = false;            ///< so what "host" does is in nobody's way
    std::vector<std::string> new_machines = {}; ///< the hosts that are in no cluster
};

/// Writes the file of passwords.
struct WriteCredentials {
    MmmFiles files;
    std::string output;
};

/// Writes the description of a new cluster.
struct CreateDescription {
    NewCluster cluster; ///< without masters: that of MMM's files
    std::string output = "/etc/mmm-ha/cluster.conf";
    bool yes = false;
    MmmFiles files = {};
    bool dry_run = false;
};

/// Looks at all hosts, and changes none.
struct ShowPlan {
    MmmFiles files;
    bool is_of_this_host = false;          ///< only print this host's report
    std::vector<std::string> reports = {}; ///< files with such reports
    bool json = false;
    bool is_verbose = false;
    bool tries_ports = false; ///< only this host's part of port_trial.h
};

/// Makes this host ready.
struct PrepareHost {
    MmmFiles files;
    bool yes = false;
    bool dry_run = false;
    bool json = false;
};

/// Makes the cluster of the hosts.
struct MakeCluster {
    MmmFiles files;
    bool yes = false;
    bool dry_run = false;
    bool json = false;
    bool keeps_nodes = false; ///< a running cluster with other nodes is no error
};

/// Makes Pacemaker and this node send traps and run hooks.
struct SetUpAlerts {
    bool yes = false;
    bool dry_run = false;
    bool json = false;
};

/// Hands the servers back to systemd.
struct Leave {
    bool yes = false;
    bool dry_run = false;
    bool json = false;
};

using Command = std::variant<
    ShowText,
    SetUpAlerts,
    CreateDescription,
    ShowPlan,
    PrepareHost,
    MakeCluster,
    PrintGrants,
    PrintPrivilegeTable,
    PrintDirectiveTable,
    PrintVariableTable,
    Check,
    PrintCluster,
    PrintHaproxy,
    ShowDifference,
    Apply,
    Leave,
    WriteCredentials>;

/// Understands the arguments of the program, without its name. Errors: bad_parameter, in one line
/// that names what would have been right.
Result<Command>
parse_command_line(const std::vector<std::string>& arguments, const std::string& version);

} // namespace mmm::config_tool

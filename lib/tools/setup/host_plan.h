// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What has to be done on a host before its database server can be one of the cluster. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/privileges.h"
#include "lib/tools/model/mmm_files/mmm_accounts.h"
#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/setup/account_change.h"
#include "lib/tools/setup/application_effects.h"
#include "lib/tools/setup/machine_look.h"
#include "lib/tools/setup/member_accounts.h"
#include "lib/tools/setup/server_certificate.h"
#include "lib/tools/setup/server_settings.h"
#include "lib/tools/setup/server_survey.h"

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace mmm::config_tool {

/// Where the agent reads its passwords.
std::string passwords_path(const model::MmmConfig& config);

/// Where the monitoring programs read theirs.
constexpr const char* monitor_path = "/etc/mmm-ha/monitor.cnf";
model::MmmAccount monitoring_account(const model::MmmConfig& config);

/// What is there already.
struct HostSituation {
    std::string name; ///< in the description
    model::ServerSeries series;
    std::uint64_t server_id = 0;
    /// systemd's unit of the server; empty when somebody else runs it.
    std::string unit;
    std::vector<std::string> enabled_units; ///< that start the server by themselves
    std::string settings_path;
    std::string settings;
    std::string credentials;
    /// "'slave'@'192.168.0.65'" of those that the cluster needs.
    std::vector<std::string> accounts;
    bool lets_agent_in = false; ///< with the password of the description
    /// One of these accounts lacks a privilege, as after an upgrade of the server.
    bool lacks_privileges = false;
    /// One of these accounts logs in by a plugin that this series does not load by itself.
    bool has_outdated_login = false;
    bool lacks_clone = false; ///< the server offers the plugin, and has not loaded it
    PresentLogs logs = {};
    bool replicates = false;
    /// The distribution's example of a cluster, of this host alone, is configured.
    bool has_sample_cluster = false;
    /// The host is in a cluster already, so pcs got to it.
    bool has_cluster = false;
    /// The option file, if it does not include `settings_path`; else empty.
    std::string option_file_without_settings = {};
    /// The server's unit, unless that is masked or the site's own; else empty.
    std::string unit_to_mask = {};
    std::vector<MachineStep> machine_steps = {};
    ServerInUse server = {};
    /// Those of `accounts` whose passwords expire by the server's default.
    std::vector<std::string> expiring_accounts = {};
    /// Nobody has given the user hacluster a password, as on a cluster that pcs has not made.
    bool is_hacluster_locked = false;
    /// A host of the description on which the cluster runs already; asked on a host outside a
    /// cluster.
    std::string running_member = {};
    bool has_cluster_password = false;
    std::string defaults = {};         ///< what the server's program prints for --print-defaults
    model::ServerOptions origins = {}; ///< as model::RunningSettings has them
    ServerSurvey survey = {};
    /// Somebody relies on the server, and its data is not about to be replaced.
    bool is_in_use = false;
    /// The semi-sync plugins that the table mysql.plugin has, here or else on another host. A copy
    /// of the data brings that table along.
    std::vector<std::string> installed_semi_sync = {};
    bool can_load_semi_sync = false; ///< the files of these plugins are there
    /// The users of the description whom the server knows with another password.
    std::vector<std::string> taken_users = {};
    AccountUse account_use = {};
    CertificatePlan certificates = {};
    /// The options on the command line of a server that its unit has started, as lines of a file.
    std::vector<std::string> unit_options = {};
    std::string monitor_file = {};
    /// The users of the running cluster, whose passwords stay until "apply" has changed the users.
    std::vector<std::string> running_users = {};
    /// What the server's program makes of the option files; empty if it was not asked.
    model::ServerOptions values_after_start = {};
    model::ServerOptions meaning_of_described = {}; ///< ask_meaning_of_described()
    bool exposes_secret = false;                    ///< every user can read a secret of `settings`
    std::vector<std::string> static_variables = {}; ///< ask_static_variables()

    /// The server keeps its role and its unit until "mmm_config apply".
    [[nodiscard]] bool waits_for_apply() const { return is_in_use && !unit.empty(); }
};

struct MakeAccounts {
    std::vector<std::string> users;
    AccountChange change;
    bool do_exist = false; ///< only their passwords change
};

struct DropAccounts {
    std::vector<std::string> accounts;
    std::string statements;
};

struct EndExpiry {
    std::vector<std::string> accounts;
    std::string statements;
};

struct GrantPrivileges {
    std::vector<std::string> users;
    std::string statements;
};

/// For a server in use that is not restarted.
struct ChangeRunningServer {
    std::string what;
    std::vector<std::string> statements; ///< each is repeated for a while if it fails
};

/// For a setting of cluster.conf. One that a running server cannot change waits for its restart.
struct SetVariable {
    std::string name;
    std::string value; ///< in SQL
    bool is_secret = false;
    std::string before = {}; ///< for the operator
    std::string after = {};
    bool needs_restart = false;
};

struct LoadClone {
    std::string statements;
};

/// For a server that is not restarted with its new settings.
struct LetLogExpire {
    std::string statements = "SET GLOBAL slave_connections_needed_for_purge = 0;\n";
};

struct WriteSettings {
    std::string path;
    std::string text;
    bool restarted_by_cluster = false; ///< nobody restarts the server now
    std::string server_user = {};
};

struct WritePasswords {
    std::string path;
    std::string text;
};

struct RestartServer {
    std::string unit;
    /// Of a server in use: why that cannot wait, and the statements that give it its role back.
    std::string reason = {};
    std::string afterwards = {};
};

/// Replicas log in with the password that they were told with their source.
struct TellReplica {
    std::string statements;
};

struct DisableUnits {
    std::vector<std::string> units;
};

/// Comes after the preflight: until that passes, the operator may have to restart the server.
struct MaskUnit {
    std::string unit;
};

struct LeaveSampleCluster {};

struct SetClusterPassword {
    std::string password;
};

using HostStep = std::variant<
    MakeAccounts,
    DropAccounts,
    WriteCertificates,
    EndExpiry,
    GrantPrivileges,
    ChangeRunningServer,
    SetVariable,
    LoadClone,
    LetLogExpire,
    WriteSettings,
    WritePasswords,
    RestartServer,
    TellReplica,
    DisableUnits,
    MaskUnit,
    MachineStep,
    LeaveSampleCluster,
    SetClusterPassword>;

/// The step as an operator reads it, without secrets.
std::string describe(const HostStep& step);

/// The accounts that the cluster needs on each host, as the server writes them: the agent's, then
/// the replicas'.
Result<std::vector<std::string>>
wanted_accounts(const model::MmmConfig& config, const AccountUse& use = {});

Result<model::MmmAccount> agent_account(const model::MmmConfig& config);

/// The option file that the host is to have as one of the cluster, as far as its server's survey
/// decides that. For a look at the hosts together.
std::string foreseen_settings(
    const model::MmmConfig& config, const std::string& name, const ServerSurvey& server);

/// Of a binary log that was on before, and never expires; else empty. Somebody may rely on its old
/// files, so no step gives it a limit.
std::string warning_of_endless_log(const HostSituation& situation);

/// In the order in which the steps have to be done; none when the host is ready. Errors: the
/// description has no passwords, or names that no account can have; or the steps would lock
/// accounts out, or stop the server's replication.
Result<std::vector<HostStep>>
plan_host(const model::MmmConfig& config, const HostSituation& situation);

} // namespace mmm::config_tool

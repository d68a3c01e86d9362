// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/host_plan.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/config/option_file.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/applier_settings.h"
#include "lib/model/server/local_changes.h"
#include "lib/model/server/server_version.h"
#include "lib/model/server/shown_value.h"
#include "lib/tools/setup/credentials_file.h"
#include "lib/tools/setup/described_settings.h"
#include "lib/tools/setup/file_commands.h"
#include "lib/tools/setup/interim_settings.h"
#include "lib/tools/setup/server_in_use.h"
#include "lib/tools/setup/settings_files.h"
#include "lib/tools/setup/site_settings.h"

#include <algorithm>
#include <iterator>

namespace mmm::config_tool {

namespace {

using model::MmmAccount;

struct HostAccounts {
    MmmAccount agent;
    MmmAccount replication;
};

Result<HostAccounts> accounts_of(const model::MmmConfig& config)
{
    const auto found = model::mmm_accounts(config);
    if (!found.errors.empty()) {
        return Error{Errc::bad_parameter, join(found.errors, "; ")};
    }
    if (found.accounts.size() != 2) {
        return Error{
            Errc::bad_parameter,
            "agent_user and replication_user are the same account; replicas need fewer privileges "
            "than the agent, so use two different accounts"};
    }
    return HostAccounts{found.accounts[0], found.accounts[1]};
}

/// As the file of passwords has it now.
std::optional<std::string> present_password(const HostSituation& situation, const std::string& user)
{
    const auto groups = config::parse_option_file(situation.credentials).value_or({});
    const auto group = groups.find(user);
    return group == groups.end() || !group->second.contains("password")
               ? std::nullopt
               : std::optional(group->second.at("password"));
}

/// What the user's other accounts have beside the usual privileges, for the new account `name`.
std::string inherited_by(
    const std::string& name,
    const std::string& user,
    bool is_agent,
    const model::MmmConfig& config,
    const HostSituation& situation)
{
    const auto demand = tls_demand_of(config, situation.account_use, user);
    const auto* const change = situation.series.has(model::Capability::alter_user)
                                   ? "ALTER USER "
                                   : "GRANT USAGE ON *.* TO ";
    return cat(
        demand.empty() ? "" : cat(change, name, " ", demand, ";\n"),
        is_agent && contains(situation.survey.tables, "mmm.site_terms")
            ? cat("GRANT SELECT, INSERT, DELETE ON mmm.site_terms TO ", name, ";\n")
            : "");
}

DropAccounts step_to_drop(const HostSituation& situation, const std::vector<std::string>& accounts)
{
    return {
        accounts,
        model::on_this_server_only(
            situation.series, cat("DROP USER ", join(accounts, ", "), ";\n"))};
}

std::string passwords_text(const HostAccounts& accounts, const HostSituation& situation)
{
    std::vector<MmmAccount> all{accounts.agent, accounts.replication};
    for (const auto& user : situation.running_users) {
        const auto password = present_password(situation, user);
        if (password && !std::ranges::contains(all, user, &MmmAccount::user)) {
            all.push_back({user, *password});
        }
    }
    return credentials_text(all);
}

/// The other hosts have tried the agent's account before it existed. MySQL's connection_control
/// would delay its first logins beyond their time limit, and forgets them when this is set.
std::string ending_login_delays(const auto& variables)
{
    for (const auto& [name, value] : variables) {
        if (name.contains("connection_control") && name.ends_with("failed_connections_threshold")) {
            return formatted("SET GLOBAL {0} = @@GLOBAL.{0};\n", name);
        }
    }
    return {};
}

/// Accounts that let their users in only get privileges: MySQL 5.7 may not know the plugin that
/// would come with a password, and its hosts still log in here.
Result<std::optional<HostStep>> step_for_accounts(
    const model::MmmConfig& config, const HostAccounts& accounts, const HostSituation& situation)
{
    const std::vector<std::string> users{accounts.agent.user, accounts.replication.user};
    const model::AccountNames names{
        .agent = users[0],
        .replication = users[1],
        .network = join(member_addresses(config, situation.account_use), ",")};
    RETURN_IF_ERROR(model::account_statements(situation.series, names));
    if (!situation.taken_users.empty()) {
        return Error{
            Errc::refused,
            formatted(
                "the server already has an account {} whose password differs from cluster.conf, "
                "and changing it would lock out whoever uses it. Nothing was changed. On all "
                "hosts, put the existing password into cluster.conf, or choose another agent_user "
                "or replication_user",
                join(situation.taken_users, " and "))};
    }
    std::vector<WantedAccount> wanted;
    auto grants = model::privilege_statements(situation.series, names);
    for (const auto& name : wanted_accounts(config, situation.account_use).value_or({})) {
        const bool is_agent = name.starts_with(cat("'", users[0], "'@"));
        const auto& account = is_agent ? accounts.agent : accounts.replication;
        const auto old = present_password(situation, account.user);
        const bool is_right = old == account.password && (situation.lets_agent_in || !is_agent) &&
                              !situation.has_outdated_login;
        wanted.push_back(
            {name, account.password, contains(situation.accounts, name), is_right, old});
        if (!wanted.back().exists && !name.ends_with("@'localhost'")) {
            grants += inherited_by(name, account.user, is_agent, config, situation);
        }
    }
    if (!std::ranges::all_of(
            wanted, [](const WantedAccount& one) { return one.exists && one.is_right; })) {
        grants += ending_login_delays(situation.server.variables);
        return std::optional<HostStep>(MakeAccounts{
            users,
            plan_account_change(situation.series, wanted, grants),
            std::ranges::all_of(wanted, &WantedAccount::exists)});
    }
    if (!situation.lacks_privileges) {
        return std::optional<HostStep>();
    }
    return std::optional<HostStep>(
        GrantPrivileges{users, model::on_this_server_only(situation.series, grants)});
}

/// The monitoring programs log in from the cluster's hosts to all of them.
void add_monitoring_account(
    const model::MmmConfig& config, const HostSituation& situation, std::vector<HostStep>& steps)
{
    const auto account = monitoring_account(config);
    const auto file = credentials_text({account});
    std::vector<WantedAccount> wanted;
    std::vector<std::string> names;
    for (const auto& address : member_addresses(config, situation.account_use)) {
        const auto& name = names.emplace_back(account_name(account.user, address));
        const bool exists = contains(situation.server.accounts, name);
        wanted.push_back(
            {name, account.password, exists, exists && situation.monitor_file == file});
    }
    if (!std::ranges::all_of(wanted, &WantedAccount::is_right)) {
        const auto grants =
            model::grant_statements(model::monitor_privileges(situation.series), names);
        steps.emplace_back(
            MakeAccounts{
                {account.user},
                plan_account_change(situation.series, wanted, grants),
                std::ranges::all_of(wanted, &WantedAccount::exists)});
    }
    if (situation.monitor_file != file) {
        steps.emplace_back(
            MachineStep{
                formatted("write the monitoring password to {}", monitor_path),
                replacing_file(monitor_path, "640", "haclient"),
                file});
    }
    std::vector<std::string> dropped;
    for (const auto& address : situation.account_use.earlier_addresses) {
        const auto name = account_name(account.user, address);
        if (contains(situation.server.accounts, name) && !contains(names, name)) {
            dropped.push_back(name);
        }
    }
    if (!dropped.empty()) {
        steps.emplace_back(step_to_drop(situation, dropped));
    }
}

/// All hosts must agree, since each may become the writer. So the description decides, not the
/// accounts of one host.
Result<bool> skips_name_resolve(const model::MmmConfig& config, const HostSituation& situation)
{
    if (config.top.given("skip_name_resolve")) {
        return parse_boolean(config.top.text("skip_name_resolve")).value_or(true);
    }
    constexpr std::size_t shown = 10;
    auto accounts = accounts_with_host_names(situation.server);
    const auto count = accounts.size();
    if (count == 0 || situation.settings.contains("\nskip_name_resolve\n")) {
        return true;
    }
    accounts.resize(std::min(count, shown));
    return Error{
        Errc::refused,
        formatted(
            "skip_name_resolve would lock out these accounts: {}{}. Nothing was changed. Add a "
            "line at the top of cluster.conf on all hosts: \"skip_name_resolve off\" to keep them "
            "working, or \"skip_name_resolve on\" if you do not need them",
            join(accounts, ", "),
            count > shown ? formatted(" and {} more", count - shown) : "")};
}

/// A number that somebody has given to the server stays; a new server has 1, or 0.
std::uint64_t server_id_of(const HostSituation& situation, std::size_t place)
{
    const bool is_relied_on = situation.is_in_use && is_known_by_its_id(situation.survey);
    return situation.server_id > 1 || is_relied_on ? situation.server_id : place;
}

/// Nothing unless the site has loaded the plugins itself.
std::optional<bool> has_new_semi_sync_names(const HostSituation& situation)
{
    auto plugins = situation.installed_semi_sync;
    const bool are_ours =
        situation.settings.contains("semisync_") && !keeps_semi_sync_names(situation.settings);
    for (const auto& side :
         split(plugins.empty() && !are_ours ? "master slave source replica" : "")) {
        if (situation.survey.variables.contains(cat("rpl_semi_sync_", side, "_enabled"))) {
            plugins.push_back(cat("rpl_semi_sync_", side));
        }
    }
    return plugins.empty() ? std::nullopt
                           : std::optional(
                                 contains(plugins, "rpl_semi_sync_source") ||
                                 contains(plugins, "rpl_semi_sync_replica"));
}

constexpr std::string_view limits_of_log =
    "expire_logs_days binlog_expire_logs_seconds max_binlog_total_size binlog_space_limit";

std::string variable_of(const HostSituation& situation, const std::string& name)
{
    const auto found = situation.server.variables.find(name);
    return found == situation.server.variables.end() ? "" : model::shown_value(found->second);
}

bool has_limit_of_log(const HostSituation& situation)
{
    return std::ranges::any_of(split(limits_of_log), [&](const std::string& name) {
        const auto value = variable_of(situation, name);
        return !value.empty() && value != "0";
    });
}

/// A site that has written "never" has decided, too.
bool has_chosen_limit_of_log(const HostSituation& situation)
{
    const auto options = model::options_of_site(situation.defaults, situation.settings);
    return std::ranges::any_of(
        split(limits_of_log), [&](const std::string& name) { return options.contains(name); });
}

/// Only a log that we turn on.
bool needs_limit_of_log(const HostSituation& situation)
{
    return !has_chosen_limit_of_log(situation) &&
           (limits_log(situation.settings) ||
            (variable_of(situation, "log_bin") == "0" && !has_limit_of_log(situation)));
}

PlaceInCluster place_of(const model::MmmConfig& config, const HostSituation& situation)
{
    PlaceInCluster place;
    place.masters = 0;
    place.has_source = !config.top.text("source").empty();
    place.options_of_site = model::options_of_site(situation.defaults, situation.settings);
    const auto described = config.server(situation.name);
    for (const auto& [name, entry] : described.all_given()) {
        place.options_of_site[name] = entry.value;
    }
    place.uses_gtid = config.top.text("gtid_mode") != "off";
    const auto first_id =
        parse_number<std::uint64_t>(config.top.text("first_server_id")).value_or(1);
    for (std::size_t i = 0; i < config.hosts.size(); ++i) {
        const auto& host = config.hosts[i];
        const bool is_master = host.text("mode") == "master";
        place.masters += is_master ? 1 : 0;
        if (host.name() == situation.name) {
            place.server_id = server_id_of(situation, first_id + i);
            place.master = is_master ? std::optional(place.masters) : std::nullopt;
        }
    }
    place.has_certificate = situation.certificates.is_ours;
    place.limits_log = needs_limit_of_log(situation);
    place.has_new_semi_sync_names = has_new_semi_sync_names(situation);
    place.syncs_relay_log = config.top.given("sync_relay_log")
                                ? parse_boolean(config.top.text("sync_relay_log")).value_or(false)
                                : syncs_relay_log(situation.settings);
    return place;
}

std::string password_of_replica(const model::ServerSeries& series, const std::string& password)
{
    const bool says_source = series.has(model::Capability::change_replication_source);
    const auto threads =
        cat(says_source ? "REPLICA" : "SLAVE",
            series.has(model::Capability::receiver_changes_alone) ? " IO_THREAD;\n" : ";\n");
    return cat(
        model::query_logs_off,
        ";\nSTOP ",
        threads,
        says_source ? "CHANGE REPLICATION SOURCE TO SOURCE_PASSWORD = "
                    : "CHANGE MASTER TO MASTER_PASSWORD = ",
        model::sql_string(password),
        ";\nSTART ",
        threads);
}

/// What a restart would bring, as far as the cluster cannot take the server over without it.
void add_changes_of_running_server(
    const HostSituation& situation, const PlaceInCluster& place, std::vector<HostStep>& steps)
{
    const auto& server = situation.survey;
    if (place.server_id != situation.server_id) {
        steps.emplace_back(
            ChangeRunningServer{
                formatted("set server_id: {} -> {}", situation.server_id, place.server_id),
                {cat("SET GLOBAL server_id = ", place.server_id, ";\n")}});
    }
    if (auto statements = gtid_statements(server, place); !statements.empty()) {
        steps.emplace_back(ChangeRunningServer{"enable GTIDs (online)", std::move(statements)});
    }
    const auto plugins = semi_sync_statements(server, loads_new_semi_sync(situation.series, place));
    if (!plugins.empty() && situation.can_load_semi_sync) {
        steps.emplace_back(
            ChangeRunningServer{"load the semi-sync replication plugins", {plugins}});
    }
}

Result<> add_account_steps(
    const model::MmmConfig& config, const HostSituation& situation, std::vector<HostStep>& steps)
{
    const auto accounts = accounts_of(config);
    RETURN_IF_ERROR(accounts);
    const auto passwords = passwords_text(*accounts, situation);
    auto for_accounts = step_for_accounts(config, *accounts, situation);
    RETURN_IF_ERROR(for_accounts);
    if (*for_accounts) {
        steps.push_back(std::move(**for_accounts));
    }
    if (situation.credentials != passwords) {
        // At once: the agent is locked out until the file has the account's password.
        steps.emplace_back(WritePasswords{passwords_path(config), passwords});
        // A link with an account of the site's own has a password of its own.
        if (situation.replicates && situation.survey.link_user == accounts->replication.user) {
            steps.emplace_back(
                TellReplica{
                    cat("SET autocommit = 1;\nSET sql_mode = '';\n",
                        password_of_replica(situation.series, accounts->replication.password))});
        }
    }
    const auto& present = situation.server.accounts;
    RETURN_IF_ERROR(check_users_of_dropped_accounts(config, situation.account_use, present));
    if (auto dropped = accounts_to_drop(config, situation.account_use, present); !dropped.empty()) {
        steps.emplace_back(step_to_drop(situation, dropped));
    }
    // Before the settings that name them: a server does not start without its certificate.
    steps.append_range(situation.certificates.steps);
    if (const auto& expiring = situation.expiring_accounts; !expiring.empty()) {
        steps.emplace_back(
            EndExpiry{
                expiring,
                model::on_this_server_only(
                    situation.series,
                    cat("ALTER USER ", join(expiring, ", "), " PASSWORD EXPIRE NEVER;\n"))});
    }
    if (config.top.given("monitoring_password")) {
        add_monitoring_account(config, situation, steps);
    }
    return {};
}

Result<> add_setting_steps(
    const model::MmmConfig& config, const HostSituation& situation, std::vector<HostStep>& steps)
{
    const auto skips_names = skips_name_resolve(config, situation);
    RETURN_IF_ERROR(skips_names);
    const auto logs = log_names(
        situation.logs, situation.replicates || situation.unit.empty() || situation.is_in_use);
    auto place = place_of(config, situation);
    place.skips_name_resolve = *skips_names;
    const bool waits = situation.waits_for_apply();
    RETURN_IF_ERROR(waits ? check_gtid_mode(situation.survey, place) : Result<>());
    auto site = site_settings_in(situation.settings);
    site.keep(situation.unit_options);
    site.described = described_lines(config, situation.name);
    auto settings = with_site_settings(settings_text(situation.series, place, logs), site);
    settings = waits ? interim_settings(settings, situation.settings) : settings;
    const auto& option_file = situation.option_file_without_settings;
    const auto reason = waits ? reason_to_restart(situation.survey, place) : "";
    const bool differs = split_settings(situation.settings) != split_settings(settings);
    const bool has_news = differs || !option_file.empty() || situation.certificates.is_new;
    const bool restarts = waits ? !reason.empty() : has_news && !situation.unit.empty();
    // Before the file, which must not get a value that the server refuses.
    std::ranges::copy(variables_to_set(config, situation), std::back_inserter(steps));
    if (differs || situation.exposes_secret) {
        const auto& host = *config.host(situation.name);
        const auto user = host.given("mysql_user") ? host.text("mysql_user") : "mysql";
        steps.emplace_back(
            WriteSettings{situation.settings_path, settings, differs && !restarts, user});
        if (!restarts && would_keep_log_for_ever(situation.series, place)) {
            steps.emplace_back(LetLogExpire{});
        }
    }
    if (!option_file.empty()) {
        // Appended, so that the file keeps its mode and label. Not the whole folder: other files
        // may lie there unread.
        steps.emplace_back(
            MachineStep{
                cat("include ", situation.settings_path, " at the end of ", option_file),
                {"tee", "--append", option_file},
                cat("\n!include ", situation.settings_path, "\n")});
    }
    if (restarts) {
        steps.emplace_back(
            RestartServer{situation.unit, reason, waits ? role_statements(situation.survey) : ""});
    } else if (waits) {
        add_changes_of_running_server(situation, place, steps);
    }
    if (!restarts && situation.lacks_clone) {
        steps.emplace_back(LoadClone{model::load_clone_statements(situation.series)});
    }
    return {};
}

struct Description {
    std::string operator()(const MakeAccounts& step) const
    {
        if (step.do_exist) {
            return step.users.size() == 1
                       ? formatted("change the password of {}", step.users.front())
                       : formatted("change the passwords of {}", join(step.users, " and "));
        }
        return formatted(
            "create the missing accounts for {} (not replicated)", join(step.users, " and "));
    }

    std::string operator()(const DropAccounts& step) const
    {
        return cat(
            "drop ",
            join(step.accounts, ", "),
            ": only the cluster's hosts may log in as these users");
    }

    std::string operator()(const WriteCertificates& step) const { return step.what; }

    std::string operator()(const EndExpiry& step) const
    {
        return cat("exempt ", join(step.accounts, ", "), " from default_password_lifetime");
    }

    std::string operator()(const GrantPrivileges& step) const
    {
        return formatted(
            "grant the missing privileges to {} (not replicated)", join(step.users, " and "));
    }

    std::string operator()(const ChangeRunningServer& step) const { return step.what; }

    std::string operator()(const SetVariable& step) const
    {
        const auto shown = [](const std::string& value) {
            return value.empty() ? "\"\"" : model::shown(value);
        };
        const std::string_view when = step.needs_restart ? "needs a restart" : "online";
        return step.is_secret ? formatted("{}: new secret value ({})", step.name, when)
                              : formatted(
                                    "{}: {} -> {} ({})",
                                    step.name,
                                    shown(step.before),
                                    shown(step.after),
                                    when);
    }

    std::string operator()(const LoadClone&) const
    {
        return "load the clone plugin, which mmm_clone and mmm_backup need";
    }

    std::string operator()(const LetLogExpire&) const
    {
        return "allow binary logs to expire on this slave, even though it has no replicas";
    }

    std::string operator()(const WriteSettings& step) const
    {
        return formatted(
            "write the server settings to {}{}{}",
            step.path,
            split_settings(step.text).for_server.empty()
                ? ""
                : formatted(", and any secrets to {}", secret_settings_path),
            step.restarted_by_cluster
                ? "; settings that cannot change online take effect after mmm_control restart"
                : "");
    }

    std::string operator()(const WritePasswords& step) const
    {
        return formatted("write the passwords to {} (readable only by root)", step.path);
    }

    std::string operator()(const RestartServer& step) const
    {
        return step.reason.empty() ? formatted("restart {} to activate the settings", step.unit)
                                   : formatted(
                                         "restart {} once, because {}; this disconnects its "
                                         "clients, but does not change its role",
                                         step.unit,
                                         step.reason);
    }

    std::string operator()(const TellReplica&) const
    {
        return "reconnect replication with the new password";
    }

    std::string operator()(const DisableUnits& step) const
    {
        return formatted(
            "disable {}, because the cluster starts the server from now on", join(step.units, " "));
    }

    std::string operator()(const MaskUnit& step) const
    {
        return formatted(
            "mask {} if the setup check passes, so that systemctl cannot start the server outside "
            "the cluster",
            step.unit);
    }

    std::string operator()(const MachineStep& step) const { return step.what; }

    std::string operator()(const LeaveSampleCluster&) const
    {
        return "remove the distribution's example cluster";
    }

    std::string operator()(const SetClusterPassword&) const
    {
        return "set the password of hacluster, the user that pcs logs in as";
    }
};

} // namespace

std::string passwords_path(const model::MmmConfig& config)
{
    return config.top.given("credentials") ? config.top.text("credentials")
                                           : "/etc/mmm-ha/credentials.cnf";
}

model::MmmAccount monitoring_account(const model::MmmConfig& config)
{
    return {"mmm_monitoring", config.top.text("monitoring_password")};
}

std::string describe(const HostStep& step)
{
    return std::visit(Description{}, step);
}

Result<std::vector<std::string>>
wanted_accounts(const model::MmmConfig& config, const AccountUse& use)
{
    const auto accounts = accounts_of(config);
    RETURN_IF_ERROR(accounts);
    std::vector<std::string> names{account_name(accounts->agent.user, "localhost")};
    for (const auto& user : {accounts->agent.user, accounts->replication.user}) {
        for (const auto& address : member_addresses(config, use)) {
            names.push_back(account_name(user, address));
        }
    }
    return names;
}

Result<MmmAccount> agent_account(const model::MmmConfig& config)
{
    const auto accounts = accounts_of(config);
    RETURN_IF_ERROR(accounts);
    return accounts->agent;
}

std::string foreseen_settings(
    const model::MmmConfig& config, const std::string& name, const ServerSurvey& server)
{
    HostSituation situation;
    situation.name = name;
    situation.series = model::series_of_version(server.facts.version).value_or(situation.series);
    situation.server_id = server.facts.identity.server_id;
    situation.survey = server;
    situation.is_in_use = server.is_in_use();
    auto place = place_of(config, situation);
    place.skips_name_resolve = parse_boolean(config.top.text("skip_name_resolve")).value_or(true);
    return with_site_settings(
        settings_text(situation.series, place), {.described = described_lines(config, name)});
}

std::string warning_of_endless_log(const HostSituation& situation)
{
    if (variable_of(situation, "log_bin") != "1" || has_limit_of_log(situation) ||
        has_chosen_limit_of_log(situation)) {
        return {};
    }
    return formatted(
        "warning: {}: the binary logs never expire, and will fill the disk. Set expire_logs_days "
        "in my.cnf to cover the longest outage of a replica or of log archiving, or to 0 if you "
        "purge the logs yourself",
        situation.name);
}

Result<std::vector<HostStep>>
plan_host(const model::MmmConfig& config, const HostSituation& situation)
{
    std::vector<HostStep> steps;
    RETURN_IF_ERROR(add_account_steps(config, situation, steps));
    RETURN_IF_ERROR(add_setting_steps(config, situation, steps));
    const bool waits = situation.waits_for_apply();
    if (!situation.enabled_units.empty() && !waits) {
        steps.emplace_back(DisableUnits{situation.enabled_units});
    }
    if (situation.has_sample_cluster) {
        steps.emplace_back(LeaveSampleCluster{});
    }
    steps.append_range(situation.machine_steps);
    if (config.top.given("cluster_password") && !situation.has_cluster_password &&
        (!situation.has_cluster || situation.is_hacluster_locked)) {
        steps.emplace_back(SetClusterPassword{config.top.text("cluster_password")});
    }
    if (!situation.unit_to_mask.empty() && !waits) {
        steps.emplace_back(MaskUnit{situation.unit_to_mask});
    }
    return steps;
}

} // namespace mmm::config_tool

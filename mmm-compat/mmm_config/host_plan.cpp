// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/host_plan.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/local_changes.h"
#include "mmm-compat/mmm_config/credentials_file.h"

#include <algorithm>
#include <iterator>

namespace mmm::config_tool {

namespace {

using model::MmmAccount;

/// As SQL has it with an empty sql_mode.
std::string sql_text(std::string_view text)
{
    std::string out = "'";
    for (const char c : text) {
        if (c == '\'' || c == '\\') {
            out += c;
        }
        out += c;
    }
    return out + "'";
}

void replace_all(std::string& text, std::string_view from, std::string_view to)
{
    for (std::size_t at = text.find(from); at != std::string::npos;
         at = text.find(from, at + to.size())) {
        text.replace(at, from.size(), to);
    }
}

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
            "agent_user and replication_user are the same account; replicas need less than the "
            "agent, so give it a name of its own"};
    }
    return HostAccounts{found.accounts[0], found.accounts[1]};
}

/// Accounts that are there keep what else they may do, and get the password of the description.
/// MySQL 5.6 has no such statements; there they are made anew.
void keep_accounts(const HostSituation& situation, std::string& text)
{
    constexpr std::string_view create = "CREATE USER ";
    const model::ServerSeries first_with_alter{model::ServerFamily::mysql, 5, 7};
    if (situation.accounts.empty()) {
        return;
    }
    if (situation.series.family == model::ServerFamily::mysql &&
        situation.series < first_with_alter) {
        text.insert(0, cat("DROP USER ", join(situation.accounts, ", "), ";\n"));
        return;
    }
    for (auto at = text.find(create); at != std::string::npos; at = text.find(create, at)) {
        const auto end = text.find('\n', at) + 1;
        const auto accounts = text.substr(at + create.size(), end - at - create.size());
        const auto both = cat("CREATE USER IF NOT EXISTS ", accounts, "ALTER USER ", accounts);
        text.replace(at, end - at, both);
        at += both.size();
    }
}

Result<std::string>
statements_for(const HostAccounts& accounts, const HostSituation& situation, std::string network)
{
    auto text = model::account_statements(
        situation.series,
        {.agent = accounts.agent.user,
         .replication = accounts.replication.user,
         .network = std::move(network)});
    if (!text) {
        return text;
    }
    keep_accounts(situation, *text);
    for (const auto& account : {accounts.agent, accounts.replication}) {
        replace_all(*text, model::password_placeholder(account.user), sql_text(account.password));
    }
    return model::on_this_server_only(situation.series, cat("SET sql_mode = '';\n", *text));
}

/// Accounts that let their users in only get privileges: MySQL 5.7 may not know the plugin that
/// would come with a password, and its hosts still log in here.
Result<std::optional<HostStep>> step_for_accounts(
    const HostAccounts& accounts,
    const HostSituation& situation,
    const std::string& network,
    bool are_passwords_new)
{
    const std::vector<std::string> users{accounts.agent.user, accounts.replication.user};
    if (!situation.lets_agent_in || situation.accounts.size() < 3 || are_passwords_new ||
        situation.has_outdated_login) {
        auto statements = statements_for(accounts, situation, network);
        if (!statements) {
            return statements.error();
        }
        return std::optional<HostStep>(MakeAccounts{users, std::move(*statements)});
    }
    if (!situation.lacks_privileges) {
        return std::optional<HostStep>();
    }
    const auto grants = model::privilege_statements(
        situation.series, {.agent = users[0], .replication = users[1], .network = network});
    return std::optional<HostStep>(
        GrantPrivileges{users, model::on_this_server_only(situation.series, grants)});
}

/// A number that somebody has given to the server stays; a new server has 1, or 0.
std::uint64_t server_id_of(const HostSituation& situation, std::size_t place)
{
    return situation.server_id > 1 ? situation.server_id : place;
}

PlaceInCluster place_of(const model::MmmConfig& config, const HostSituation& situation)
{
    PlaceInCluster place;
    place.masters = 0;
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
    place.syncs_relay_log = config.top.given("sync_relay_log")
                                ? parse_boolean(config.top.text("sync_relay_log")).value_or(false)
                                : syncs_relay_log(situation.settings);
    return place;
}

std::string password_of_replica(const model::ServerSeries& series, const std::string& password)
{
    const bool says_source = series.family == model::ServerFamily::mysql && series.major >= 8;
    return says_source
               ? cat("STOP REPLICA IO_THREAD;\nCHANGE REPLICATION SOURCE TO SOURCE_PASSWORD = ",
                     sql_text(password),
                     ";\nSTART REPLICA IO_THREAD;\n")
               : cat("STOP SLAVE;\nCHANGE MASTER TO MASTER_PASSWORD = ",
                     sql_text(password),
                     ";\nSTART SLAVE;\n");
}

struct Description {
    std::string operator()(const MakeAccounts& step) const
    {
        return cat("make the accounts ", join(step.users, " and "), ", past the binary log");
    }

    std::string operator()(const GrantPrivileges& step) const
    {
        return cat("grant ", join(step.users, " and "), " what they lack, past the binary log");
    }

    std::string operator()(const LoadClone&) const
    {
        return "load the plugin clone, which mmm_clone and mmm_backup need";
    }

    std::string operator()(const LetLogExpire&) const
    {
        return "let the binary log expire from now on, though nobody replicates from this slave";
    }

    std::string operator()(const WriteSettings& step) const
    {
        return cat(
            "write the server's settings into ",
            step.path,
            step.restarted_by_cluster
                ? "; they count when the cluster has restarted the server (mmm_control restart)"
                : "");
    }

    std::string operator()(const WritePasswords& step) const
    {
        return cat("write their passwords into ", step.path, ", for root only");
    }

    std::string operator()(const RestartServer& step) const
    {
        return cat("restart ", step.unit, ", so that the settings count");
    }

    std::string operator()(const TellReplica&) const
    {
        return "let its replication log in with the new password";
    }

    std::string operator()(const DisableUnits& step) const
    {
        return cat("leave the server's start to the cluster: disable ", join(step.units, " "));
    }

    std::string operator()(const MaskUnit& step) const
    {
        return cat(
            "mask ",
            step.unit,
            " if the preflight passes, so that systemctl starts no server outside the cluster");
    }

    std::string operator()(const MachineStep& step) const { return step.what; }

    std::string operator()(const LeaveSampleCluster&) const
    {
        return "remove the distribution's example of a cluster";
    }

    std::string operator()(const SetClusterPassword&) const
    {
        return "set the password of the user hacluster, by which pcs gets to this host";
    }
};

} // namespace

std::string describe(const HostStep& step)
{
    return std::visit(Description{}, step);
}

std::string network_of(const model::MmmConfig& config)
{
    std::vector<std::string> common;
    for (const auto& host : config.hosts) {
        auto parts = split(host.text("ip"), ".");
        if (parts.size() != 4) {
            return "%";
        }
        parts.pop_back();
        if (common.empty()) {
            common = parts;
        }
        const auto differ = std::ranges::mismatch(common, parts).in1;
        common.erase(differ, common.end());
        if (common.empty()) {
            return "%";
        }
    }
    return common.empty() ? "%" : cat(join(common, "."), ".%");
}

Result<std::vector<std::string>> wanted_accounts(const model::MmmConfig& config)
{
    const auto accounts = accounts_of(config);
    if (!accounts) {
        return accounts.error();
    }
    const auto network = network_of(config);
    return std::vector<std::string>{
        cat("'", accounts->agent.user, "'@'localhost'"),
        cat("'", accounts->agent.user, "'@'", network, "'"),
        cat("'", accounts->replication.user, "'@'", network, "'")};
}

Result<std::string> agent_login(const model::MmmConfig& config)
{
    const auto accounts = accounts_of(config);
    if (!accounts) {
        return accounts.error();
    }
    auto text = credentials_text({accounts->agent});
    text.replace(0, text.find('\n'), cat("[client]\nuser = ", accounts->agent.user));
    return text;
}

Result<std::vector<HostStep>>
plan_host(const model::MmmConfig& config, const HostSituation& situation)
{
    const auto accounts = accounts_of(config);
    if (!accounts) {
        return accounts.error();
    }
    std::vector<HostStep> steps;
    const auto passwords = credentials_text({accounts->agent, accounts->replication});
    auto for_accounts = step_for_accounts(
        *accounts, situation, network_of(config), situation.credentials != passwords);
    if (!for_accounts) {
        return for_accounts.error();
    }
    if (*for_accounts) {
        steps.push_back(std::move(**for_accounts));
    }
    if (situation.credentials != passwords) {
        if (situation.replicates) {
            steps.emplace_back(TellReplica{
                cat("SET sql_mode = '';\n",
                    password_of_replica(situation.series, accounts->replication.password))});
        }
        steps.emplace_back(WritePasswords{passwords_path, passwords});
    }
    const auto logs = log_names(situation.logs, situation.replicates || situation.unit.empty());
    const auto place = place_of(config, situation);
    const auto settings = settings_text(situation.series, place, logs);
    const auto& option_file = situation.option_file_without_settings;
    const bool restarts =
        (situation.settings != settings || !option_file.empty()) && !situation.unit.empty();
    if (situation.settings != settings) {
        steps.emplace_back(WriteSettings{situation.settings_path, settings, !restarts});
        if (!restarts && would_keep_log_for_ever(situation.series, place)) {
            steps.emplace_back(LetLogExpire{});
        }
    }
    if (!option_file.empty()) {
        // Appended, so that the file keeps its mode and label. Not the whole folder: other files
        // may lie there unread.
        steps.emplace_back(MachineStep{
            cat("include ", situation.settings_path, " at the end of ", option_file),
            {"tee", "--append", option_file},
            cat("\n!include ", situation.settings_path, "\n")});
    }
    if (restarts) {
        steps.emplace_back(RestartServer{situation.unit});
    } else if (situation.lacks_clone) {
        steps.emplace_back(LoadClone{model::load_clone_statements(situation.series)});
    }
    if (!situation.enabled_units.empty()) {
        steps.emplace_back(DisableUnits{situation.enabled_units});
    }
    if (situation.has_sample_cluster) {
        steps.emplace_back(LeaveSampleCluster{});
    }
    steps.insert(steps.end(), situation.machine_steps.begin(), situation.machine_steps.end());
    if (config.top.given("cluster_password") && !situation.has_cluster) {
        steps.emplace_back(SetClusterPassword{config.top.text("cluster_password")});
    }
    if (!situation.unit_to_mask.empty()) {
        steps.emplace_back(MaskUnit{situation.unit_to_mask});
    }
    return steps;
}

} // namespace mmm::config_tool

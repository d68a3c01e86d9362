// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/current_accounts.h"

#include "lib/base/cat.h"
#include "lib/base/deadline.h"
#include "lib/base/ip_address.h"
#include "lib/base/result.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/config/option_file.h"
#include "lib/db/cluster_authority.h"
#include "lib/db/connection.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/host_address.h"
#include "lib/node/login_keeper.h"
#include "lib/node/settings.h"
#include "lib/tools/adapters/dump_questions.h"
#include "lib/tools/adapters/tls/authority.h"
#include "lib/tools/adapters/tls/digest.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/setup/host_plan.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

namespace mmm::replace {

namespace {

constexpr std::chrono::seconds account_query_limit{30};

config::OptionGroups groups_of_file(const std::string& path)
{
    return config::parse_option_file(read_whole_file(path)).value_or({});
}

void add_monitoring_user(CurrentAccounts& accounts)
{
    const auto groups = groups_of_file(config_tool::monitor_path);
    if (groups.size() != 1) {
        return;
    }
    const auto& [user, options] = *groups.begin();
    if (options.contains("password") &&
        accounts.passwords.emplace(user, options.at("password")).second) {
        accounts.users.monitoring = user;
    }
}

/// Leaves out a login that the running server refuses, because its file is out of date.
void add_administrator(
    const std::string& path, copies::LocalServer server, CurrentAccounts& accounts)
{
    auto groups = groups_of_file(path);
    config::OptionGroup options{{"user", "root"}};
    for (const auto* group : {"client", "mysql"}) {
        for (const auto& [name, value] : groups[group]) {
            options[name] = value;
        }
    }
    server.account = {options["user"], options["password"]};
    if (server.account.password.empty() || accounts.passwords.contains(server.account.user)) {
        return;
    }
    const auto login = server.connect(Deadline::after(account_query_limit));
    if (login || login.error().code != Errc::access_denied) {
        accounts.administrators.push_back(server.account);
    }
}

std::vector<std::string>
addresses_of_members(const copies::ThisHost& host, const mysql::Settings& settings)
{
    std::vector<std::string> addresses;
    for (const auto& member : host.roles.hosts) {
        for (const auto& text :
             {mysql::host_address(settings, member.name).value_or(""), member.address}) {
            const auto address = net::parse_ip_address(text);
            if (address && !mysql::is_loopback(text)) {
                addresses.push_back(net::to_text(*address));
            }
        }
    }
    return addresses;
}

void ask_first_running_server(
    const copies::ThisHost& host, const mysql::Settings& settings, CurrentAccounts& accounts)
{
    const auto answers = [&](Result<db::Connection> connection) {
        return connection && read_running_accounts(*connection, accounts);
    };
    if (answers(host.server.connect(Deadline::after(account_query_limit)))) {
        return;
    }
    for (const auto& member : host.roles.hosts) {
        const auto endpoint = mysql::endpoint_of(settings, member.name);
        if (member.running && endpoint &&
            answers(
                db::Connection::open(
                    mysql::encrypted_if_offered(*endpoint),
                    host.server.account,
                    Deadline::after(account_query_limit)))) {
            return;
        }
    }
}

std::vector<std::string> authority_ids_in(const std::string& path)
{
    constexpr std::string_view begin = "-----BEGIN CERTIFICATE-----";
    const auto text = read_whole_file(path);
    std::vector<std::string> ids;
    for (auto at = text.find(begin); at != std::string::npos; at = text.find(begin, at + 1)) {
        if (const auto found = tls::find_authority(std::string_view(text).substr(at))) {
            ids.push_back(split(found->name).back());
        }
    }
    return ids;
}

bool verifies_other_hosts(const copies::ThisHost& host, const mysql::Settings& settings)
{
    return std::ranges::any_of(host.roles.hosts, [&](const model::Host& other) {
        const auto endpoint = mysql::endpoint_of(settings, other.name);
        return other.name != host.name && endpoint && endpoint->tls == db::Tls::required &&
               endpoint->tls_ca == db::trusted_authorities;
    });
}

} // namespace

Result<bool> has_site_table(db::Connection& connection)
{
    const auto rows = connection.query(
        "SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'mmm' AND TABLE_NAME = "
        "'site_terms'");
    RETURN_IF_ERROR(rows);
    return !rows->empty();
}

Result<> read_running_accounts(db::Connection& connection, CurrentAccounts& accounts)
{
    auto running = db::read_accounts_of_users(connection, accounts.users.all());
    RETURN_IF_ERROR(running);
    const auto has_table = has_site_table(connection);
    RETURN_IF_ERROR(has_table);
    accounts.running = std::move(*running);
    accounts.has_site_table = *has_table;
    return {};
}

Result<CurrentAccounts>
read_current_accounts(const std::string& database, const std::vector<std::string>& former_users)
{
    const auto host = copies::read_this_host(database, Deadline::after(account_query_limit));
    RETURN_IF_ERROR(host);
    const auto settings = mysql::configured_settings(host->roles.definition);
    const auto logins = mysql::read_accounts(settings);
    RETURN_IF_ERROR(logins);
    CurrentAccounts accounts{
        .users =
            {.agent = logins->agent.user,
             .replication = logins->replication.user,
             .former = former_users,
             .addresses = addresses_of_members(*host, settings),
             .recorded_addresses = split(read_whole_file(model::stored_path("account-addresses")))},
        .passwords = {
            {logins->agent.user, logins->agent.password},
            {logins->replication.user, logins->replication.password}}};
    add_monitoring_user(accounts);
    for (const auto* path : {"/etc/mysql/debian.cnf", "/root/.my.cnf"}) {
        add_administrator(path, host->server, accounts);
    }
    ask_first_running_server(*host, settings, accounts);
    return accounts;
}

Result<model::HostCredentials>
read_host_credentials(const copies::ThisHost& host, std::string_view salt)
{
    constexpr std::size_t digest_length = 6;
    const auto settings = mysql::configured_settings(host.roles.definition);
    const auto logins = mysql::read_accounts(settings);
    RETURN_IF_ERROR(logins);
    const std::vector<std::string> parts{
        std::string(salt),
        logins->agent.user,
        logins->agent.password,
        logins->replication.user,
        logins->replication.password};
    const auto own = authority_ids_in(db::certificate_path);
    return model::HostCredentials{
        .accounts = tls::digest_of(join(parts, "\n")).substr(0, digest_length),
        .authority = own.empty() ? "" : own.front(),
        .trusted = verifies_other_hosts(host, settings) ? authority_ids_in(db::trusted_authorities)
                                                        : std::vector<std::string>()};
}

} // namespace mmm::replace

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/account_statements.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/local_changes.h"
#include "lib/model/server/server_version.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace mmm::model {

namespace {

using Accounts = std::vector<std::string>;

std::size_t longest_user_name(const ServerSeries& series)
{
    if (series.family == ServerFamily::mariadb) {
        return 80;
    }
    return series.has(Capability::long_user_names) ? 32 : 16;
}

bool is_letter_or_digit(char letter)
{
    return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') ||
           (letter >= '0' && letter <= '9');
}

/// Only what needs no escape: these statements are read, and run, by people.
bool consists_of(std::string_view text, std::string_view others)
{
    return !text.empty() && std::ranges::all_of(text, [&](char letter) {
        return is_letter_or_digit(letter) || others.contains(letter);
    });
}

Result<> check_user(const ServerSeries& series, std::string_view name)
{
    if (!consists_of(name, "_-.$")) {
        return Error{
            Errc::bad_parameter,
            cat("\"", name, "\" is not a valid account name: use letters, digits and _-.$")};
    }
    if (name.size() > longest_user_name(series)) {
        return Error{
            Errc::bad_parameter,
            cat("\"",
                name,
                "\" is too long for an account of ",
                series.to_text(),
                ", which allows ",
                longest_user_name(series),
                " characters at most")};
    }
    return {};
}

Result<> check(const ServerSeries& series, const AccountNames& names)
{
    for (const auto& name : {names.agent, names.replication}) {
        RETURN_IF_ERROR(check_user(series, name));
    }
    if (!names.monitor.empty()) {
        RETURN_IF_ERROR(check_user(series, names.monitor));
    }
    if (names.monitor == names.agent || names.monitor == names.replication) {
        return Error{
            Errc::bad_parameter,
            cat("\"",
                names.monitor,
                "\" cannot be both the monitoring account and the agent's or the replication "
                "account: monitoring needs fewer privileges; use different names")};
    }
    if (names.agent == names.replication) {
        return Error{
            Errc::bad_parameter,
            cat("\"",
                names.agent,
                "\" cannot be both the agent's and the replication account: replication needs "
                "fewer privileges; use different names")};
    }
    if (names.network != address_placeholder &&
        (!consists_of(names.network, "%_.:/-, ") || split(names.network, ", ").empty())) {
        return Error{
            Errc::bad_parameter,
            cat("\"",
                names.network,
                "\" is not a valid host for an account; give addresses like "
                "192.168.0.65,192.168.0.66")};
    }
    for (const auto& host : split(names.network, ", ")) {
        // Only MySQL 8 matches a prefix length. The others take the account, which then matches no
        // host.
        const auto slash = host.find('/');
        if (slash != std::string::npos && host.find('.', slash) == std::string::npos &&
            !series.has(Capability::data_dictionary)) {
            return Error{
                Errc::bad_parameter,
                cat(series.to_text(),
                    " matches no prefix length as in \"",
                    host,
                    "\"; give the addresses, or a netmask like 192.168.0.0/255.255.255.0")};
        }
    }
    return {};
}

/// The placeholder is no SQL, so that nobody gets a password that stands here.
std::string
create_statement(const ServerSeries& series, const Accounts& accounts, std::string_view user)
{
    Accounts parts;
    for (const auto& account : accounts) {
        parts.push_back(cat(account, identified_by(series), password_placeholder(user)));
    }
    return cat("CREATE USER ", join(parts, ", "), never_expires(series), ";\n");
}

Accounts at_network(const AccountNames& names, std::string_view user)
{
    if (names.network == address_placeholder) {
        return {cat("'", user, "'@", address_placeholder)};
    }
    Accounts accounts;
    for (const auto& host : split(names.network, ", ")) {
        accounts.push_back(cat("'", user, "'@'", host, "'"));
    }
    return accounts;
}

Accounts accounts_of_agent(const AccountNames& names)
{
    auto accounts = at_network(names, names.agent);
    accounts.insert(accounts.begin(), cat("'", names.agent, "'@'localhost'"));
    return accounts;
}

std::string
monitor_statements(const ServerSeries& series, const Accounts& accounts, std::string_view user)
{
    return cat(
        create_statement(series, accounts, user),
        grant_statements(monitor_privileges(series), accounts));
}

} // namespace

std::string grant_statements(const std::vector<Privilege>& privileges, const Accounts& accounts)
{
    std::map<std::string_view, Accounts> names_by_object;
    for (const auto& privilege : privileges) {
        names_by_object[privilege.object].emplace_back(privilege.name);
    }
    std::string text;
    for (const auto& [object, names] : names_by_object) {
        text +=
            cat("GRANT ", join(names, ", "), " ON ", object, " TO ", join(accounts, ", "), ";\n");
    }
    return text;
}

std::string_view identified_by(const ServerSeries& series)
{
    const bool has_sha2 = series.has(Capability::caching_sha2_password);
    return has_sha2 ? " IDENTIFIED WITH caching_sha2_password BY " : " IDENTIFIED BY ";
}

std::string_view never_expires(const ServerSeries& series)
{
    return series.has(Capability::password_expiry) ? " PASSWORD EXPIRE NEVER" : "";
}

std::string privilege_statements(const ServerSeries& series, const AccountNames& names)
{
    return cat(
        grant_statements(agent_privileges(series), accounts_of_agent(names)),
        grant_statements(replication_privileges(series), at_network(names, names.replication)));
}

std::string password_placeholder(std::string_view user)
{
    return cat("<password of ", user, ">");
}

Result<std::string> account_statements(const ServerSeries& series, const AccountNames& names)
{
    RETURN_IF_ERROR(check(series, names));
    const auto agent = accounts_of_agent(names);
    const auto replication = at_network(names, names.replication);
    return cat(
        "-- Accounts for ",
        series.to_text(),
        ". Put quoted passwords of your own in place of <...>,\n",
        "-- and run this on every host.\n",
        query_logs_off,
        ";\nSET sql_log_bin = 0;\n",
        create_statement(series, names.exist ? Accounts{agent.front()} : agent, names.agent),
        grant_statements(agent_privileges(series), agent),
        names.exist ? "" : create_statement(series, replication, names.replication),
        grant_statements(replication_privileges(series), replication),
        names.monitor.empty()
            ? ""
            : monitor_statements(series, at_network(names, names.monitor), names.monitor),
        "SET sql_log_bin = 1;\n");
}

std::string sql_string(std::string_view text)
{
    std::string quoted = "'";
    for (const char letter : text) {
        // A script has one statement in each line.
        quoted +=
            letter == '\n' ? "\\n" : std::string(letter == '\'' || letter == '\\' ? 2 : 1, letter);
    }
    return quoted + "'";
}

std::string put_account_statements(
    const ServerSeries& series, const NamedAccount& account, const std::string& address)
{
    const auto name = cat(sql_string(account.user), "@", sql_string(address));
    const auto password = cat(" IDENTIFIED BY ", sql_string(account.password), ";\n");
    // A source outside may be older than any server of a cluster.
    const bool can_expire = series.has(Capability::password_expiry);
    const auto lasting = can_expire ? cat("ALTER USER ", name, " PASSWORD EXPIRE NEVER;\n") : "";
    if (series.has(Capability::grant_needs_account)) {
        return cat(
            "CREATE USER IF NOT EXISTS ", name, password, "ALTER USER ", name, password, lasting);
    }
    return cat("GRANT USAGE ON *.* TO ", name, password, lasting);
}

std::string site_table_statements(const std::string& agent)
{
    return cat(
        "CREATE DATABASE IF NOT EXISTS mmm;\n"
        "CREATE TABLE IF NOT EXISTS mmm.site_terms (number BIGINT UNSIGNED PRIMARY KEY,"
        " is_handover BOOLEAN NOT NULL) ENGINE=InnoDB;\n"
        "SET SESSION group_concat_max_len = 1000000;\n"
        "SELECT CONCAT('GRANT SELECT, INSERT, DELETE ON mmm.site_terms TO ',"
        " GROUP_CONCAT(QUOTE(User), '@', QUOTE(Host))) INTO @statement FROM mysql.user WHERE User "
        "= ",
        sql_string(agent),
        ";\nPREPARE granting FROM @statement;\nEXECUTE granting;\n");
}

std::string source_statements(
    const ServerSeries& series,
    const NamedAccount& agent,
    const NamedAccount& replication,
    const std::vector<std::string>& addresses)
{
    auto privileges = agent_privileges(series);
    privileges.push_back({"EXECUTE", "*.*", "dumping a view that calls a stored function"});
    auto text = cat(query_logs_off, ";\nSET SESSION sql_mode = '';\n");
    for (const auto& address : addresses) {
        const auto at = cat("@", sql_string(address));
        text += cat(
            put_account_statements(series, agent, address),
            grant_statements(privileges, {sql_string(agent.user) + at}),
            put_account_statements(series, replication, address),
            grant_statements(replication_privileges(series), {sql_string(replication.user) + at}));
    }
    return on_this_server_only(series, text + site_table_statements(agent.user));
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/account_look.h"

#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/machine_look.h"
#include "lib/tools/setup/running_server.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

/// "'mmm_agent', 'mmm_replication'"
std::string users_in_sql(const model::MmmConfig& config)
{
    std::vector<std::string> users;
    for (const auto& account : model::mmm_accounts(config).accounts) {
        users.push_back(model::sql_string(account.user));
    }
    return join(users, ", ");
}

std::vector<std::string> running_addresses(const AccountLook& look)
{
    std::vector<std::string> addresses;
    if (!look.has_database) {
        return addresses;
    }
    // It fails for a resource without that parameter, too.
    const auto map = look.host.run(
        {"crm_resource",
         "--resource",
         std::string(model::database_id),
         "--get-parameter",
         "host_map"});
    for (const auto& entry : split(map.value_or(""), "; \t\r\n")) {
        if (auto address = entry.substr(entry.find(':') + 1); net::parse_ip_address(address)) {
            addresses.push_back(std::move(address));
        }
    }
    return addresses;
}

/// A host with several addresses need not send from the one at which it is reached.
Result<> check_source_addresses(const AccountLook& look, const std::vector<std::string>& members)
{
    for (const auto& other : look.config.hosts) {
        const auto route =
            split(look.host.run({"ip", "-oneline", "route", "get", other.text("ip")}).value_or(""));
        const auto source = std::ranges::find(route, "src");
        if (route.end() - source >= 2 && !contains(members, as_account_host(*(source + 1)))) {
            return Error{
                Errc::refused,
                cat("this host reaches ",
                    other.name(),
                    " from ",
                    *(source + 1),
                    ", and the cluster's accounts would not work from there. Nothing was changed. "
                    "Add \"account_addresses ",
                    *(source + 1),
                    "\" at the top of cluster.conf on all hosts")};
        }
    }
    return {};
}

/// A server without skip_name_resolve shows its clients by name, and a name can have several
/// addresses.
std::string address_of_client(
    const AccountLook& look, const std::string& shown, const std::vector<std::string>& members)
{
    auto client = shown.substr(0, shown.rfind(':'));
    if (net::parse_ip_address(client)) {
        return as_account_host(client);
    }
    const auto found = split(look.host.run({"getent", "ahosts", "--", client}).value_or(""));
    if (const auto own = std::ranges::find_first_of(found, members); own != found.end()) {
        return *own;
    }
    return found.empty() ? client : as_account_host(found.front());
}

/// On all hosts: a replica of the writer's address comes to this server after the next failover.
Result<std::vector<AccountSession>>
find_sessions(const AccountLook& look, const std::vector<std::string>& members)
{
    const auto statement =
        cat("SELECT USER, HOST FROM information_schema.PROCESSLIST WHERE HOST LIKE '%:%' AND HOST "
            "NOT LIKE 'localhost:%' AND USER IN (",
            users_in_sql(look.config),
            ")");
    const auto agent = agent_account(look.config);
    RETURN_IF_ERROR(agent);
    std::vector<AccountSession> sessions;
    for (const auto& server : look.config.hosts) {
        // Another server may be down or not prepared yet; "mmm_config host" asks it there.
        const auto rows =
            server.name() == look.name
                ? ask_rows(look.host, look.root, statement)
                : ask_rows(look.host, network_login(look.host, server, *agent), statement)
                      .value_or({});
        RETURN_IF_ERROR(rows);
        for (std::size_t row = 0; row < rows->size(); ++row) {
            const auto client = rows->at(row).back().value_or("");
            sessions.push_back(
                {rows->first_text(row), address_of_client(look, client, members), server.name()});
        }
    }
    return sessions;
}

Result<std::vector<std::string>> find_definers(const AccountLook& look)
{
    std::vector<std::string> definers;
    for (const auto* table : {"VIEWS", "ROUTINES", "TRIGGERS", "EVENTS"}) {
        const auto found = ask_values(
            look.host, look.root, cat("SELECT DISTINCT DEFINER FROM information_schema.", table));
        RETURN_IF_ERROR(found);
        for (const auto& definer : *found) {
            const auto sign = definer.rfind('@');
            definers.push_back(account_name(definer.substr(0, sign), definer.substr(sign + 1)));
        }
    }
    return definers;
}

Result<std::vector<TlsDemand>> find_demands(const AccountLook& look)
{
    std::string parts;
    for (const auto& [word, column] :
         {std::pair{"CIPHER", "ssl_cipher"},
          {"ISSUER", "x509_issuer"},
          {"SUBJECT", "x509_subject"}}) {
        parts += cat(", IF(", column, " = '', '', CONCAT(' ", word, " ', QUOTE(", column, ")))");
    }
    const auto answer = ask_rows(
        look.host,
        look.root,
        cat("SELECT User, Host, CONCAT('REQUIRE', CASE ssl_type WHEN 'ANY' THEN ' SSL' WHEN 'X509' "
            "THEN ' X509' ELSE '' END",
            parts,
            ") FROM mysql.user WHERE ssl_type <> '' AND User IN (",
            users_in_sql(look.config),
            ")"));
    RETURN_IF_ERROR(answer);
    std::vector<TlsDemand> demands;
    for (std::size_t row = 0; row < answer->size(); ++row) {
        if (const auto& cells = answer->at(row); cells.size() == 3) {
            demands.push_back(
                {account_name(cells[0].value_or(""), cells[1].value_or("")),
                 cells[2].value_or("")});
        }
    }
    return demands;
}

} // namespace

ServerLogin
network_login(ThisHost& host, const model::MmmValues& other, const model::MmmAccount& account)
{
    ServerLogin login{.endpoint = {}, .account = {account.user, account.password}};
    login.endpoint.address = other.text("ip");
    login.endpoint.port = static_cast<unsigned>(other.number("mysql_port"));
    login.endpoint.tls = db::Tls::preferred;
    // On a host outside a cluster the record may be left from an earlier one.
    if (host.exists(model::stored_path("verified-R", other.text("ip"))) &&
        host.exists(db::trusted_authorities) && present_cluster(host) == PresentCluster::real) {
        login.endpoint.tls = db::Tls::required;
        login.endpoint.tls_ca = db::trusted_authorities;
    }
    return login;
}

Result<AccountUse>
find_account_use(const AccountLook& look, const std::vector<std::string>& accounts)
{
    RETURN_IF_ERROR(check_account_addresses(look.config));
    AccountUse use{
        .running_addresses = running_addresses(look),
        .earlier_addresses = recorded_account_addresses(look.host)};
    RETURN_IF_ERROR(check_source_addresses(look, member_addresses(look.config, use)));
    auto demands = find_demands(look);
    RETURN_IF_ERROR(demands);
    use.demands = *std::move(demands);
    if (accounts_to_drop(look.config, use, accounts).empty()) {
        return use;
    }
    auto sessions = find_sessions(look, member_addresses(look.config, use));
    auto definers = find_definers(look);
    RETURN_IF_ERROR(sessions);
    RETURN_IF_ERROR(definers);
    use.sessions = *std::move(sessions);
    use.definers = *std::move(definers);
    return use;
}

std::vector<std::string> recorded_account_addresses(ThisHost& host)
{
    return split(host.read(model::stored_path("account-addresses")).value_or(""));
}

Result<> record_account_addresses(ThisHost& host, const std::vector<std::string>& addresses)
{
    const auto path = model::stored_path("account-addresses");
    const auto text = cat(join(addresses, "\n"), "\n");
    return host.read(path) == text ? Result<>() : host.write(path, text, false);
}

std::vector<std::string> hosts_without_accounts_for(
    const model::MmmConfig& config, const std::vector<std::string>& joining, ThisHost& host)
{
    const auto agent = agent_account(config);
    std::vector<std::string> lacking;
    if (joining.empty() || !agent) {
        return lacking;
    }
    for (const auto& member : config.hosts) {
        const auto lacks_accounts = [&](const std::string& name) {
            const auto address = as_account_host(config.host(name)->text("ip"));
            const auto statement =
                cat("SELECT COUNT(DISTINCT User) < 2 FROM mysql.user WHERE User IN (",
                    users_in_sql(config),
                    ") AND (",
                    model::sql_string(address),
                    " LIKE Host OR Host LIKE '%/%')");
            return contains(
                ask_values(host, network_login(host, member, *agent), statement).value_or({}), "1");
        };
        if (!contains(joining, member.name()) && std::ranges::any_of(joining, lacks_accounts)) {
            lacking.push_back(member.name());
        }
    }
    return lacking;
}

} // namespace mmm::config_tool

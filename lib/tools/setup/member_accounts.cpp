// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/member_accounts.h"

#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/tools/model/mmm_files/mmm_accounts.h"
#include "lib/tools/setup/take_over_plan.h"

#include <algorithm>
#include <optional>

namespace mmm::config_tool {

namespace {

/// Nothing for an account of another user.
std::optional<std::string> host_of_account(std::string_view account, std::string_view user)
{
    const auto begin = cat("'", user, "'@'");
    if (!account.starts_with(begin) || account.size() <= begin.size()) {
        return std::nullopt;
    }
    return std::string(account.substr(begin.size(), account.size() - begin.size() - 1));
}

/// An underscore is a wildcard too, but in a host's name it is meant as itself.
bool is_network(std::string_view host)
{
    return host.empty() || host.find_first_of("%/") != std::string_view::npos ||
           (host.contains('_') && host.find_first_not_of("0123456789._") == std::string_view::npos);
}

void add_once(std::vector<std::string>& list, std::string entry)
{
    if (!contains(list, entry)) {
        list.push_back(std::move(entry));
    }
}

} // namespace

std::string as_account_host(std::string_view address)
{
    const auto parsed = net::parse_ip_address(address);
    return parsed ? net::to_text(*parsed) : std::string(address);
}

std::string account_name(std::string_view user, std::string_view host)
{
    return cat("'", user, "'@'", host, "'");
}

std::vector<std::string> member_addresses(const model::MmmConfig& config, const AccountUse& use)
{
    std::vector<std::string> addresses;
    for (const auto& host : config.hosts) {
        add_once(addresses, as_account_host(host.text("ip")));
    }
    for (const auto& more : {config.top.list("account_addresses"), use.running_addresses}) {
        for (const auto& address : more) {
            add_once(addresses, as_account_host(address));
        }
    }
    return addresses;
}

Result<> check_account_addresses(const model::MmmConfig& config)
{
    for (const auto& address : config.top.list("account_addresses")) {
        if (!net::parse_ip_address(address)) {
            return Error{
                Errc::bad_parameter,
                cat("account_addresses has \"",
                    address,
                    "\"",
                    config.top.place("account_addresses").to_text(),
                    ", which is no single address; list addresses, with commas between them")};
        }
    }
    return {};
}

std::vector<std::string> accounts_to_drop(
    const model::MmmConfig& config, const AccountUse& use, const std::vector<std::string>& accounts)
{
    const auto members = member_addresses(config, use);
    std::vector<std::string> dropped;
    for (const auto& ours : model::mmm_accounts(config).accounts) {
        for (const auto& account : accounts) {
            const auto host = host_of_account(account, ours.user);
            if (host && !contains(members, *host) &&
                (is_network(*host) || contains(use.earlier_addresses, *host))) {
                dropped.push_back(account);
            }
        }
    }
    return dropped;
}

Result<> check_users_of_dropped_accounts(
    const model::MmmConfig& config, const AccountUse& use, const std::vector<std::string>& accounts)
{
    const auto dropped = accounts_to_drop(config, use, accounts);
    // A connection to a floating address from the host that has it comes from that address.
    auto own = member_addresses(config, use);
    for (const auto& address : role_addresses(config)) {
        own.push_back(as_account_host(address));
    }
    std::vector<std::string> users;
    for (const auto& session : use.sessions) {
        const auto exact = account_name(session.user, session.address);
        const bool keeps_account = contains(accounts, exact) && !contains(dropped, exact);
        const bool loses_account = std::ranges::any_of(dropped, [&](const std::string& account) {
            return host_of_account(account, session.user).has_value();
        });
        if (loses_account && !keeps_account && !contains(own, session.address)) {
            add_once(
                users,
                cat(session.address, " is logged in as ", session.user, " on ", session.server));
        }
    }
    for (const auto& account : dropped) {
        if (contains(use.definers, account)) {
            users.push_back(cat(account, " is the definer of a view, routine, trigger or event"));
        }
    }
    if (users.empty()) {
        return {};
    }
    return Error{
        Errc::refused,
        cat("only the cluster's hosts may use its accounts, so ",
            join(dropped, " and "),
            " must go; but ",
            join(users, ", and "),
            ". Nothing was changed. Give such a user an account of its own. If an address is a "
            "further one of a host of the cluster, add \"account_addresses ADDRESS\" at the top of "
            "cluster.conf on all hosts")};
}

std::string
tls_demand_of(const model::MmmConfig& config, const AccountUse& use, const std::string& user)
{
    const auto members = member_addresses(config, use);
    for (const auto& [account, clause] : use.demands) {
        const auto host = host_of_account(account, user);
        if (host && (is_network(*host) || contains(members, *host))) {
            return clause;
        }
    }
    return {};
}

} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/restored_accounts.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/account_statements.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

namespace {

/// Includes the default names, because older backups do not record their users.
std::set<std::string> users_owned_by_cluster(const ClusterUsers& users)
{
    std::set<std::string> names{
        users.agent,
        users.replication,
        "mmm_agent",
        "mmm_replication",
        "mmm_monitoring",
        "mmm_monitor"};
    names.insert(users.former.begin(), users.former.end());
    return names;
}

bool is_local_account_host(std::string_view host)
{
    return host == "localhost" || host == "127.0.0.1" || host == "::1";
}

bool wildcard_matches(std::string_view host, std::string_view address)
{
    return host.ends_with('%') && address.starts_with(host.substr(0, host.size() - 1));
}

/// Returns the host parts of the accounts that one user needs, given the accounts that exist.
std::set<std::string> account_hosts_for(
    const std::string& user,
    const std::vector<AccountId>& existing,
    const std::vector<std::string>& addresses,
    bool keeps_wildcards)
{
    std::set<std::string> hosts;
    for (const auto& account : existing) {
        const auto admits = [&](const std::string& address) {
            return account.host == address ||
                   (keeps_wildcards && wildcard_matches(account.host, address));
        };
        if (account.user == user &&
            (is_local_account_host(account.host) || std::ranges::any_of(addresses, admits))) {
            hosts.insert(account.host);
        }
    }
    for (const auto& address : addresses) {
        if (std::ranges::none_of(
                hosts, [&](const std::string& host) { return wildcard_matches(host, address); })) {
            hosts.insert(address);
        }
    }
    return hosts;
}

} // namespace

std::string AccountId::to_sql() const
{
    return cat(sql_string(user), "@", sql_string(host));
}

std::vector<std::string> ClusterUsers::all() const
{
    auto names = users_owned_by_cluster(*this);
    names.insert(monitoring);
    names.erase("");
    return {names.begin(), names.end()};
}

RestoredAccountPlan plan_restored_accounts(
    const ClusterUsers& users,
    const std::vector<AccountId>& restored,
    const std::optional<std::vector<AccountId>>& running)
{
    auto addresses = users.addresses;
    if (!running) {
        addresses.append_range(users.recorded_addresses);
    }
    // mmm_config drops wildcard accounts, so only a manual setup can still rely on them.
    const bool keeps_wildcards = running || users.recorded_addresses.empty();
    RestoredAccountPlan plan;
    for (const auto& user : std::set{users.agent, users.replication, users.monitoring}) {
        if (user.empty()) {
            continue;
        }
        auto hosts =
            account_hosts_for(user, running.value_or(restored), addresses, keeps_wildcards);
        if (user == users.agent) {
            hosts.insert("localhost");
        }
        for (const auto& host : hosts) {
            plan.wanted.push_back({user, host});
        }
    }
    // A monitoring user with a name of the site's own may also serve other tools.
    const auto owned = users_owned_by_cluster(users);
    for (const auto& account : restored) {
        if (owned.contains(account.user) && !std::ranges::contains(plan.wanted, account) &&
            !(running && std::ranges::contains(*running, account))) {
            plan.obsolete.push_back(account);
        }
    }
    return plan;
}

} // namespace mmm::model

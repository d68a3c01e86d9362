// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// From where the cluster's accounts may log in: from its hosts, and from nowhere else. A server
// believes the acknowledgement of each replica that it lets in. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/mmm_files/mmm_config.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

struct AccountSession {
    std::string user;
    std::string address;
    std::string server; ///< the name of the host on which it is logged in
};

/// What an account demands of a connection.
struct TlsDemand {
    std::string account;
    std::string clause; ///< "REQUIRE SSL"
};

/// What is known of the accounts that have the names of the cluster's two users.
struct AccountUse {
    /// The hosts of the running cluster, among them those that "mmm_config apply" has yet to
    /// remove.
    std::vector<std::string> running_addresses = {};
    /// For which "mmm_config host" has made accounts before. Accounts for other single addresses
    /// are somebody else's, such as those of a second site.
    std::vector<std::string> earlier_addresses = {};
    /// These two are looked for only if there are accounts to drop.
    std::vector<AccountSession> sessions = {};
    std::vector<std::string> definers =
        {}; ///< the accounts of views, routines, triggers and events
    std::vector<TlsDemand> demands = {};
};

/// An address as a server writes it in an account; other text stays as it is.
std::string as_account_host(std::string_view address);

/// "'user'@'host'"
std::string account_name(std::string_view user, std::string_view host);

/// The addresses that get accounts, each once.
std::vector<std::string> member_addresses(const model::MmmConfig& config, const AccountUse& use);

/// Errors: bad_parameter if account_addresses has something that is no single address.
Result<> check_account_addresses(const model::MmmConfig& config);

/// Those of a server's `accounts` by which the cluster's users get in from a whole network, or from
/// a host that has left.
std::vector<std::string> accounts_to_drop(
    const model::MmmConfig& config,
    const AccountUse& use,
    const std::vector<std::string>& accounts);

/// Errors: refused, with each session and each stored program that relies on accounts_to_drop().
Result<> check_users_of_dropped_accounts(
    const model::MmmConfig& config,
    const AccountUse& use,
    const std::vector<std::string>& accounts);

/// What the user's present accounts demand, so that a new one demands no less; empty for nothing.
std::string
tls_demand_of(const model::MmmConfig& config, const AccountUse& use, const std::string& user);

} // namespace mmm::config_tool

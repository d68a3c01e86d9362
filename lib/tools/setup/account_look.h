// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Asks this host and the other hosts' servers who uses the cluster's accounts, and from where.
#pragma once

#include "lib/tools/setup/member_accounts.h"
#include "lib/tools/setup/this_host.h"

#include <functional>

namespace mmm::config_tool {

/// Runs a statement as root on this host's server, and gives its rows as the client prints them.
using AskServer = std::function<Result<std::string>(const std::string& statement)>;

/// The same on a host's server, over the network. `login` is an option file.
Result<std::string> ask_over_network(
    ThisHost& host,
    const std::string& client,
    const model::MmmValues& other,
    const std::string& login,
    std::string_view statement);

struct AccountLook {
    const model::MmmConfig& config;
    ThisHost& host;
    std::string name; ///< of this host in the description
    std::string client;
    AskServer ask;
    bool has_database = false; ///< the cluster of this host has it
};

/// `accounts` are all of this host's server. Errors: those of the questions; refused if this host
/// would reach another one from an address that gets no account.
Result<AccountUse>
find_account_use(const AccountLook& look, const std::vector<std::string>& accounts);

/// For which "mmm_config host" has last made accounts on this host; none before its first run.
std::vector<std::string> recorded_account_addresses(ThisHost& host);

/// For the next find_account_use(), once the server has these accounts and no others.
Result<> record_account_addresses(ThisHost& host, const std::vector<std::string>& addresses);

/// The hosts whose servers answer, and have no accounts for one of the hosts in `joining`.
std::vector<std::string> hosts_without_accounts_for(
    const model::MmmConfig& config, const std::vector<std::string>& joining, ThisHost& host);

} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Asks this host and the other hosts' servers who uses the cluster's accounts, and from where.
#pragma once

#include "lib/tools/model/mmm_files/mmm_accounts.h"
#include "lib/tools/setup/member_accounts.h"
#include "lib/tools/setup/this_host.h"

namespace mmm::config_tool {

/// For a host's server, over the network.
ServerLogin
network_login(ThisHost& host, const model::MmmValues& other, const model::MmmAccount& account);

struct AccountLook {
    const model::MmmConfig& config;
    ThisHost& host;
    std::string name; ///< of this host in the description
    ServerLogin root;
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

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads the accounts that the cluster uses today, from this host's files and from a running server.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/tools/adapters/dump_questions.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/model/copies/host_credentials.h"
#include "lib/tools/model/copies/restored_accounts.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::replace {

struct CurrentAccounts {
    model::ClusterUsers users;
    std::map<std::string, std::string> passwords = {}; ///< by user name
    /// The logins with which mmm_config and the server's package administer the local server.
    std::vector<db::Account> administrators = {};
    /// The accounts of `users.all()` on a running server. Empty if no server has answered.
    std::optional<std::vector<db::CopiedAccount>> running = std::nullopt;
    bool has_site_table = false; ///< that server has mmm.site_terms
};

/// Returns true if the server has the table mmm.site_terms. Errors: those of the query.
Result<bool> has_site_table(db::Connection& connection);

/// Fills in `running` and `has_site_table` from this server. Errors: those of the queries.
Result<> read_running_accounts(db::Connection& connection, CurrentAccounts& accounts);

/// Asks the local server first, and then those of the other hosts. It is no error if none answers.
/// Errors: those of copies::read_this_host().
Result<CurrentAccounts>
read_current_accounts(const std::string& database, const std::vector<std::string>& former_users);

/// Returns what the other hosts must agree with. `salt` names the restore. Errors: those of
/// mysql::read_accounts().
Result<model::HostCredentials>
read_host_credentials(const copies::ThisHost& host, std::string_view salt);

} // namespace mmm::replace

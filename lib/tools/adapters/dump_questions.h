// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a server is asked before its data is copied by a dump.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/server_facts.h"

#include <string>
#include <vector>

namespace mmm::db {

/// All but the server's own.
Result<std::vector<std::string>> read_schemas(Connection& connection);

/// Up to ten tables ("schema.table") of those schemas whose rows no snapshot holds still.
Result<std::vector<std::string>> read_tables_without_snapshot(Connection& connection);

struct CopiedAccount {
    std::string user;
    std::string host;
    std::string creation; ///< one statement
    std::vector<std::string> grants;
    bool is_role = false; ///< of MariaDB; a role of MySQL is an account like others

    bool operator==(const CopiedAccount&) const = default;
};

/// Roles first. Without the server's own accounts, anonymous ones, root on the server's own host,
/// and the users `left_out`.
Result<std::vector<CopiedAccount>>
read_accounts_to_copy(Connection& connection, const std::vector<std::string>& left_out);

/// MariaDB's GTID position at a place of its binary log.
Result<std::string> read_gtids_at(Connection& connection, const model::LogPlace& place);

} // namespace mmm::db

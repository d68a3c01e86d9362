// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Queries that are run on a server before its data is copied by a dump.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/server_facts.h"

#include <string>
#include <vector>

namespace mmm::db {

/// Returns all schemas except the system schemas.
Result<std::vector<std::string>> read_schemas(Connection& connection);

/// Returns up to ten non-InnoDB tables ("schema.table") of those schemas. A dump cannot read such
/// tables from a consistent snapshot.
Result<std::vector<std::string>> read_tables_without_snapshot(Connection& connection);

struct CopiedAccount {
    std::string user;
    std::string host;
    std::string creation; ///< one statement
    std::vector<std::string> grants;
    bool is_role = false; ///< MariaDB only; in MySQL a role is an ordinary account

    bool operator==(const CopiedAccount&) const = default;
};

/// Returns roles first. Leaves out system accounts, anonymous accounts, local root accounts, and
/// the users in `left_out`.
Result<std::vector<CopiedAccount>>
read_accounts_to_copy(Connection& connection, const std::vector<std::string>& left_out);

/// Returns MariaDB's GTID position at a binlog file and position.
Result<std::string> read_gtids_at(Connection& connection, const model::LogPlace& place);

} // namespace mmm::db

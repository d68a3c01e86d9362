// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Queries that are run on a server before its data is copied by a dump.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/server_facts.h"

#include <map>
#include <string>
#include <vector>

namespace mmm::db {

/// Returns all schemas except the system schemas.
Result<std::vector<std::string>> read_schemas(Connection& connection);

struct CopiedAccount {
    std::string user;
    std::string host;
    std::string creation; ///< one statement; empty for PUBLIC
    std::vector<std::string> grants;
    bool is_role = false; ///< MariaDB only; in MySQL a role is an ordinary account

    bool operator==(const CopiedAccount&) const = default;
};

/// Returns roles first, and last the role PUBLIC if there are grants to it. Leaves out system
/// accounts, anonymous accounts, local root accounts, and the users in `left_out`.
Result<std::vector<CopiedAccount>>
read_accounts_to_copy(Connection& connection, const std::vector<std::string>& left_out);

/// Returns all accounts that have one of these user names.
Result<std::vector<CopiedAccount>>
read_accounts_of_users(Connection& connection, const std::vector<std::string>& users);

/// The schemas of the stored functions, by their definers ("user@host").
Result<std::multimap<std::string, std::string>> read_function_definers(Connection& connection);

/// Where the binary log stood at a snapshot.
struct SnapshotPosition {
    model::LogPlace place;
    std::string gtids; ///< empty without GTID
};

/// Even after its time-out, FLUSH TABLES blocks the tables of a running statement until that
/// statement ends. So it must not be tried behind a long one.
/// Errors: refused, if such a statement still runs after ten seconds.
Result<> outlast_long_statements(Connection& connection);

/// Begins a transaction that sees the InnoDB tables as they are at one position. On MySQL writes
/// wait for that moment. With `keeps_lock` they wait until the connection ends.
/// Errors: those of a query, also when a long statement is in the way.
Result<SnapshotPosition> begin_snapshot(Connection& connection, bool keeps_lock);

} // namespace mmm::db

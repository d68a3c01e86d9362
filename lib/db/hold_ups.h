// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds what blocks the applier or clients' writes, from the states of the server's sessions.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/host/client_troubles.h"
#include "lib/model/server/server_activity.h"

#include <cstdint>
#include <filesystem>
#include <string>

namespace mmm::db {

Result<model::ApplierHoldUp> read_applier_hold_up(Connection& connection);

/// `sessions` is SHOW PROCESSLIST; `transactions` are InnoDB's, as read_applier_hold_up() queries
/// them. `own` is the id of the session that ran the queries. Pure.
model::ApplierHoldUp hold_up_in(const Rows& sessions, const Rows& transactions, std::uint64_t own);

Result<model::StalledWrites> read_stalled_writes(Connection& connection);

/// `sessions` is SHOW PROCESSLIST, as run by the session `own`. Pure.
model::StalledWrites stalled_writes_in(const Rows& sessions, std::uint64_t own);

/// The same for the sessions that this connection has listed, with the threads of those that commit
/// if no lock or replica explains their wait.
model::StalledWrites stalled_writes_with_threads(Connection& connection, const Rows& sessions);

/// True if one of these sessions commits a transaction of thousands of rows.
Result<bool> has_large_commit(Connection& connection, const Rows& sessions);

struct LogLocations {
    std::string binary_log; ///< the files' path without their number
    std::filesystem::path redo_directory;
};

/// Needs no lock that a commit holds.
Result<LogLocations> read_log_locations(Connection& connection);

Result<model::ClientLook> read_client_look(Connection& connection);

/// Adds what the sessions and InnoDB's transactions show, as read_client_look() queries them. Pure.
void add_sessions(model::ClientLook& look, const Rows& sessions, const Rows& transactions);

} // namespace mmm::db

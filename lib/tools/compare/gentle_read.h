// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads tables without making the application wait for a second.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/compare/compared_server.h"
#include "lib/tools/model/compare/catalog.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace mmm::control {

/// A session that reads one table.
struct TableSession {
    ComparedServer* server = nullptr;
    db::Connection connection;
    std::int64_t locked_at_ms = 0; ///< the uptime since which it may block clients; 0 if not yet
};

/// Runs `read`, which uses the session. Ends the session as soon as a client has to wait for it.
/// Errors: conflict in that case; those of `read`; timeout if the answer is lost; refused after
/// Ctrl-C.
Result<> read_gently(
    TableSession& session,
    const model::StoredTable& table,
    const CompareMonitor& monitor,
    const std::function<Result<>()>& read);

/// The same for one statement, in the server's own session for that purpose.
Result<db::Rows> query_gently(
    ComparedServer& server,
    const model::StoredTable& table,
    const std::string& sql,
    const CompareMonitor& monitor);

/// Two sessions that see a table as it was at the same point of the binary log. Their locks end
/// with them.
struct AlignedSessions {
    TableSession source;
    TableSession host;
};

struct Alignment {
    ComparedServer& reference;
    ComparedServer& source; ///< the reference, or a replica that stands in for it
    ComparedServer& host;
    const model::StoredTable& table;
    /// For an InnoDB table: a condition for the only rows that will be read. Empty for all rows.
    std::string rows = {};
    /// True if the host's session may write the table. Its writes are not logged.
    bool is_for_writing = false;
};

/// Blocks writes to the table on the reference, for less than a second, until the replicas have
/// caught up. Each session then keeps that state by a snapshot, or by a lock on its own server.
/// Empty if a client holds a lock, or a replica lags too much. Errors: those of wait_for_replica().
Result<std::optional<AlignedSessions>>
align_sessions(const Alignment& what, const CompareMonitor& monitor);

} // namespace mmm::control

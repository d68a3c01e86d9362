// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads binary and relay logs by SQL, which works the same in MySQL and MariaDB.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/server/server_activity.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::db {

/// Server::read_log_events() by SHOW BINLOG EVENTS or SHOW RELAYLOG EVENTS.
Result<std::vector<model::LogEvent>> read_log_events(
    Connection& connection, model::LogKind kind, const model::LogPlace& from, std::size_t limit);

/// Returns this version's statement that shows the end of the binary log. The statement blocks
/// while a write to the log is blocked, for example by a full disk: both need the same lock
/// (LOCK_log in the source code of both servers, log.cc and binlog.cc).
std::string_view log_end_statement(std::string_view server_version);

/// Server::read_binary_log().
Result<BinaryLog> read_binary_log(Connection& connection);

/// Does what a source does first for a new replica that has `held`: goes back through the binary
/// log's files to the one in which the replica continues. No replica is registered, so nothing is
/// acknowledged and nobody is displaced. Errors: refused if a file is unreadable or purged.
Result<> try_as_source(Connection& connection, const model::Transactions& held);

} // namespace mmm::db

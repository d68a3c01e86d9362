// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads relay logs by SQL, whatever state a crash left them in.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/relay_log_scan.h"
#include "lib/model/server/server_facts.h"

#include <cstdint>
#include <string>

namespace mmm::db {

/// The offset of the first event in a log file, after the magic number.
constexpr std::uint64_t first_event_position = 4;

/// Returns the oldest relay log file that the server lists. Empty if it has no relay log open.
/// After a restart with relay_log_recovery the applier is at a new file, and the unapplied
/// transactions are in older files.
Result<std::string> oldest_relay_log(Connection& connection);

/// Adds the events of one relay log file to `scan`, starting at `from`. Returns false if there is
/// no such file. A truncated event (a "tear") ends the file.
/// Errors: timeout when the file cannot be read in time.
Result<bool> scan_relay_log_file(
    Connection& connection, RelayLogScan& scan, const model::LogPlace& from, Deadline deadline);

/// Like scan_relay_log_file(), but continues through all later files.
Result<> scan_relay_log(
    Connection& connection, RelayLogScan& scan, const model::LogPlace& from, Deadline deadline);

/// Returns " UNTIL RELAY_LOG_FILE=..., RELAY_LOG_POS=..." if the relay log has a truncated event
/// after `from`, where the applier starts; else an empty string. Parallel workers that reach a
/// truncated event discard the earlier transactions that they have queued.
std::string until_tear(Connection& connection, const model::LogPlace& from);

} // namespace mmm::db

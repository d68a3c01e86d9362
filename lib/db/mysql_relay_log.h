// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads what MySQL's relay log contains, even if the server itself has forgotten it.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/relay_log_scan.h"
#include "lib/db/rows.h"
#include "lib/model/gtid/mysql_gtid.h"
#include "lib/model/server/server_facts.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::db {

/// A relay log file. `before` is its Previous_gtids event: the GTIDs in all earlier files since the
/// server last forgot what it had received. It is nullopt if unknown.
struct RelayLogFile {
    std::string name;
    std::optional<model::MysqlGtidSet> before;
};

/// Returns the GTID set of the Previous_gtids event among the first events of a file. Pure.
std::optional<model::MysqlGtidSet> previous_gtids(const Rows& first_events);

/// Returns, in order, the files that may contain transactions not yet executed. Pure.
std::vector<std::string>
files_to_scan(const std::vector<RelayLogFile>& files, const model::MysqlGtidSet& executed);

/// Adds to `scan` every relay log transaction that may not be executed yet. With relay_log_recovery
/// a restarted server points its applier at a new, empty file and forgets what it received. The old
/// files are still listed and readable, so all files are checked, not only those from
/// `applier_place` on.
/// Returns false if the server could not open its relay log: the files are missing or have another
/// name, or relay_log_recovery failed after a crash of parallel workers. Errors: timeout.
Result<bool> scan_mysql_relay_log(
    Connection& connection,
    RelayLogScan& scan,
    const model::LogPlace& applier_place,
    const model::MysqlGtidSet& executed,
    Deadline deadline);

} // namespace mmm::db

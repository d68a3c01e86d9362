// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Sets the GTID domain in which a MariaDB server logs local writes: one as the writer, another
// while read-only (lib/model/gtid/closed_domain.h). A session keeps its initial domain.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/gtid/mariadb_gtid.h"

#include <cstdint>

namespace mmm::db {

/// Makes new sessions log in the server's read-only domain. Does nothing if they already do.
Result<> log_as_closed(Connection& connection);

/// Makes new sessions of a writable server log in the writer's domain; somebody may have turned
/// read_only off by hand. Does nothing on a read-only server: open_as_writer() changes its domain.
Result<> log_as_writer(Connection& connection);

/// Makes the server writable and switches it to the writer's domain, in one statement. If this
/// program died between two statements, local writes of the still read-only server would collide
/// with the real writer's GTIDs. With parallel replication it does take two statements.
Result<> open_as_writer(Connection& connection);

/// Leaves a gap before the sequence number of the writer's next GTID (lib/model/gtid/number_gap.h).
/// No transaction is written for this, so no replica lacks anything if the server never becomes
/// writable.
Result<model::MariadbPosition> leave_out_numbers(Connection& connection, std::uint64_t least_end);

} // namespace mmm::db

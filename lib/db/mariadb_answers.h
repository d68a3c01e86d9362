// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Parses MariaDB's query results. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/db/rows.h"
#include "lib/model/server/server_facts.h"

#include <optional>
#include <string>

namespace mmm::db {

/// Expects @@global.read_only in the column read_only.
bool is_read_only(const Rows& variables);

/// `variables` has one row with server_id, read_only, gtid_binlog_pos, gtid_slave_pos,
/// gtid_binlog_state and the semi-sync variables. `status` is the result of SHOW SLAVE STATUS,
/// without a row if replication is not set up. Errors: malformed_input for a bad GTID position.
Result<model::ServerFacts>
parse_facts(const std::string& version, const Rows& variables, const Rows& status);

/// Returns the GTID position to replicate from, if gtid_slave_pos includes the server's own writes
/// that crash recovery has rolled back (model::executed_of_noted). Empty if gtid_slave_pos is
/// correct. `variables` and errors: as for parse_facts().
Result<std::optional<std::string>> corrected_position(const Rows& variables);

/// Parses the result of SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync_master%'.
void parse_semi_sync_status(const Rows& status, model::SemiSync& semi_sync);

} // namespace mmm::db

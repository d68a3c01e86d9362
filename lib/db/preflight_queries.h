// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Queries of the preflight check that are the same for MySQL and MariaDB.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/preflight.h"
#include "lib/model/server/server_activity.h"

#include <string_view>

namespace mmm::db {

/// Stores the binary log's database filters in `settings` as binlog_do_db and binlog_ignore_db; not
/// every version has these variables. `statement` is the version's form of SHOW MASTER STATUS.
Result<> read_log_filters(
    Connection& connection, std::string_view statement, model::ServerSettings& settings);

/// Extends the result of Server::read_variables() to that of Server::read_settings(). Only InnoDB
/// tables are listed, because an account without table privileges may see no others. `catalogue` is
/// the information_schema table that lists InnoDB's tables.
Result<model::ServerSettings> with_accounts_and_tables(
    Result<model::ServerSettings> settings, Connection& connection, std::string_view catalogue);

Result<model::VolatileTables> read_volatile_tables(Connection& connection);

/// Returns InnoDB tables only, as "schema.table".
Result<std::vector<std::string>> read_tables_without_key(Connection& connection);

} // namespace mmm::db

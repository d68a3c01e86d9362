// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a preflight asks servers of both families alike.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/preflight.h"

#include <string_view>

namespace mmm::db {

/// The databases that the binary log leaves out, as the variables binlog_do_db and
/// binlog_ignore_db, which not every version has. `statement` is its SHOW MASTER STATUS.
Result<> read_log_filters(
    Connection& connection, std::string_view statement, model::ServerSettings& settings);

/// Completes what Server::read_variables() gave to what Server::read_settings() gives. The tables
/// are InnoDB's, since an account without rights on tables may see no others; `catalogue` is
/// InnoDB's table of them in information_schema.
Result<model::ServerSettings> with_accounts_and_tables(
    Result<model::ServerSettings> settings, Connection& connection, std::string_view catalogue);

/// Those of InnoDB, as "schema.table".
Result<std::vector<std::string>> read_tables_without_key(Connection& connection);

} // namespace mmm::db

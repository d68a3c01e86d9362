// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Semi-synchronous replication of MySQL, which comes in plugins with one of two sets of names.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/mysql_dialect.h"
#include "lib/db/rows.h"
#include "lib/model/server/durability.h"
#include "lib/model/server/server_facts.h"

#include <chrono>

namespace mmm::db {

/// The plugins' variables with their values; no rows when no plugin is loaded.
Result<Rows> read_semi_sync_variables(Connection& connection);

/// Server::read_semi_sync_status().
Result<model::SemiSync> read_mysql_semi_sync_status(Connection& connection);

/// Server::commit_alone().
Result<> switch_semi_sync_off(Connection& connection);

/// Server::require_acknowledgement().
Result<> require_acknowledgement(
    Connection& connection,
    const MysqlDialect& dialect,
    model::Durability durability,
    std::chrono::milliseconds timeout);

/// Server::stop_acknowledgement(). A version that stalls at this keeps semi-sync on, and its
/// commits wait only for a replica that is connected, and only for a moment.
Result<> stop_acknowledgement(Connection& connection, const MysqlDialect& dialect);

/// Sets whether a replica that can do so acknowledges what it receives; its receiver must be off,
/// for it tells its source so when it connects.
Result<> acknowledge_received(Connection& connection, bool acknowledges);

} // namespace mmm::db

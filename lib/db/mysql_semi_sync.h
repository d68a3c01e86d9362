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

/// Server::stop_acknowledgement(). On a version with stalls_at_end_of_semi_sync, semi-sync stays
/// on. Commits then wait only while a replica is connected, and only for a moment.
Result<> stop_acknowledgement(Connection& connection, const MysqlDialect& dialect);

/// Sets whether the replica sends semi-sync acknowledgements, if it has the plugin. The receiver
/// must be stopped, because it announces this setting to the source when it connects.
Result<> acknowledge_received(Connection& connection, bool acknowledges);

} // namespace mmm::db

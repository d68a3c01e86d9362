// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Statements for replication from an external source: the table of site terms, and what a cut-over
// needs on a server that no cluster manages.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/term/site_terms.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::db {

/// Returns the latest site term.
/// Errors: access_denied when `mmm_site grants` has not created the table on that server.
Result<model::SiteTerm> read_site_term(Connection& connection);

/// Needs a writable server. An existing row with the same number is left unchanged.
Result<> write_site_term(Connection& connection, const model::SiteTerm& term);

/// Needs a writable server.
Result<> remove_site_term(Connection& connection, std::uint64_t number);

/// True if the server has a localhost account for an mmm-ha agent. That is taken to mean that a
/// cluster controls its read_only.
Result<bool> has_local_agent(Connection& connection, const std::string& agent_user);

/// Like Server::close_for_writes(), but leaves MariaDB's GTID domain alone. For a server that its
/// operator may make writable again by hand.
Result<> close_foreign_server(Connection& connection);

/// Stops the event scheduler unless it is DISABLED, because an administrator's event can write
/// despite read_only.
Result<> stop_foreign_events(Connection& connection);

/// The ids of the server's replicas that are connected now.
Result<std::vector<std::uint32_t>> read_replica_ids(Connection& connection);

} // namespace mmm::db

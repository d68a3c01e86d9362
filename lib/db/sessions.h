// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Clients' sessions: what they do, and ending them.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/rows.h"
#include "lib/model/server/server_activity.h"
#include "lib/model/server/waiting_settings.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::db {

/// Avoids information_schema.PROCESSLIST, which may need disk space. A full disk must not keep the
/// cluster from having a writer.
Result<Rows> list_processes(Connection& connection);

/// True if the session in this row of the process list runs STOP REPLICA.
bool stops_replication(const Rows& sessions, std::size_t row);

/// True if this row of the process list (with columns User and Command) is a client. All other
/// sessions must survive the writer's demotion: the server's own threads, and those that feed
/// replicas. A session that was killed but has not ended yet does not count as a client.
bool is_client_session(const Rows& sessions, std::size_t row);

/// False if the session in this row is idle, or still logs in.
bool runs_statement(const Rows& sessions, std::size_t row);

/// The clients among the rows of SHOW PROCESSLIST, without the session `own`. Pure.
std::vector<model::ClientSession> client_sessions_in(const Rows& sessions, std::uint64_t own);

Result<std::vector<model::ClientSession>> read_client_sessions(Connection& connection);

Result<> end_sessions(Connection& connection, const std::vector<model::ClientSession>& sessions);

Result<int> end_client_sessions(Connection& connection);

/// Spares the sessions of this connection's account and of the replicas' account.
Result<> end_sessions_of_applications(Connection& connection, const std::string& replication_user);

Result<model::ApplierWork> read_applier_work(Connection& connection);

Result<model::ServerOptions> read_applier_variables(Connection& connection);

/// True if a session's STOP REPLICA has not finished, because the applier is in the middle of a
/// statement. The session's client may have stopped waiting.
Result<bool> is_replication_being_stopped(Connection& connection);

/// Server::change_connection_limit().
Result<> change_connection_limit(Connection& connection, int by);

/// Server::read_blockers() by information_schema.PROCESSLIST and INNODB_TRX.
Result<std::vector<model::Blocker>> read_blockers(Connection& connection);

/// Converts one row of the query in read_blockers(). Empty if that session blocks nothing. Pure.
std::optional<model::Blocker> blocker_in(const Rows& sessions, std::size_t row);

/// Server::read_log_readers().
Result<std::vector<std::string>> read_log_readers(Connection& connection);

/// Server::read_ports_of_log_readers().
Result<std::vector<std::uint16_t>> read_ports_of_log_readers(Connection& connection);

/// Server::end_log_readers().
Result<int> end_log_readers(Connection& connection, const std::vector<std::string>& hosts);

/// Server::has_unfinished_dump().
Result<bool> has_unfinished_dump(Connection& connection);

} // namespace mmm::db

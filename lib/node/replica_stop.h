// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The only way in which the agent and the tools stop replication.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"

namespace mmm::mysql {

enum class Threads { receiver, both };

enum class ServerAt { this_host, other_host };

/// Stops the threads of the server's default link, with two precautions:
/// * It does not wait for a source that is silent. The server by itself first waits for the
///   receiver's connection attempt, and MariaDB then connects once more
///   (rpl_semi_sync_slave_kill_conn_timeout). That takes seconds, while a promotion waits.
/// * MariaDB kills no other session on a restarted source (model::stop_may_kill_by_old_number()).
///
/// Both need the kernel of the server's host. A server on another host instead gets two seconds
/// to reconnect. Errors: those of the server.
Result<> stop_replica(db::Server& server, Threads threads, ServerAt place = ServerAt::this_host);

} // namespace mmm::mysql

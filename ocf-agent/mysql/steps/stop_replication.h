// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Stops a replica whose source is gone. The server by itself first waits for the receiver's
// connection attempt. MariaDB's receiver then connects once more, to end its former connection on
// the source (rpl_semi_sync_slave_kill_conn_timeout). That takes seconds, while a promotion waits.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"

namespace mmm::mysql {

/// Server::stop_replication(), without waiting for a source that does not answer.
Result<> stop_replication_at_once(db::Server& server);

/// Server::stop_receiver(), without waiting for a source that does not answer.
Result<> stop_receiver_at_once(db::Server& server);

} // namespace mmm::mysql

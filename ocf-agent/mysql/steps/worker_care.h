// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pauses a replica's parallel workers, and brings them back (lib/model/following/worker_watch.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/server/server_facts.h"

#include <string>

namespace mmm::mysql {

/// The caller holds lock_replication(). If the applier was restarted, `facts` are read again.
void tend_workers(const std::string& resource, db::Server& server, model::ServerFacts& facts);

/// The same for a promotion, which would refuse a host whose applier has stopped.
void retry_failed_worker(const std::string& resource, db::Server& server);

/// Server::wait_until_applied() for this host's server, with tend_workers() every second.
Result<bool> wait_for_workers(
    const std::string& resource,
    db::Server& server,
    const model::Transactions& goal,
    Deadline deadline);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The background jobs that clear a doubt about this host's rows (host/data_doubts.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For the monitor. While this host's data is in doubt, compares it with the writer's, which also
/// refills MEMORY tables. While all masters refuse their promotion, each master compares its data
/// with that of the other hosts.
void clear_data_doubts(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts);

/// For a new writer whose MEMORY tables were not refilled after its start: empties them on all
/// hosts. Returns when they are locked, because the rest needs a replica's acknowledgement. If they
/// are not locked by the deadline, they are not emptied at all.
void reset_memory_tables(const Settings& settings, db::Server& server, Deadline deadline);

} // namespace mmm::mysql

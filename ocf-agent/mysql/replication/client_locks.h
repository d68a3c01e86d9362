// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Locks of backups and reports, and long statements of an applier, on the hosts that a failover
// needs. They would hold up the application's commits for as long as they last.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <string>

namespace mmm::mysql {

/// In a promotion, when the applier waits for a lock that a client holds: ends the clients'
/// sessions, as closing a writer does. Else does nothing.
void end_locks_of_clients(const ocf::Call& call, db::Server& server);

/// The same on the host from which the promotion fetches: that host can only hand on what it has
/// applied.
void end_locks_at_source(
    const ocf::Call& call, const Settings& settings, const std::string& source);

/// Runs `turn`, which points this host's replication at `writer`. While that waits, and the
/// writer's commits wait too, ends what is in the way (lib/model/following/hold_up.h).
void turn_despite_hold_ups(
    const ocf::Call& call,
    const Settings& settings,
    const std::string& writer,
    const std::function<void()>& turn);

} // namespace mmm::mysql

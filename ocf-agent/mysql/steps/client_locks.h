// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Ends the locks of backups and reports, and an applier's long statements, on the hosts that a
// failover needs. They would block the application's commits for as long as they last.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <string>

namespace mmm::mysql {

/// During a promotion, ends the clients' sessions, as a demotion does, if the applier waits for a
/// client's lock. Otherwise does nothing.
void end_locks_of_clients(const ocf::Call& call, db::Server& server);

/// The same on the host that the candidate catches up from: that host can only send what it has
/// applied.
void end_locks_at_source(
    const ocf::Call& call, const Settings& settings, const std::string& source);

/// On a replica. True if only a restart lets its replication go on (model::OwnXa). The applier is
/// then interrupted, because a shutdown would wait for it.
bool is_blocked_by_own_xa(const std::string& resource, db::Server& server);

/// Runs `turn`, which points this host's replication at `writer`. If `turn` is blocked and the
/// writer's commits wait too, ends whatever blocks it (lib/model/following/hold_up.h).
void turn_despite_hold_ups(
    const ocf::Call& call,
    const Settings& settings,
    const std::string& writer,
    const std::function<void()>& turn);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The only way in which a host that is not being promoted sets up replication from the writer.
// Start, notify and monitor record what they have learned in the role, and then call these
// functions (lib/model/following/chores.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For a caller that has just learned of a writer. Waits for any other process that is changing
/// this host's replication, then follows the host that is the writer by then. True if this host now
/// replicates from a writer.
Result<bool>
reconcile_with_news(const ocf::Call& call, const Settings& settings, db::Server& server);

/// For a monitor, which holds lock_replication(): asks the cluster who is the writer if news may
/// have been missed, and does what replication needs.
void reconcile(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The one way in which a host that is not being promoted follows the writer. Start, notify and
// monitor note in the role what they have heard, and come here (lib/model/following/chores.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For who has just heard of a writer. Waits for whoever else is at this host's replication, and
/// follows the host that is the writer by then. True when the host follows a writer now.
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

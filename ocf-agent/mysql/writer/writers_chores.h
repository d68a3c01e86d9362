// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the writer's monitor maintains: its term's record, semi-sync, scheduled events, and circular
// replication.
#pragma once

#include "lib/db/server.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// The caller holds lock_replication().
void do_writers_chores(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& seen);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Frees a replica that has stopped at a full MEMORY table. The table has more room on the writer if
// the session that created it had raised max_heap_table_size.
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For the monitor. Does nothing unless the applier has stopped because a table is full.
void free_full_memory_table(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

} // namespace mmm::mysql

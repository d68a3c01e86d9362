// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Without a writer, hosts can compare their tables only at the same position
// (lib/model/following/peer_catch_up.h).
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For the monitor. While all masters refuse their promotion and the data of one is in doubt,
/// applies this host's relay log, and fetches what the other hosts have beyond it.
void catch_up_for_comparison(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks that clients can reach the local server. The agent itself uses the socket, so it would not
// notice a packet filter, or a server that listens on the loopback address only.
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Logs in to the local server over the network, as other hosts do, and asks whether they reach it.
/// Does so at the first check after a start, then three times a minute, and more often while the
/// server is unreachable.
CachedReach ask_reach(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts);

/// Reports to the cluster which other masters' servers this host cannot reach. The master that this
/// host replicates from needs no check.
void look_at_neighbours(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

} // namespace mmm::mysql

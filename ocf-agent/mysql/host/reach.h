// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether clients get to the local server: the agent itself comes through the socket, and would not
// notice a server that listens on the loopback address only, or a packet filter.
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Logs in to the local server over the network, as other hosts do it, and asks what these say of
/// it. At the first look after a start, then three times a minute, and more often while the answer
/// is no.
CachedReach ask_reach(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts);

/// Tells the cluster which of the other masters' servers this host does not reach. One that this
/// host replicates from needs no look.
void look_at_neighbours(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host finds out about the network and the other masters before its state is evaluated.
#pragma once

#include "lib/model/host/host_observation.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mysql {

/// Returns whether ping_ips answer, by the newest result. Empty if none are configured, or they
/// cannot be pinged.
std::optional<bool>
ask_ping(const ocf::Call& call, const Settings& settings, const AgentState& state);

/// Returns whether other hosts report that they reach ping_ips. Asks only if this host does not
/// reach them: first after a few seconds, so that the others have had time to notice, then every
/// ten seconds.
CachedNeighbours ask_neighbours(const ocf::Call& call, const AgentState& state);

/// True if every other master is up. Asks only while this host waits for them.
bool other_masters_there(const ocf::Call& call, const Settings& settings, const AgentState& state);

/// True if the cluster has lost the writer that this replica waits for, or that writer has
/// withdrawn its score. Also true if the query to the cluster times out. False early in the trap
/// period.
bool is_writer_absent(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts);

} // namespace mmm::mysql

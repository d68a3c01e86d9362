// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host asks others about before it is judged: the network, and the other masters.
#pragma once

#include "lib/model/host/host_observation.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mysql {

/// Whether ping_ips answer, by the newest word there is; nothing when there are none, or they
/// cannot be asked.
std::optional<bool>
ask_ping(const ocf::Call& call, const Settings& settings, const AgentState& state);

/// Whether other hosts reach ping_ips, as they report it. Asked only when this one does not, a few
/// seconds later so that they had the time to notice, and again every ten seconds.
CachedNeighbours ask_neighbours(const ocf::Call& call, const AgentState& state);

/// Every other master is up. Asked only while this one waits for them.
bool other_masters_there(const ocf::Call& call, const Settings& settings, const AgentState& state);

/// The cluster has lost the writer that this replica waits for, or that writer has withdrawn its
/// score. Also true when the question to the cluster times out. False early in the trap period.
bool is_writer_absent(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts);

} // namespace mmm::mysql

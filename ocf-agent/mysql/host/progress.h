// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How far a host is that has to apply what it received before it can be promoted (put_off.h).
#pragma once

#include "lib/model/host/host_progress.h"
#include "lib/node/agent_state.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// Looks how far the host is, by what its server says, and has the cluster told of it, not at each
/// look. Nothing when it is through and may be promoted.
std::optional<model::HostProgress>
follow_progress(const std::string& resource, const model::ServerFacts& facts, AgentState& state);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The progress of a host that must apply its relay log before it can be promoted (put_off.h).
#pragma once

#include "lib/model/host/host_progress.h"
#include "lib/node/agent_state.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// Computes the progress from the server's facts, and has it reported to the cluster, though not on
/// every call. Empty if the host has finished and may be promoted.
std::optional<model::HostProgress>
follow_progress(const std::string& resource, const model::ServerFacts& facts, AgentState& state);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The file that stores the state of agent_state.h, and its text format.
#pragma once

#include "lib/base/state_file.h"
#include "lib/node/agent_state.h"

#include <string>

namespace mmm::mysql {

/// Replaces the file; read_agent_state() reads it.
Result<> save_agent_state(const std::string& resource, const AgentState& state);

StateValues print_agent_state(const AgentState& state);

AgentState parse_agent_state(const std::string& resource, const StateValues& values);

} // namespace mmm::mysql

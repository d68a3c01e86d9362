// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What hosts tell each other of the versions of their servers.
#pragma once

#include "lib/model/host/version_standing.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Before a master's server is launched: a newer master that is up sooner shall wait for it. The
/// attribute is private, so that it breaks into no transition.
void tell_starting_version(const ocf::Call& call, const Settings& settings);

/// The host has its score now, or will have none for long: nobody shall wait for it any more.
void forget_starting_version(const ocf::Call& call, const Settings& settings);

/// Into state.wanted; empty for a server that is stopped, whose packages may be replaced next.
void want_version(const ocf::Call& call, const std::string& version, AgentState& state);

/// The cluster is asked at the first look at a master's server, while that waits for another
/// master, and otherwise only in looks that ask it for `reach` anyway.
model::VersionStanding ask_versions(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts,
    const CachedReach& reach);

} // namespace mmm::mysql

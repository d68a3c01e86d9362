// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How hosts report their server versions to each other.
#pragma once

#include "lib/model/host/version_standing.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Call this before a master's server is launched, so that a master with a newer version that is up
/// sooner waits for it. The attribute is private, so it aborts no transition.
void tell_starting_version(const ocf::Call& call, const Settings& settings);

/// Ends that wait. Call this when the host has its score, or will have none for a long time.
void forget_starting_version(const ocf::Call& call, const Settings& settings);

/// Puts the version into state.wanted. Pass an empty one for a stopped server, whose packages may
/// be replaced next.
void want_version(const ocf::Call& call, const std::string& version, AgentState& state);

/// Asks the cluster at the first check of a master's server, and while that server waits for
/// another master. Otherwise asks only in checks that query the cluster for `reach` anyway.
model::VersionStanding ask_versions(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts,
    const CachedReach& reach);

} // namespace mmm::mysql

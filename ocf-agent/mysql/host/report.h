// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells the cluster what this host says of itself: node attributes and promotion score.
#pragma once

#include "lib/base/result.h"
#include "lib/model/host/doubts.h"
#include "lib/model/host/host_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// What the cluster shall be told of a judgement, into state.wanted.
void want(const ocf::Call& call, const model::HostJudgement& judgement, AgentState& state);

/// Writes what is wanted and differs from what was written last, or everything after a quarter of
/// an hour. Several processes may come together: one writes, the others wait for it. A cluster that
/// does not answer is logged, not an error: the next look tries again.
void publish(const ocf::Call& call, const Settings& settings);

/// After a stop there is no next look, and the host would stay ONLINE. So this tries again after a
/// time-out, while the action's time lasts.
void publish_last_report(const ocf::Call& call, const Settings& settings);

/// Sets one attribute and publishes. Errors: the cluster has not taken the value.
Result<> publish_for_sure(
    const ocf::Call& call,
    const Settings& settings,
    const std::string& name,
    const std::string& value);

/// Puts an attribute that most hosts never have into state.wanted, if the host has or had it.
void want_if_any(const std::string& name, const std::string& value, AgentState& state);

/// Replaces one list of doubts of the state, logs those that are new, and wants all lists told.
void want_doubts(
    const std::string& resource,
    std::string& list,
    const std::vector<model::Doubt>& doubts,
    AgentState& state);

/// Of that only the promotion score, by which the cluster chooses the next writer.
void publish_score(const ocf::Call& call);

/// The cluster takes the writer's role from this host at once.
Result<> withdraw_score(const ocf::Call& call);

/// The cluster learns at once that this host has the writer's score, unless the host has given the
/// role up since. A new score aborts the cluster's transition.
Result<> claim_writers_score(const ocf::Call& call);

} // namespace mmm::mysql

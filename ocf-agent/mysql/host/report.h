// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Publishes this host's report to the cluster: node attributes and promotion score.
#pragma once

#include "lib/base/result.h"
#include "lib/model/host/doubts.h"
#include "lib/model/host/host_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Puts the values to publish for a judgement into state.wanted.
void want(const ocf::Call& call, const model::HostJudgement& judgement, AgentState& state);

/// Like want(), but leaves the promotion score and the source as they are.
void want_host_state(
    const ocf::Call& call, const model::HostJudgement& judgement, AgentState& state);

/// Writes the wanted values that differ from those last written, or all values after 15 minutes. If
/// several processes call this at once, one writes and the others wait. If the cluster does not
/// answer, that is only logged: the next check tries again.
void publish(const ocf::Call& call, const Settings& settings);

/// Like publish(), but retries after a time-out until the action's deadline. After a stop there is
/// no next check, and the host would stay ONLINE.
void publish_last_report(const ocf::Call& call, const Settings& settings);

/// Sets one attribute and publishes. Errors: the cluster has not taken the value.
Result<> publish_for_sure(
    const ocf::Call& call,
    const Settings& settings,
    const std::string& name,
    const std::string& value);

/// Puts a rarely used attribute into state.wanted, but only if the host has or had a value for it.
void want_if_any(const std::string& name, const std::string& value, AgentState& state);

/// Replaces the doubts of this name, logs the new ones, and puts all doubts into state.wanted.
void want_doubts(
    const std::string& resource,
    const std::string& name,
    const std::vector<model::Doubt>& doubts,
    AgentState& state);

/// The same for a caller that does not hold the state. True if something has changed.
bool keep_doubts(
    const std::string& resource, const std::string& name, const std::vector<model::Doubt>& doubts);

/// Publishes only the promotion score, by which the cluster chooses the next writer.
void publish_score(const ocf::Call& call);

/// Publishes the host's state at once if that is HARD_OFFLINE, so that its reader addresses move.
Result<> withdraw_from_readers(const ocf::Call& call);

/// Withdraws the score, so that the cluster takes the writer's role from this host at once.
Result<> withdraw_score(const ocf::Call& call);

/// Publishes the writer's score at once, unless this host has given up the role meanwhile. A new
/// score aborts the cluster's transition.
Result<> claim_writers_score(const ocf::Call& call);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reports work that takes longer than an action of the cluster should: applying the relay log
// before a promotion (put_off.h), a slow start, a slow shutdown.
#pragma once

#include "lib/model/host/host_progress.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// Computes the progress from the server's facts, and has it reported to the cluster, though not on
/// every call. Empty if the host has finished and may be promoted.
std::optional<model::HostProgress>
follow_progress(const std::string& resource, const model::ServerFacts& facts, AgentState& state);

/// Reports at once that the host is busy with this work, unless it has reported that already.
void tell_work(const ocf::Call& call, const Settings& settings, model::HostProgress::Work work);

/// Takes back the report of this work, if there is one. The next publish() tells the cluster.
void end_work(const std::string& resource, model::HostProgress::Work work);

/// Returns the work that this host reports.
std::optional<model::HostProgress> told_work(const std::string& resource);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The server of this host has ended, or hangs: the cluster learns of it before its next monitor.
#pragma once

#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// What a report may cost the cluster.
enum class Urgency {
    now,      ///< a transition that is under way may be broken off
    when_idle ///< not told while the cluster is busy: afterwards it looks at this server by itself
};

/// What the cluster shall do first about a writer.
enum class FirstStep {
    move_role,
    stop ///< something outside the cluster may start the server again, open for writes
};

/// Tells the cluster that the server has failed. The writer gives its role up instead, by its
/// score: a failure would have this server stopped, with two rounds of notifications, before
/// another master is promoted. The monitor at the end of that move finds this server gone. Where
/// the cluster does not take the role away, the failure is told after all.
Result<>
tell_failure(const ocf::Call& call, const Settings& settings, Urgency urgency, FirstStep first);

} // namespace mmm::mysql

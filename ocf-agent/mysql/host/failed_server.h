// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reports to the cluster, ahead of the next monitor, that this host's server has ended or hangs.
#pragma once

#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// How much a report may disturb the cluster.
enum class Urgency {
    now,      ///< a running transition may be aborted
    when_idle ///< not reported while the cluster is busy: it checks this server afterwards
};

/// What the cluster should do first about a failed writer.
enum class FirstStep {
    move_role,
    stop ///< something outside the cluster may restart the server, writable
};

/// Reports to the cluster that the server has failed. A writer withdraws its score instead: after a
/// failure the cluster would stop this server, with two rounds of notifications, before it promotes
/// another master. The monitor at the end of that move finds this server gone. If the cluster does
/// not demote the writer, the failure is reported after all.
Result<>
tell_failure(const ocf::Call& call, const Settings& settings, Urgency urgency, FirstStep first);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes Pacemaker try a server that cannot start less and less often. Pacemaker starts it again
// when failure-timeout has passed since the resource's last failure on the node, of whatever
// operation. So the agent records one more failure, whose time is the end of the pause. `pcs
// resource cleanup` removes it with the others.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

enum class StartResult { succeeded, failed };

/// Call this at the end of each start. The pause ends early when the host seems to be repaired, and
/// is short while clients cannot write.
void pace_starts(const ocf::Call& call, const Settings& settings, StartResult result);

} // namespace mmm::mysql

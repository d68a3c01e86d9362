// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The periodic checks of mmm_mond. They measure what an application gets, and what a failover would
// need. Only commits that stand still (commit_progress.h) end a session or a server.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

/// Each of the two is for a child that lives as long as the daemon. A slow check may wait for
/// seconds, which the quick ones cannot.
[[noreturn]] void run_quick_checks(const ocf::Call& call, mysql::Settings settings);
[[noreturn]] void run_slow_checks(const ocf::Call& call, mysql::Settings settings);

} // namespace mmm::mond

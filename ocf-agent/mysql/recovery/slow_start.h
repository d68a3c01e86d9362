// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Handles a server that is still starting when the cluster needs a writer, or at the action's
// time-out: crash recovery, a large buffer pool. After a failed start the server would be killed
// and would begin again. So the start succeeds, and a background process continues it.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/recovery/launch.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <string>

namespace mmm::mysql {

/// Waits in the background until the agent can log in, then calls `settle` there. Kills the server
/// if it makes no progress or if `settle` fails. The monitor then reports that it is gone.
Result<> go_on_starting(
    const ocf::Call& call,
    const Settings& settings,
    const Launch& launch,
    std::function<Result<>(const ocf::Call& call, db::Server& server)> settle);

/// For a stop. That process could otherwise launch the server once more.
Result<> end_background_start(const std::string& resource, Deadline deadline);

} // namespace mmm::mysql

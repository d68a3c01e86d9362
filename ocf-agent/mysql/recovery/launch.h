// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Starts the server, as many times as its crash recovery needs.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/server/server_log.h"
#include "ocf-agent/runtime/agent.h"

#include <chrono>
#include <memory>
#include <optional>
#include <vector>

namespace mmm::mysql {

/// The result of waiting for a server to start.
struct Arrival {
    pid_t pid;
    std::chrono::milliseconds idle; ///< how long the process has been almost idle
    Result<std::unique_ptr<db::Server>> server;
    std::vector<LogEnd> logs = {}; ///< where its logs ended before the launch
};

/// Launches the server unless it is `running`, and waits for it until the action's deadline.
/// Errors: the server could not be launched.
Result<Arrival>
bring_up_server(const ocf::Call& call, const Settings& settings, std::optional<pid_t> running);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Brings the server up, as often as its crash recovery needs.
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

/// A server that was waited for.
struct Arrival {
    pid_t pid;
    std::chrono::milliseconds idle; ///< how long it has done next to nothing
    Result<std::unique_ptr<db::Server>> server;
    std::vector<LogEnd> logs = {}; ///< before it was launched
};

/// Launches the server unless it is `running`, and waits for it until the action's deadline.
/// Errors: the server could not be launched.
Result<Arrival>
bring_up_server(const ocf::Call& call, const Settings& settings, std::optional<pid_t> running);

} // namespace mmm::mysql

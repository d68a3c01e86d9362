// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Handles a server that needs longer to start than the action's time-out: crash recovery, a large
// buffer pool. After a failed start the server would be killed and would begin again. So the start
// succeeds, a background process continues it, and the monitor reports that the server is still
// starting.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/server/server_log.h"
#include "ocf-agent/runtime/agent.h"

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::mysql {

/// Checks whether a process makes progress: it computes, reads or writes.
class WorkWatch {
public:
    explicit WorkWatch(pid_t process);

    /// Returns how long the process has been almost idle. Call this at least every few seconds.
    std::chrono::milliseconds idle();

private:
    pid_t process_;
    std::uint64_t done_;
    std::chrono::steady_clock::time_point looked_at_;
    std::chrono::steady_clock::time_point busy_at_;
};

/// Pure. Returns the work that a process has done since it began, from /proc/PID/stat and
/// /proc/PID/io: 100 for each hundredth of a second of CPU time, 1 for each KiB read or written.
std::uint64_t work_done(std::string_view stat, std::string_view io);

/// Returns the error for a server that has exited during its start. The server's own reason comes
/// first, since Pacemaker keeps only the beginning of an exit reason.
Error ended_start(const ServerWords& words);

/// Waits in the background until the agent can log in, then calls `settle` there. Kills the server
/// if it makes no progress or if `settle` fails. The monitor then reports that it is gone.
Result<> go_on_starting(
    const ocf::Call& call,
    const Settings& settings,
    pid_t server,
    const std::vector<LogEnd>& logs,
    bool is_launched_here,
    std::function<Result<>(const ocf::Call& call, db::Server& server)> settle);

/// True while the background process of go_on_starting() runs.
bool is_still_starting(const std::string& resource);

/// For a stop. That process could otherwise launch the server once more.
Result<> end_background_start(const std::string& resource, Deadline deadline);

} // namespace mmm::mysql

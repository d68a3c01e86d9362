// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A server that needs longer to start than the cluster gives an action: crash recovery, a large
// buffer pool. To fail would have it killed, and it would begin anew. So the start succeeds, a
// process in the background goes on with it, and the monitor says that the server is still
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

/// Whether a process gets on with its work: it computes, reads or writes.
class WorkWatch {
public:
    explicit WorkWatch(pid_t process);

    /// How long it has done next to nothing. To be called at least every few seconds.
    std::chrono::milliseconds idle();

private:
    pid_t process_;
    std::uint64_t done_;
    std::chrono::steady_clock::time_point looked_at_;
    std::chrono::steady_clock::time_point busy_at_;
};

/// Pure: what a process has done since it began, from /proc/PID/stat and /proc/PID/io: 100 for each
/// hundredth of a second of processor time, 1 for each KiB read or written.
std::uint64_t work_done(std::string_view stat, std::string_view io);

/// Of a server that has ended while it was starting. Its own reason comes first, since Pacemaker
/// keeps only the beginning of an exit reason.
Error ended_start(const ServerWords& words);

/// Waits in the background until the server lets the agent in, then calls `settle` there. A server
/// that stands still, or that `settle` fails for, is killed: the monitor then reports that it is
/// gone.
Result<> go_on_starting(
    const ocf::Call& call,
    const Settings& settings,
    pid_t server,
    const std::vector<LogEnd>& logs,
    std::function<Result<>(const ocf::Call& call, db::Server& server)> settle);

/// True while go_on_starting() is at work.
bool is_still_starting(const std::string& resource);

} // namespace mmm::mysql

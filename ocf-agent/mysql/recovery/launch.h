// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Starts the server, as many times as its crash recovery needs. The start action begins that, and a
// process in the background can go on with it (slow_start.h).
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/server/server_log.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/work_watch.h"
#include "ocf-agent/runtime/agent.h"

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

class Launch {
public:
    /// Launches the server unless it is `running`. Errors: the server could not be launched.
    static Result<Launch>
    begin(const ocf::Call& call, const Settings& settings, std::optional<pid_t> running);

    /// Waits until the agent can log in. Errors: timeout at the deadline of `call`, or as soon as
    /// `has_no_time` says so, and the next call goes on; any other error ends the start.
    Result<std::unique_ptr<db::Server>> await(
        const ocf::Call& call, const Settings& settings, const std::function<bool()>& has_no_time);

    [[nodiscard]] pid_t pid() const { return pid_; }

    /// How long the process has been almost idle.
    std::chrono::milliseconds idle() { return work_.idle(); }

private:
    Launch(pid_t pid, Recovery recovery, std::vector<LogEnd> logs, bool is_own);

    Result<> launch_again(const Settings& settings, Recovery recovery);
    Result<> answer_end(const ocf::Call& call, const Settings& settings);
    void tell_of_kept_transactions();

    pid_t pid_;
    Recovery recovery_;
    std::vector<LogEnd> logs_; ///< where the server's logs ended before the launch
    WorkWatch work_;
    std::int64_t launched_at_ms_;
    bool may_complete_log_;
    /// How often the server has ended while it was to roll back, and how often by itself.
    int ends_ = 0;
    int own_ends_ = 0;
    std::string first_end_;
};

/// Returns the error for a server that has exited during its start. The server's own reason comes
/// first, since Pacemaker keeps only the beginning of an exit reason.
Error ended_start(const ServerWords& words);

} // namespace mmm::mysql

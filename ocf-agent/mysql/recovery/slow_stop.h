// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The shutdown of a server, which may have gigabytes of changed pages to write. The stop waits for
// its end, until the cluster needs a writer or the action's time is over. Then the stop succeeds,
// and the shutdown goes on in the background for as long as it makes progress. That process also
// notes the server's end.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/server/work_watch.h"
#include "ocf-agent/mysql/server/writer_need.h"
#include "ocf-agent/runtime/agent.h"

#include <sys/types.h>

#include <functional>

namespace mmm::mysql {

/// Asks a read-only server to end. A server that could still talk to another host, or stands still,
/// is killed at `kill_at`. `when_slow` is called once if the shutdown takes more than a moment.
/// Errors: those of kill_server().
Result<> shut_down(
    const ocf::Call& call,
    const Settings& settings,
    pid_t pid,
    Deadline kill_at,
    const std::function<void()>& when_slow);

/// For jobs::shutdown. Waits for a shutdown that has begun, and kills
/// a server that makes no progress.
void finish_shutdown(ocf::Call call, const Settings& settings, pid_t pid, WorkWatch work);

/// For a start. Errors: timeout if the last shutdown still goes on when the action must end.
Result<> outlast_shutdown(const ocf::Call& call, WriterNeed& need);

} // namespace mmm::mysql

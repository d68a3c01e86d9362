// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells a busy server from a dead one by what the kernel knows of its process. The load of a busy
// writer would only follow it to a server with cold caches.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/server/server_activity.h"
#include "lib/node/settings.h"

#include <sys/types.h>

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <thread>

namespace mmm::mysql {

class WorkMeter {
public:
    /// Begins to measure.
    explicit WorkMeter(pid_t server);

    /// True if the process has computed since then, or waits for a processor or a disk now. A disk
    /// that does not work is found by its own check.
    [[nodiscard]] bool has_worked() const;

private:
    pid_t server_;
    std::int64_t began_ms_;
    std::chrono::nanoseconds used_;
};

/// Finds threads that never sleep. One that serves a client sleeps after each statement.
class ThreadMeter {
public:
    /// Begins to measure.
    explicit ThreadMeter(pid_t server);

    /// How many threads have computed since `earlier`, and paused only to wait for a processor.
    [[nodiscard]] unsigned computing_since(const ThreadMeter& earlier) const;

private:
    /// By each running thread's id and the number of its sleeps, the processor time that it has
    /// had.
    std::map<std::string, std::string> running_;
};

/// For a server with a session in its commit. True if that commit computes; takes 0.3 s to say no.
bool has_computing_commit(
    const Settings& settings, const std::function<Result<model::StalledWrites>()>& read_sessions);

/// For a monitor that has got no answer. True if the server works or a session may hold it up, and
/// it has not been silent for Settings::busy_timeout().
bool is_only_busy(const Settings& settings);

/// Each statement has a time-out, but a busy server can take longer for all of a monitor's
/// statements than Pacemaker waits. Calls the handler in a thread at the deadline, if the server
/// has worked meanwhile.
class BusyWatch {
public:
    BusyWatch(pid_t server, Deadline deadline, std::function<void()> handler);

    void cancel() { thread_ = {}; }

private:
    std::jthread thread_;
};

} // namespace mmm::mysql

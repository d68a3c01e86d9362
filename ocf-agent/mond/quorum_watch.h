// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Polls corosync for quorum. A child process does it, because corosync's library blocks for as long
// as corosync is frozen.
#pragma once

#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mond/shared_memory.h"

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace mmm::mond {

class QuorumWatch {
public:
    /// Called when corosync has answered a query sent at `at_ms`, in milliseconds of uptime. Not
    /// called while quorum continues: use quorate_at() for that.
    using Answered = std::function<void(std::int64_t at_ms, bool quorate)>;

    QuorumWatch(EventLoop& loop, Answered answered);

    void start();
    void stop();

    /// Returns the time of the last query since start() to which corosync answered that quorum
    /// continues.
    [[nodiscard]] std::optional<std::int64_t> quorate_at() const;

private:
    /// 0: not yet.
    using Moment = std::atomic<std::int64_t>;

    void begin();
    void heard(const Message& message);
    void ended();

    Answered answered_;
    /// Written by the child and read here, so that no message wakes the daemon while all is well.
    SharedMemory<Moment> quorate_at_;
    ChildTask task_;
    Timer again_;
    std::string trouble_;
};

} // namespace mmm::mond

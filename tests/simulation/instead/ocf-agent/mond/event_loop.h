// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The main loop of mmm_mond in simulated time. No handler waits, so the loop needs no fiber.
#pragma once

#include "tests/simulation/scheduler.h"

#include <chrono>
#include <functional>
#include <memory>

namespace mmm::mond {

class EventLoop {
public:
    using Handler = std::function<void()>;

    explicit EventLoop(simulation::Host& host);

    /// Runs the handler as the daemon: with the files and the clock of its host.
    void call(const Handler& handler);

    /// No timer fires any more, and nobody hears of a child's end.
    void stop() { runs_ = false; }

    [[nodiscard]] bool runs() const { return runs_; }

    [[nodiscard]] simulation::Host& host() const { return *process_.host; }

private:
    simulation::Process process_;
    bool runs_ = true;
};

class Timer {
public:
    explicit Timer(EventLoop& loop)
        : loop_(loop)
    {
    }

    void set(std::chrono::milliseconds delay, EventLoop::Handler handler);
    void set_next(std::chrono::milliseconds interval, EventLoop::Handler handler);

    void cancel() { handler_.reset(); }

private:
    EventLoop& loop_;
    std::shared_ptr<EventLoop::Handler> handler_; ///< the scheduler has a weak pointer only
};

} // namespace mmm::mond

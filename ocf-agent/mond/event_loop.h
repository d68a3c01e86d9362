// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The main loop. It is libqb's, as in the rest of the cluster stack. Nothing that runs in it
// blocks.
#pragma once

#include "lib/base/fd.h"
#include "lib/base/result.h"

#include <chrono>
#include <functional>
#include <map>
#include <memory>

struct qb_loop;

namespace mmm::mond {

class EventLoop {
public:
    using Handler = std::function<void()>;

    EventLoop();
    EventLoop(const EventLoop&) = delete;
    EventLoop& operator=(const EventLoop&) = delete;
    EventLoop(EventLoop&&) = delete;
    EventLoop& operator=(EventLoop&&) = delete;
    ~EventLoop();

    /// Calls the handler whenever the file is readable or at its end.
    Result<> watch(int file, Handler handler);

    /// To be called before the file is closed.
    void unwatch(int file);

    /// Runs until stop() or until a handler throws. Returns false if a handler threw.
    bool run();
    void stop();

private:
    friend class SignalWatch;
    struct Watch;

    /// No exception may pass through the C library.
    void call(const Handler& handler);

    qb_loop* loop_;
    std::map<int, std::shared_ptr<Watch>> watches_;
    bool failed_ = false;
};

/// Calls a handler once after a delay; destroying the timer cancels the call. Uses timerfd(2):
/// libqb's own timers make its loop spin for up to a millisecond before each is due, which would be
/// most of an idle daemon's cost.
class Timer {
public:
    explicit Timer(EventLoop& loop);
    Timer(const Timer&) = delete;
    Timer& operator=(const Timer&) = delete;
    Timer(Timer&&) = delete;
    Timer& operator=(Timer&&) = delete;
    ~Timer();

    /// Starts the timer, replacing any earlier setting.
    void set(std::chrono::milliseconds delay, EventLoop::Handler handler);
    /// For periodic work; call it again from the handler. The timer is due at the next multiple of
    /// the interval on a clock that all timers share. So timers of 250, 500 and 1000 ms together
    /// wake the process four times a second, not seven. Waking up costs more than most of the work.
    void set_next(std::chrono::milliseconds interval, EventLoop::Handler handler);
    void cancel();

    [[nodiscard]] bool running() const { return running_; }

private:
    void start(int flags, std::chrono::nanoseconds due, EventLoop::Handler handler);
    void fire();

    EventLoop& loop_;
    EventLoop::Handler handler_;
    Fd clock_;
    bool running_ = false;
};

/// Calls a handler in the main loop when the process gets a signal.
class SignalWatch {
public:
    SignalWatch(EventLoop& loop, int signal, EventLoop::Handler handler);
    SignalWatch(const SignalWatch&) = delete;
    SignalWatch& operator=(const SignalWatch&) = delete;
    SignalWatch(SignalWatch&&) = delete;
    SignalWatch& operator=(SignalWatch&&) = delete;
    ~SignalWatch();

private:
    EventLoop& loop_;
    EventLoop::Handler handler_;
    void* handle_ = nullptr;
};

} // namespace mmm::mond

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Simulated time, and the programs that run in it. One thing happens at a time; what happens next
// is what comes first by the simulated clock, and how long things take is up to the seed: so it
// chooses the order.
#pragma once

#include "tests/simulation/chance.h"
#include "tests/simulation/stack_switch.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace simulation {

struct Host;

/// Microseconds since the history began.
using Time = std::int64_t;

constexpr Time millisecond = 1000;
constexpr Time second = 1000 * millisecond;
/// What the hosts' clocks show when a history begins, since the epoch.
constexpr Time calendar_at_start = 1900000100 * second;

/// Ends a program that was killed: thrown where it waits, so that it holds nothing any more, as
/// when the kernel frees what a process had. No code of the agent catches it.
struct Killed {};

struct Process;

/// A thread of a program, with a stack of its own.
struct Fiber {
    StackPlace place;
    StackPlace* back = nullptr; ///< who runs it now
    std::span<std::byte> stack;
    std::function<void()> work;
    Process* process = nullptr;
    std::uint64_t waits = 0; ///< number of the wait it is in: an older one's end wakes nobody
    bool begun = false;
    bool over = true;
};

struct Process {
    int number = 0; ///< no other one ever has it
    std::string name;
    Host* host = nullptr; ///< none for what is outside of all hosts
    std::vector<Fiber*> fibers;
    bool killed = false;
    bool asked_to_finish = false;
    std::function<void()> ended; ///< called when it has come to its own end
    Chance chance{0};            ///< how long it waits is its own luck
    /// Called with its wait of this number, unless that is 0.
    int doomed_wait = 0;
    std::function<void()> doom;
    std::string message; ///< what a child of mmm_mond has sent to the daemon
};

class Scheduler {
public:
    explicit Scheduler(std::uint64_t seed)
        : seed_(seed)
    {
    }

    Scheduler(const Scheduler&) = delete;
    Scheduler& operator=(const Scheduler&) = delete;
    Scheduler(Scheduler&&) = delete;
    Scheduler& operator=(Scheduler&&) = delete;
    ~Scheduler() = default;

    void change_luck(std::uint64_t seed);

    /// What programs that wait have on their stacks.
    [[nodiscard]] std::vector<std::span<std::byte>> used_stacks() const;

    [[nodiscard]] Time now() const { return now_; }

    void after(Time delay, std::function<void()> event);

    /// Runs what happens until then.
    void run_until(Time end);

    /// The program begins at once, with the next event.
    Process& start(
        std::string name, Host* host, std::function<void()> work, std::function<void()> ended = {});

    /// It does nothing any more when this returns, unless it is the one that runs now: that ends
    /// with its next wait.
    void kill(Process& process);
    void kill_all_on(const Host& host);
    /// Nothing when it has ended.
    [[nodiscard]] Process* find(int number) const;

    /// The program that runs now; none while an event does.
    [[nodiscard]] Process* current() const
    {
        return running_ == nullptr ? acting_ : running_->process;
    }

    /// For an event: it counts as that program while it does the work, which must not wait.
    void run_as(Process& process, const std::function<void()>& work);

    // For the program that runs now

    void wait(Time duration);

    /// Until somebody calls what `arranged` was given.
    void wait_for(const std::function<void(std::function<void()> wake)>& arranged);

    void side_by_side(const std::vector<std::function<void()>>& tasks);

private:
    /// A program goes on, or something else happens.
    struct Event {
        Time when;
        Fiber* fiber;
        std::uint64_t detail; ///< the fiber's wait; without one the place in happenings_
    };

    static void begin_fiber();
    Fiber& new_fiber(Process& process, std::function<void()> work);
    void begin_soon(Fiber& fiber);
    void add(Time delay, Fiber* fiber, std::uint64_t detail);
    void resume(Fiber& fiber);
    void wake(Fiber& fiber, std::uint64_t wait);
    void suspend();
    [[nodiscard]] bool is_next(Time when) const;
    void leave(Fiber& fiber);

    Time now_ = 0;
    Time end_ = 0; ///< of what run_until() runs
    int started_ = 0;
    std::uint64_t seed_;
    std::map<std::pair<const Host*, std::string>, std::uint64_t> starts_; ///< of each program
    /// The next one stands last. Of two at the same time the older one happens first.
    std::vector<Event> queue_;
    std::vector<std::function<void()>> happenings_;
    std::vector<std::size_t> free_happenings_;
    std::vector<std::unique_ptr<Process>> processes_;
    std::vector<std::unique_ptr<Fiber>> fibers_;
    std::vector<Fiber*> idle_fibers_;
    Fiber* running_ = nullptr;
    Process* acting_ = nullptr; ///< of run_as()
};

} // namespace simulation

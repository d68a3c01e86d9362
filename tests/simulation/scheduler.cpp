// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/scheduler.h"

#include "tests/simulation/host.h"
#include "tests/simulation/memory.h"

#include <algorithm>
#include <exception>
#include <utility>

namespace simulation {

namespace {

constexpr std::size_t stack_size = std::size_t{512} * 1024;

/// The fiber that is about to begin: makecontext() hands on nothing but numbers.
Fiber* beginning = nullptr;

/// Stacks are kept from one history to the next: what was touched once costs nothing more.
std::span<std::byte> stack_of_fiber(std::size_t number)
{
    static std::vector<std::unique_ptr<std::byte[]>> stacks;
    if (number == stacks.size()) {
        const UseMemory use(Memory::lasting);
        stacks.push_back(std::make_unique_for_overwrite<std::byte[]>(stack_size));
    }
    return {stacks[number].get(), stack_size};
}

} // namespace

void Scheduler::change_luck(std::uint64_t seed)
{
    seed_ = seed;
    for (const auto& process : processes_) {
        process->chance = Chance(process->chance.next() ^ seed);
    }
}

std::vector<std::span<std::byte>> Scheduler::used_stacks() const
{
    std::vector<std::span<std::byte>> used;
    for (const auto& fiber : fibers_) {
        if (fiber->begun && !fiber->over) {
            used.push_back(used_part(fiber->place, fiber->stack));
        }
    }
    return used;
}

void Scheduler::after(Time delay, std::function<void()> event)
{
    if (free_happenings_.empty()) {
        free_happenings_.push_back(happenings_.size());
        happenings_.emplace_back();
    }
    const auto place = free_happenings_.back();
    free_happenings_.pop_back();
    happenings_[place].swap(event);
    add(delay, nullptr, place);
}

void Scheduler::add(Time delay, Fiber* fiber, std::uint64_t detail)
{
    const Event event{now_ + delay, fiber, detail};
    // Most of them come soon, so that few stand behind their place.
    queue_.push_back(event);
    auto place = queue_.end() - 1;
    for (; place != queue_.begin() && (place - 1)->when <= event.when; --place) {
        *place = *(place - 1);
    }
    *place = event;
}

void Scheduler::run_until(Time end)
{
    end_ = end;
    while (!queue_.empty() && queue_.back().when <= end) {
        const auto event = queue_.back();
        queue_.pop_back();
        now_ = std::max(now_, event.when);
        if (event.fiber != nullptr) {
            wake(*event.fiber, event.detail);
            continue;
        }
        std::function<void()> happens;
        happens.swap(happenings_[event.detail]);
        free_happenings_.push_back(event.detail);
        happens();
    }
    now_ = std::max(now_, end);
}

void Scheduler::run_as(Process& process, const std::function<void()>& work)
{
    auto* before = std::exchange(acting_, &process);
    work();
    acting_ = before;
}

Process& Scheduler::start(
    std::string name, Host* host, std::function<void()> work, std::function<void()> ended)
{
    processes_.push_back(std::make_unique<Process>());
    auto& process = *processes_.back();
    process.number = ++started_;
    process.name = std::move(name);
    process.host = host;
    process.ended = std::move(ended);
    // What one program has of it does not depend on what happens to others: so a fault can be left
    // out of a history, and the rest stays much as it was.
    process.chance = Chance(
        seed_ ^ std::hash<std::string>()(process.name) ^ (++starts_[{host, process.name}] << 8U) ^
        (host == nullptr ? 0 : host->server_id));
    begin_soon(new_fiber(process, std::move(work)));
    return process;
}

Fiber& Scheduler::new_fiber(Process& process, std::function<void()> work)
{
    if (idle_fibers_.empty()) {
        fibers_.push_back(std::make_unique<Fiber>());
        fibers_.back()->stack = stack_of_fiber(fibers_.size() - 1);
        idle_fibers_.push_back(fibers_.back().get());
    }
    auto& fiber = *idle_fibers_.back();
    idle_fibers_.pop_back();
    fiber.work = std::move(work);
    fiber.process = &process;
    fiber.over = false;
    fiber.begun = false;
    process.fibers.push_back(&fiber);
    return fiber;
}

void Scheduler::begin_soon(Fiber& fiber)
{
    add(0, &fiber, ++fiber.waits);
}

void Scheduler::begin_fiber()
{
    auto& fiber = *beginning;
    try {
        fiber.work();
    } catch (const Killed&) { // NOLINT(bugprone-empty-catch): that is its end
    }
    fiber.work = nullptr;
    fiber.over = true;
    switch_stack(fiber.place, *fiber.back);
}

void Scheduler::resume(Fiber& fiber)
{
    StackPlace here;
    auto* before = std::exchange(running_, &fiber);
    auto* back_before = std::exchange(fiber.back, &here);
    if (!fiber.begun) {
        fiber.begun = true;
        prepare_stack(fiber.place, fiber.stack.data(), fiber.stack.size(), &Scheduler::begin_fiber);
        beginning = &fiber;
    }
    switch_stack(here, fiber.place);
    fiber.back = back_before;
    running_ = before;
    if (fiber.over) {
        leave(fiber);
    }
}

void Scheduler::wake(Fiber& fiber, std::uint64_t wait)
{
    if (!fiber.over && fiber.waits == wait) {
        resume(fiber);
    }
}

/// The last thread takes the program along.
void Scheduler::leave(Fiber& fiber)
{
    auto& process = *fiber.process;
    std::erase(process.fibers, &fiber);
    ++fiber.waits;
    idle_fibers_.push_back(&fiber);
    if (!process.fibers.empty()) {
        return;
    }
    const auto ended = process.killed ? std::function<void()>() : std::move(process.ended);
    std::erase_if(processes_, [&](const auto& one) { return one.get() == &process; });
    if (ended) {
        ended();
    }
}

void Scheduler::kill(Process& process)
{
    process.killed = true;
    // Threads first: they work on what is on the stack of the one that waits for them.
    for (auto fibers = process.fibers; !fibers.empty(); fibers.pop_back()) {
        auto* fiber = fibers.back();
        if (fiber == running_) {
            return; // it ends itself with its next wait
        }
        if (fiber->begun) {
            resume(*fiber);
        } else {
            fiber->work = nullptr;
            fiber->over = true;
            leave(*fiber);
        }
    }
}

Process* Scheduler::find(int number) const
{
    const auto found = std::ranges::find_if(
        processes_, [&](const auto& process) { return process->number == number; });
    return found == processes_.end() ? nullptr : found->get();
}

void Scheduler::kill_all_on(const Host& host)
{
    std::vector<Process*> theirs;
    for (const auto& process : processes_) {
        if (process->host == &host) {
            theirs.push_back(process.get());
        }
    }
    for (auto* process : theirs) {
        kill(*process);
    }
}

/// Nothing else happens until then: who waits can go on at once.
bool Scheduler::is_next(Time when) const
{
    return when <= end_ && (queue_.empty() || when < queue_.back().when);
}

/// A program that is being killed goes through its destructors, and nothing takes time there.
void Scheduler::suspend()
{
    auto& fiber = *running_;
    if (!fiber.process->killed) {
        if (fiber.process->doomed_wait != 0 && --fiber.process->doomed_wait == 0) {
            after(0, fiber.process->doom);
        }
        switch_stack(fiber.place, *fiber.back);
    }
    if (fiber.process->killed && std::uncaught_exceptions() == 0) {
        throw Killed{};
    }
}

void Scheduler::wait(Time duration)
{
    auto& fiber = *running_;
    const auto wait = ++fiber.waits;
    if (!fiber.process->killed) {
        if (is_next(now_ + duration) && fiber.process->doomed_wait == 0) {
            now_ += duration;
            return;
        }
        add(duration, &fiber, wait);
    }
    suspend();
}

void Scheduler::wait_for(const std::function<void(std::function<void()> wake)>& arranged)
{
    auto& fiber = *running_;
    const auto wait = ++fiber.waits;
    if (!fiber.process->killed) {
        arranged([this, &fiber, wait] { add(0, &fiber, wait); });
    }
    suspend();
}

void Scheduler::side_by_side(const std::vector<std::function<void()>>& tasks)
{
    if (running_->process->killed) {
        return;
    }
    wait_for([&](const std::function<void()>& wake_up) {
        auto left = std::make_shared<std::size_t>(tasks.size());
        for (const auto& task : tasks) {
            begin_soon(new_fiber(*running_->process, [task, left, wake_up] {
                task();
                if (--*left == 0) {
                    wake_up();
                }
            }));
        }
    });
}

} // namespace simulation

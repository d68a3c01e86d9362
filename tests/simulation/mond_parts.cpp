// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The parts of mmm_mond that reach the system, as instead/ocf-agent/mond declares them.
#include "lib/base/clock.h"
#include "lib/cluster/quorum.h"
#include "lib/node/client_hold.h"
#include "lib/node/socket_clients.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mond/manager_watch.h"
#include "ocf-agent/mond/quorum_watch.h"
#include "ocf-agent/mysql/steps/client_drain.h"
#include "tests/simulation/world.h"

#include <utility>

namespace mmm {

using simulation::world;

bool send_message(int /*socket*/, std::string_view text, int /*file*/)
{
    world().scheduler.current()->message = text;
    return true;
}

namespace mond {

using simulation::millisecond;

EventLoop::EventLoop(simulation::Host& host)
{
    process_.name = "mmm_mond";
    process_.host = &host;
}

void EventLoop::call(const Handler& handler)
{
    if (runs_) {
        world().scheduler.run_as(process_, handler);
    }
}

void Timer::set(std::chrono::milliseconds delay, EventLoop::Handler handler)
{
    handler_ = std::make_shared<EventLoop::Handler>(std::move(handler));
    world().scheduler.after(delay.count() * millisecond, [this, due = std::weak_ptr(handler_)] {
        if (const auto wanted = due.lock()) {
            loop_.call(*wanted);
        }
    });
}

void Timer::set_next(std::chrono::milliseconds interval, EventLoop::Handler handler)
{
    set(interval, std::move(handler));
}

Result<> ChildTask::begin(const std::string& name, const Work& work, Done done)
{
    done_ = std::move(done);
    const auto work_and_tell = [this, work] {
        work(-1);
        message_ = world().scheduler.current()->message;
    };
    process_ =
        world().scheduler.start(name, &loop_.host(), work_and_tell, [this] { ended(); }).number;
    return {};
}

void ChildTask::ended()
{
    process_ = 0;
    loop_.call([this] { std::exchange(done_, nullptr)({message_, {}}); });
}

void ChildTask::end()
{
    auto& scheduler = world().scheduler;
    if (auto* child = scheduler.find(std::exchange(process_, 0))) {
        scheduler.kill(*child);
    }
}

bool ChildTask::is_asked_to_finish(int /*socket*/)
{
    return world().scheduler.current()->asked_to_finish;
}

void ChildTask::finish(Deadline deadline)
{
    if (auto* child = world().scheduler.find(process_)) {
        child->asked_to_finish = true;
    }
    while (running() && !deadline.passed()) {
        world().scheduler.wait(5 * millisecond);
    }
    end();
}

QuorumWatch::QuorumWatch(EventLoop& loop, Answered answered)
    : loop_(loop)
    , answered_(std::move(answered))
{
}

std::optional<std::int64_t> QuorumWatch::quorate_at() const
{
    const auto& host = loop_.host();
    if (!host.runs_cluster) {
        return std::nullopt;
    }
    if (world().pacemaker.has_quorum(host)) {
        return uptime_ms();
    }
    answered_(uptime_ms(), false);
    return std::nullopt;
}

bool ManagerWatch::lives() const
{
    return loop_.host().executor_works(world().scheduler.now());
}

} // namespace mond

// What the commit guard asks of Corosync and of nftables.

namespace cluster {

Quorum::Quorum(Quorum&& other) noexcept = default;
Quorum::~Quorum() = default;

Result<Quorum> Quorum::connect()
{
    return Quorum(0);
}

Result<bool> Quorum::is_quorate() const
{
    return world().pacemaker.has_quorum(world().here());
}

} // namespace cluster

namespace mysql {

// The simulated clients are on other hosts.
Result<int> disconnect_socket_clients(pid_t /*server*/)
{
    return 0;
}

Result<> prepare_hold(unsigned /*port*/, Deadline /*deadline*/)
{
    return {};
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): as the real one is declared
Result<> hold_clients(net::Hold /*hold*/)
{
    auto& now = world();
    now.here().holds_clients_until =
        now.scheduler.now() + hold_lifetime.count() * simulation::second;
    return {};
}

Result<> release_clients(unsigned /*port*/)
{
    world().here().holds_clients_until = 0;
    return {};
}

// The simulated clients have no TCP, so there is nothing to reset, to wake or to drain.

void reset_held_senders(unsigned /*port*/, Deadline /*deadline*/)
{
}

void wake_held_clients(unsigned /*port*/)
{
}

std::optional<net::ClientGate> mute_sessions(
    const Settings& /*settings*/,
    db::Server& /*server*/,
    const std::vector<model::ClientSession>& /*sessions*/)
{
    return std::nullopt;
}

std::optional<DrainedWriter> drain_writer(
    const Settings& /*settings*/,
    db::Server& /*server*/,
    const std::function<void(std::chrono::milliseconds)>& /*delay_commits*/)
{
    return std::nullopt;
}

std::optional<net::ClientGate> drain_readers(const Settings& /*settings*/, db::Server& /*server*/)
{
    return std::nullopt;
}

void drain_before_stop(const Settings& /*settings*/, pid_t /*server*/)
{
}

} // namespace mysql

Result<> net::ClientGate::allow(const Passage& /*passage*/)
{
    return {};
}

void net::ClientGate::keep_until_moved()
{
}

} // namespace mmm

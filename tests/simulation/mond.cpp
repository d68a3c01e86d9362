// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/mond.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "ocf-agent/mond/commit_guard.h"
#include "ocf-agent/mond/lease_record.h"
#include "ocf-agent/mond/lease_rounds.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/writer/going_alone.h"
#include "tests/simulation/world.h"

#include <chrono>
#include <memory>
#include <utility>

namespace simulation {

namespace {

// As in daemon.cpp.
constexpr std::chrono::milliseconds farewell_budget{1000};
constexpr std::chrono::milliseconds executor_look_interval{500};

/// What read_daemon_call() makes of the variables of that action.
mmm::ocf::Call call_of_daemon(mmm::ocf::Call call)
{
    call.environment.action = "monitor";
    call.environment.interval = std::chrono::seconds(1);
    call.environment.lists = {};
    return call;
}

} // namespace

Mond::Mond(Host& host, const mmm::ocf::Call& call)
    : host_(host)
    , call_(call_of_daemon(call))
    , settings_(world().configuration.settings)
    , loop_(host)
    , report_(loop_, call_, settings_, [] { return true; })
    , judging_(loop_, call_, settings_)
    , lease_(
          loop_,
          call_,
          settings_,
          policy_,
          {[this] { return life_.server().has_value(); }, [this] { host_.database.crash(); }})
    , alone_(loop_, call_, settings_)
    , commit_guard_(loop_, call_, settings_)
    , renewal_(loop_)
    , record_(loop_)
    , server_look_(loop_)
    , executor_look_(loop_)
    , configuration_look_(loop_)
{
    server_look_.set({}, [this] { begin(); });
}

void Mond::begin()
{
    lease_.start();
    if (world().rules.fences_by_lease) {
        mmm::log::failure(renewal_.begin(
            "mmm-lease",
            [this](int) { mmm::mond::keep_host_lease(call_, settings_, lease_policy); },
            [](const mmm::Message&) {}));
        mmm::log::failure(record_.begin(
            "mmm-orders",
            [this](int) {
                for (;; mmm::pause_for(std::chrono::seconds(1))) {
                    mmm::mond::update_lease_record(call_, true, lease_policy().is_recorded);
                }
            },
            [](const mmm::Message&) {}));
    }
    if (settings_.continues_alone) {
        alone_.start("mmm-alone", mmm::mysql::watch_acknowledgements);
    }
    if (world().rules.clients_cancel && world().rules.is_lossless) {
        commit_guard_.start("mmm-commits", mmm::mond::guard_commits);
    }
    mmm::log::failure(mmm::mysql::note_lost_hosts(call_.environment.resource, lost_));
    look_for_server();
    if (!host_.runs_cluster) {
        executor_ended();
    }
    for (const auto& other : world().hosts) {
        if (other->mond && world().reaches(host_, *other)) {
            other->mond->neighbour_changed(host_, false);
        }
    }
}

void Mond::finish()
{
    loop_.stop();
    const auto deadline = mmm::Deadline::after(farewell_budget);
    report_.finish(deadline);
    judging_.finish(deadline);
}

void Mond::soon(mmm::mond::Timer& timer, mmm::mond::EventLoop::Handler handler)
{
    timer.set(std::chrono::milliseconds(World::delay(host_.luck, 5, 50)), std::move(handler));
}

void Mond::look_for_server()
{
    if (host_.database.pid() == 0) {
        server_look_.set(settings_.check_period, [this] { look_for_server(); });
        return;
    }
    life_.found(host_.database.pid());
    report_.drop();
    judging_.begin(std::nullopt);
}

void Mond::server_ended()
{
    if (!life_.server()) {
        return;
    }
    soon(server_look_, [this] {
        if (const auto failure = life_.ended()) {
            report_.begin(*failure);
        }
        server_look_.set(settings_.check_period, [this] { look_for_server(); });
    });
}

void Mond::executor_ended()
{
    executor_look_.set({}, [this] { end_without_lease(); });
}

void Mond::end_without_lease()
{
    if (lease_.is_needed()) {
        executor_look_.set(executor_look_interval, [this] { end_without_lease(); });
    } else {
        mmm::log::info("pacemaker-execd has ended, so mmm_mond exits too");
        loop_.stop();
    }
}

/// No simulated operator gives an order.
void Mond::configuration_changed()
{
    soon(configuration_look_, [this] {
        mmm::mysql::note_order(call_, mmm::mysql::configuration_stamp(), "");
    });
}

void Mond::neighbour_changed(const Host& other, bool is_lost)
{
    if (!is_lost && lost_.erase(other.name) == 0) {
        return;
    }
    loop_.call([&] {
        if (is_lost) {
            lost_[other.name] = mmm::uptime_ms();
        }
        mmm::log::failure(mmm::mysql::note_lost_hosts(call_.environment.resource, lost_));
    });
}

} // namespace simulation

namespace mmm::mysql {

// mond_process.h

std::string mond_lock_path(const std::string& resource)
{
    return cat("/run/mmm-ha/mysql-", resource, ".mond");
}

namespace {

void end_lease_of_start(const simulation::Host& host)
{
    auto& scheduler = simulation::world().scheduler;
    if (auto* process = scheduler.find(host.start_lease)) {
        scheduler.kill(*process);
    }
}

} // namespace

Result<> begin_lease(const ocf::Call& call)
{
    auto& world = simulation::world();
    auto& host = world.here();
    if (!world.rules.fences_by_lease || (host.mond && host.mond->runs()) ||
        world.scheduler.find(host.start_lease) != nullptr) {
        return {};
    }
    const auto renew = [call, &settings = world.configuration.settings] {
        mond::keep_host_lease(call, settings, simulation::lease_policy);
    };
    host.start_lease = world.scheduler.start(start_lease_name, &host, renew).number;
    const bool has_lease =
        wait_for(call.deadline.within(first_lease_budget), std::chrono::milliseconds(20), [&] {
            return read_host_lease(call.environment.resource).left(uptime_ms()).count() > 0;
        });
    return has_lease ? Result<>() : Error{Errc::timeout, "this host has got no lease"};
}

void start_mond(const ocf::Call& call, bool /*tell_missing*/)
{
    auto& host = simulation::world().here();
    end_lease_of_start(host);
    if (!host.mond || !host.mond->runs()) {
        host.mond = std::make_shared<simulation::Mond>(host, call);
    }
}

Result<> end_mond(const std::string& /*resource*/, Deadline /*deadline*/)
{
    auto& host = simulation::world().here();
    end_lease_of_start(host);
    if (host.mond) {
        host.mond->finish();
        host.mond.reset();
    }
    return {};
}

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/recovery/slow_start.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/base/wait.h"
#include "ocf-agent/mysql/host/progress.h"
#include "ocf-agent/mysql/jobs/job_runner.h"

#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds starter_budget{1000};
constexpr milliseconds begin_interval{2};
constexpr milliseconds length_of_a_wait{2000};

/// Until it lets the agent in, and gives `call` a new deadline for what follows. Errors: it has
/// ended, or stands still.
Result<std::unique_ptr<db::Server>>
wait_for_login(ocf::Call& call, const Settings& settings, Launch& launch)
{
    for (;;) {
        call.deadline = Deadline::after(call.environment.timeout);
        const auto until = Deadline::after(length_of_a_wait);
        auto server = launch.await(call, settings, [&] { return until.passed(); });
        if (server || server.error().code != Errc::timeout) {
            return server;
        }
        if (const auto idle = launch.idle(); idle > standstill_limit) {
            return Error{
                Errc::timeout,
                cat("the server (pid ",
                    launch.pid(),
                    ") has done nothing for ",
                    idle.count() / 1000,
                    " s: ",
                    server.error().message)};
        }
    }
}

} // namespace

Result<> go_on_starting(
    const ocf::Call& call,
    const Settings& settings,
    const Launch& launch,
    std::function<Result<>(const ocf::Call& call, db::Server& server)> settle)
{
    const auto& resource = call.environment.resource;
    auto now = call; // the action may have used up its time
    now.deadline = Deadline::after(starter_budget);
    // Before the action ends: the other hosts look for this when they hear of the start.
    tell_work(now, settings, model::HostProgress::Work::starting);
    auto begun = start_job(resource, jobs::start, [=](Deadline) {
        auto later = call;
        auto going_on = launch;
        auto connected = wait_for_login(later, settings, going_on);
        auto settled =
            connected ? settle(later, **connected) : Result<>(std::move(connected).error());
        if (!settled) {
            log::error(std::move(settled).error().during("could not start the server").message);
            static_cast<void>(kill_server(settings, going_on.pid(), later.deadline));
        }
        return Result<>(); // the next monitor reports the missing server
    });
    wait_for(Deadline::after(starter_budget), begin_interval, [&] {
        return !begun || is_job_running(resource, jobs::start);
    });
    return begun;
}

Result<> end_background_start(const std::string& resource, Deadline deadline)
{
    auto ended = end_job(resource, jobs::start, deadline);
    end_work(resource, model::HostProgress::Work::starting);
    return ended;
}

} // namespace mmm::mysql

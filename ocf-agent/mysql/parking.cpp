// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/parking.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/host_lease.h"
#include "lib/node/client_hold.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "ocf-agent/mysql/host/progress.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/recovery/slow_stop.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <unistd.h>

#include <chrono>
#include <string>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds between_looks_at_parking{100};
constexpr std::chrono::milliseconds between_looks_at_keeper{5};
constexpr std::chrono::seconds between_quorum_queries{1};
constexpr std::chrono::seconds keeper_budget{5};

/// This file exists while the server is parked.
std::string parking_mark(const std::string& resource)
{
    return model::lock_or_socket(resource, ".parked");
}

bool has_parking_mark(const std::string& resource)
{
    return !read_state_file(parking_mark(resource)).empty();
}

/// Only one process succeeds, so a start never takes a server that the keeper is shutting down.
bool remove_parking_mark(const std::string& resource)
{
    return ::unlink(parking_mark(resource).c_str()) == 0;
}

/// The other hosts count on a stopped host to confirm and to acknowledge no commit.
Result<> silence_server(const ocf::Call& call, const Settings& settings)
{
    const auto server = connect_local(settings, call.deadline.within(keeper_budget), {});
    RETURN_IF_ERROR(server);
    auto facts = (*server)->read_facts();
    RETURN_IF_ERROR(facts);
    if (!facts->read_only) {
        return Error{Errc::conflict, "it is writable"};
    }
    if (facts->link && facts->link->receiver != model::Receiver::stopped) {
        RETURN_IF_ERROR(stop_replica(**server, Threads::receiver));
    }
    return (*server)->set_offline(true);
}

/// Returns when a start has taken the server, the server has ended, or no start can be expected.
void await_start(const std::string& resource, pid_t pid)
{
    auto no_quorum_ms = uptime_ms();
    auto next_query = Deadline::after(between_quorum_queries);
    while (has_parking_mark(resource) &&
           !has_ended_by(pid, Deadline::after(between_looks_at_parking))) {
        if (!next_query.passed()) {
            continue;
        }
        const auto quorum = cluster::PacemakerTools().has_quorum(Deadline::after(tool_budget));
        next_query = Deadline::after(between_quorum_queries);
        if (quorum && !*quorum) {
            no_quorum_ms = uptime_ms();
        }
        const bool has_pacemaker = quorum || quorum.error().code == Errc::timeout;
        if (!model::stays_parked(
                has_pacemaker, std::chrono::milliseconds(uptime_ms() - no_quorum_ms))) {
            return;
        }
    }
}

void end_unless_started(ocf::Call call, const Settings& settings, pid_t pid)
{
    await_start(settings.resource, pid);
    if (remove_parking_mark(settings.resource)) {
        log::notice("shutting the parked server down, because the cluster has not started it");
        call.deadline = Deadline::after(call.environment.timeout);
        end_supervisor(pid);
        ask_server_to_end(pid);
        tell_work(call, settings, model::HostProgress::Work::stopping);
        finish_shutdown(call, settings, pid, WorkWatch(pid));
    }
}

void keep_parked(const ocf::Call& call, const Settings& settings, pid_t pid)
{
    const auto keep = [&](Deadline) {
        end_unless_started(call, settings, pid);
        return Result<>();
    };
    // The stop takes the running job for a sign that the port is closed.
    const auto closed = close_port(settings.port);
    const auto kept = closed ? run_job(settings.resource, jobs::shutdown, keep) : closed.error();
    if (!kept) {
        log::warning(cat("could not park the server: ", kept.error().message));
        remove_parking_mark(settings.resource);
    }
}

} // namespace

bool park_server(const ocf::Call& call, const Settings& settings, pid_t pid)
{
    const auto& resource = settings.resource;
    if (!read_host_lease(resource).awaits_parking || is_out_of_reach(settings, pid) ||
        is_known_to_hang(resource, settings, pid)) {
        return false;
    }
    auto begun = silence_server(call, settings);
    begun = begun ? write_state_file(parking_mark(resource), {{"pid", cat(pid)}}) : begun;
    const auto keep = [=] { keep_parked(call, settings, pid); };
    begun = begun ? run_in_background(std::string(jobs::shutdown.process), {}, keep) : begun;
    if (!begun) {
        log::warning(cat("could not park the server: ", begun.error().message));
        remove_parking_mark(resource);
        return false;
    }
    wait_for(call.deadline.within(keeper_budget), between_looks_at_keeper, [&] {
        return is_job_running(resource, jobs::shutdown) || !has_parking_mark(resource);
    });
    if (!is_job_running(resource, jobs::shutdown)) {
        remove_parking_mark(resource);
        return false;
    }
    log::notice(
        cat("the server (pid ",
            pid,
            ") is parked: it keeps running, but serves nobody until the host is back in the "
            "cluster"));
    return true;
}

Result<> unpark_server(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = settings.resource;
    if (!has_parking_mark(resource) || !is_job_running(resource, jobs::shutdown)) {
        return {};
    }
    if (auto leased = begin_lease(call); !leased) {
        // The stop that follows ends no daemon while the server is parked.
        log::failure(end_mond(resource, call.deadline));
        give_up_lease(resource, settings.port);
        return leased;
    }
    if (remove_parking_mark(resource)) {
        wait_for(call.deadline.within(2 * tool_budget), between_looks_at_keeper, [&] {
            return !is_job_running(resource, jobs::shutdown);
        });
    }
    return {};
}

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/recovery/slow_stop.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/host/progress.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/work_watch.h"

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds between_looks_at_shutdown{200};
/// MySQL waits eight seconds for its replicas before it closes their connections.
constexpr std::chrono::seconds time_to_disconnect{10};
constexpr std::chrono::seconds stopper_budget{1};
constexpr std::chrono::seconds quick_shutdown{3};

/// The operator learns of it by the host's reason.
Result<>
kill_in_shutdown(const ocf::Call& call, const Settings& settings, pid_t pid, std::string_view cause)
{
    log::warning(cat("the server (pid ", pid, ") did not end after SIGTERM: killing it; ", cause));
    update_agent_state(settings.resource, [&](AgentState& state) {
        state.wanted[model::attribute_name("why", settings.resource)] = model::Reason().code();
        state.wanted[model::attribute_name("reason", settings.resource)] = cat(
            "its server was killed during its shutdown: ",
            cause,
            "; the next start needs a crash recovery, so do not upgrade the server before that");
    });
    auto killed = kill_server(settings, pid, call.deadline);
    publish(call, settings);
    return killed;
}

Result<>
go_on_stopping(const ocf::Call& call, const Settings& settings, pid_t pid, const WorkWatch& work)
{
    log::notice(cat("the server (pid ", pid, ") goes on with its shutdown in the background"));
    // Before the action ends: tools must not take the server for gone.
    tell_work(call, settings, model::HostProgress::Work::stopping);
    RETURN_IF_ERROR(start_job(settings.resource, jobs::shutdown, [=](Deadline) {
        finish_shutdown(call, settings, pid, work);
        return Result<>();
    }));
    wait_for(Deadline::after(stopper_budget), std::chrono::milliseconds(2), [&] {
        return is_job_running(settings.resource, jobs::shutdown) || !is_alive(pid);
    });
    return {};
}

} // namespace

void finish_shutdown(ocf::Call call, const Settings& settings, pid_t pid, WorkWatch work)
{
    while (!has_ended_by(pid, Deadline::after(between_looks_at_shutdown))) {
        if (work.idle() > standstill_limit) {
            call.deadline = Deadline::after(call.environment.timeout);
            log::failure(kill_in_shutdown(
                call,
                settings,
                pid,
                cat("it had done nothing for ", standstill_limit.count(), " s")));
            break;
        }
    }
    log::notice(cat("the server (pid ", pid, ") has ended"));
    note_server_ended(settings.resource, settings);
    end_work(settings.resource, model::HostProgress::Work::stopping);
    call.deadline = Deadline::after(tool_budget);
    publish(call, settings);
}

Result<> shut_down(
    const ocf::Call& call,
    const Settings& settings,
    pid_t pid,
    Deadline kill_at,
    const std::function<void()>& when_slow)
{
    ask_server_to_end(pid);
    WorkWatch work(pid);
    WriterNeed need(call, settings);
    if (!has_ended_by(pid, kill_at.within(quick_shutdown))) {
        when_slow();
    }
    while (!has_ended_by(pid, kill_at.within(between_looks_at_shutdown))) {
        const bool is_working = work.idle() < idle_limit_of_action;
        const bool is_urgent = need.is_urgent();
        kill_at = is_urgent ? kill_at.within(time_to_disconnect) : kill_at;
        // Without a connection it neither serves a client nor acknowledges a commit.
        const bool may_go_on =
            (is_urgent || (kill_at.passed() && is_working)) && !has_network_connection(pid);
        if (may_go_on && go_on_stopping(call, settings, pid, work)) {
            return {};
        }
        if (may_go_on || kill_at.passed()) {
            end_work(settings.resource, model::HostProgress::Work::stopping);
            return kill_in_shutdown(
                call,
                settings,
                pid,
                is_urgent    ? "it held up a failover"
                : is_working ? "it still had connections at the time-out of stop"
                             : "it made no progress");
        }
    }
    return {};
}

Result<> outlast_shutdown(const ocf::Call& call, WriterNeed& need)
{
    const auto& resource = call.environment.resource;
    // The other half of the time is for the start.
    wait_for(call.deadline.minus(call.environment.timeout / 2), between_looks_at_shutdown, [&] {
        return !is_job_running(resource, jobs::shutdown) || need.is_urgent();
    });
    return is_job_running(resource, jobs::shutdown)
               ? Error{Errc::timeout, "it is still shutting down; the cluster tries again"}
               : Result<>();
}

} // namespace mmm::mysql

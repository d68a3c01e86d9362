// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// In maintenance mode Pacemaker 2.1.5 keeps cancelling a monitor with a degraded result, so
// `crm_resource --wait` never returns. Run `pcs resource cleanup mysql` before the maintenance.
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/node/client_hold.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/host/awaited_data.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/progress.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/monitor_look.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <optional>
#include <utility>

namespace mmm::mysql {

namespace {

using ocf::ExitCode;
using ocf::Outcome;

constexpr std::chrono::milliseconds retry_pause{50};
/// A start that has only given way to a failover is no fault, and Pacemaker lists "degraded" as
/// one.
constexpr std::int64_t usual_start_seconds = 60;

/// A change of the parameters does not fail, so that no server is stopped for it: this tells.
Outcome with_wrong_values(const ocf::Call& call, Outcome outcome)
{
    const auto& errors = call.parameters.errors();
    if (errors.empty() ||
        (outcome.code != ExitCode::success && outcome.code != ExitCode::promoted)) {
        return outcome;
    }
    return Outcome{
        outcome.code == ExitCode::promoted ? ExitCode::degraded_promoted : ExitCode::degraded,
        cat(errors.front().message, " (the default is in force)")};
}

/// A host that may have been fenced goes through a stop and a start, which tell the other hosts.
std::optional<Outcome> look_at_lease(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    auto lease = read_host_lease(resource);
    if (lease.is_neglected(uptime_ms()) && !call.environment.is_delegated) {
        log::warning(
            "mmm_mond has not renewed the fencing lease, so clients wait: starting it again");
        log::failure(end_mond(resource, call.deadline));
        // Only once: if Corosync is what hangs, the new daemon must get to close the writer.
        lease = read_host_lease(resource);
        lease.looked_ms = 0;
        log::failure(note_host_lease(resource, lease));
    }
    if (lease.ended.empty()) {
        return std::nullopt;
    }
    // The host keeps away from the others, so it has no quorum within one lease length, and
    // Pacemaker stops the resource anyway. It can hang for 80 s if a monitor fails while it is
    // being cancelled. Only a running mmm_mond ends this wait if no stop comes.
    const auto is_leaving = [&] {
        constexpr std::int64_t margin_ms = 1000;
        return uptime_ms() < lease.until_ms + lease.length_ms + margin_ms ||
               !cluster::PacemakerTools()
                    .has_quorum(call.deadline.within(tool_budget))
                    .value_or(true);
    };
    if (lease.awaits_parking && ProcessLock::holder(mond_lock_path(resource)) && is_leaving()) {
        return Outcome::of(
            call.environment.expects_promoted() ? ExitCode::promoted : ExitCode::success);
    }
    return Outcome::failure(
        call.environment.expects_promoted() ? ExitCode::failed_promoted : ExitCode::generic,
        cat("the host has to rejoin the cluster, because ", lease.ended));
}

/// No stop follows a probe that finds no server, so the probe removes rules that nobody renews.
void remove_stale_lease(const ocf::Call& call, const Settings& settings)
{
    const auto lease = read_host_lease(settings.resource);
    if (!lease.is_held()) {
        // The boot may have loaded a saved ruleset with our tables. Without nftables there are
        // none.
        static_cast<void>(
            remove_lease_rules(settings.port, false, call.deadline.within(tool_budget)));
    } else if (lease.left(uptime_ms()).count() == 0) {
        give_up_lease(settings.resource, settings.port);
    }
}

} // namespace

ocf::Outcome monitor(const ocf::Call& call)
{
    auto settings = settings_of(call.parameters);
    settings.is_routine = true;
    const bool probe = call.environment.is_probe(); // which changes nothing
    if (!probe) {
        note_action(call.environment.resource);
    }
    // First, since a recovery may need two launches, with no server between them.
    if (is_job_running(call.environment.resource, jobs::start)) {
        const auto work = told_work(call.environment.resource);
        const bool is_long = work && wall_clock() - work->since >= usual_start_seconds;
        return is_long && !probe ? Outcome{ExitCode::degraded, "the server is still starting"}
                                 : Outcome::success();
    }
    if (is_job_running(call.environment.resource, jobs::shutdown)) {
        return Outcome::of(ExitCode::not_running);
    }
    const auto pid = find_server(settings);
    if (!pid) {
        if (!probe) {
            note_silence(call, settings);
        } else {
            remove_stale_lease(call, settings);
        }
        return Outcome::of(ExitCode::not_running);
    }
    if (!probe) {
        if (auto failed = look_at_lease(call)) {
            return *std::move(failed);
        }
        start_mond(call, false);
    } else if (const auto filled = check_found_server_has_data(call); !filled) {
        // Pacemaker stops a server after this code, but not after one that blames the host.
        return Outcome::failure(ExitCode::generic, filled.error().message);
    } else if (has_had_host_lease(settings.resource)) {
        // Pacemaker was restarted in maintenance, where no monitor runs. No other host can be
        // fenced by its lease unless this host's daemon answers.
        start_mond(call, false);
    }
    // Other actions wait for this one. When the daemon has told the cluster, this knows enough.
    const HangWatch watch(call.environment.resource, *pid, [] {
        ocf::end_at_once(Outcome::failure(ExitCode::generic, "the server does not answer"));
    });
    BusyWatch busy(*pid, call.deadline.minus(call.environment.timeout / 10), [&call] {
        ocf::end_at_once(
            {call.environment.expects_promoted() ? ExitCode::degraded_promoted : ExitCode::degraded,
             "the server is busy: it answers too slowly for a whole check"});
    });
    if (probe) {
        busy.cancel(); // a probe has to find the role
    }
    const auto deadline = call.deadline.within(settings.login_timeout());
    // One attempt waits three seconds at most; a server that stalls for a moment is not replaced.
    auto server = ask_until(
        deadline,
        retry_pause,
        [&] { return connect_local(settings, deadline); },
        [](const auto& made) { return made || made.error().code != Errc::timeout; });
    auto outcome = server ? look_inside(call, settings, **server, busy)
                          : unreadable(call, settings, server.error());
    if (outcome.code == ExitCode::generic && !probe) {
        note_silence(call, settings); // hung
    }
    return probe ? outcome : with_wrong_values(call, std::move(outcome));
}

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/recovery/launch.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/data_doubts.h"
#include "ocf-agent/mysql/recovery/roll_back.h"
#include "ocf-agent/mysql/recovery/slow_start.h"
#include "ocf-agent/mysql/server/disk_room.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds poll_interval{10};
/// So often a server may end by itself when it shall take back what nobody acknowledged.
constexpr int most_ends = 2;

/// Connects as soon as the server listens: a crash recovery may take long. Ends at once when the
/// process is gone.
Result<std::unique_ptr<db::Server>> wait_until_ready(
    const Settings& settings,
    pid_t pid,
    const std::vector<LogEnd>& logs,
    Deadline deadline,
    WorkWatch& work)
{
    for (;;) {
        auto server = connect_local(settings, deadline, deadline.remaining());
        if (server ||
            (server.error().code != Errc::unreachable && server.error().code != Errc::timeout)) {
            return server;
        }
        if (!is_alive(pid)) {
            return ended_start(read_server_words(settings, logs));
        }
        if (deadline.passed()) {
            return Error{
                Errc::timeout,
                cat("the server is still starting (crash recovery?); ",
                    read_server_words(settings, logs).file,
                    " shows its progress")};
        }
        static_cast<void>(work.idle());
        pause_for(poll_interval);
    }
}

struct Launched {
    pid_t pid;
    Recovery recovery;
};

Result<Launched> launch(const ocf::Call& call, const Settings& settings)
{
    if (const auto killed = find_killed_server(settings)) {
        return Error{
            Errc::refused,
            cat("the killed server (pid ",
                *killed,
                ") is stuck in disk I/O in the kernel; check the disk of ",
                settings.datadir)};
    }
    // It would wait for room, and the cluster for it, whatever happens elsewhere meanwhile.
    if (!has_room(settings.datadir)) {
        return Error{
            Errc::refused,
            cat("no disk space is left in ",
                settings.datadir,
                "; free some, then the cluster starts the server again")};
    }
    note_unchecked_crash(call, settings);
    const auto recovery = prepare_recovery(call, settings);
    RETURN_IF_ERROR(recovery);
    const auto pid = launch_server(settings, *recovery);
    RETURN_IF_ERROR(pid);
    return Launched{*pid, *recovery};
}

Arrival await(const Settings& settings, pid_t pid, std::vector<LogEnd> logs, Deadline deadline)
{
    WorkWatch work(pid);
    auto server = wait_until_ready(settings, pid, logs, deadline, work);
    return {pid, work.idle(), std::move(server), std::move(logs)};
}

/// MariaDB does not start when it would have to take back what stands before something that is no
/// transaction, as a DDL statement or a write to a MyISAM table. With all that kept it does. What
/// nobody else has sets the host apart when it looks at the writer.
Arrival await_without_roll_back(const ocf::Call& call, const Settings& settings, Arrival failed)
{
    const auto crashed = untold_crashed_log(call.environment.resource);
    if (!crashed || !is_as_crashed(*crashed)) {
        return failed;
    }
    const auto why = failed.server.error().message;
    Arrival arrival = std::move(failed);
    // Something else may have been in its way, so a server that ended by itself is tried twice.
    int ended = was_killed(arrival.pid) ? 0 : 1;
    while (!call.deadline.passed()) {
        const auto recovery = ended < most_ends ? Recovery::roll_back : Recovery::commit;
        auto logs = ends_of_logs(settings);
        const auto pid = launch_server(settings, recovery);
        if (!pid) {
            return arrival;
        }
        arrival = await(settings, *pid, std::move(logs), call.deadline);
        if (recovery == Recovery::commit) {
            break;
        }
        const bool has_ended = !arrival.server && !is_alive(arrival.pid);
        if (!has_ended || !is_as_crashed(*crashed)) {
            return arrival;
        }
        ended += was_killed(arrival.pid) ? 0 : 1;
    }
    if (arrival.server) {
        log::warning(
            cat("crash recovery could not roll back the transactions that no other host had "
                "acknowledged (",
                why,
                "): they are kept, and compared with the writer's data; if the writer lacks them, "
                "this host is quarantined (see mmm_control why)"));
    }
    return arrival;
}

Arrival start_with_whole_log(const ocf::Call& call, const Settings& settings, Arrival begun)
{
    if (!stop_to_complete_log(call, settings, begun.pid, *begun.server)) {
        return begun;
    }
    auto logs = ends_of_logs(settings);
    const auto pid = launch_server(settings, Recovery::commit);
    return pid ? await(settings, *pid, std::move(logs), call.deadline)
               : Arrival{0, {}, pid.error()};
}

} // namespace

Result<Arrival>
bring_up_server(const ocf::Call& call, const Settings& settings, std::optional<pid_t> running)
{
    auto logs = ends_of_logs(settings);
    const auto launched =
        running ? Result<Launched>({*running, Recovery::commit}) : launch(call, settings);
    RETURN_IF_ERROR(launched);
    auto arrival = await(settings, launched->pid, std::move(logs), call.deadline);
    if (!arrival.server && launched->recovery == Recovery::roll_back && !is_alive(arrival.pid)) {
        return await_without_roll_back(call, settings, std::move(arrival));
    }
    // Also after a start that was killed.
    return arrival.server && !running ? start_with_whole_log(call, settings, std::move(arrival))
                                      : std::move(arrival);
}

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/recovery/launch.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/data_doubts.h"
#include "ocf-agent/mysql/memory/events.h"
#include "ocf-agent/mysql/recovery/roll_back.h"
#include "ocf-agent/mysql/server/disk_room.h"

#include <algorithm>
#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

/// Done at the next start, so that reading the logs delays no failover. A server that shuts down
/// cleanly removes its pid file.
void note_cause_of_crash(
    const ocf::Call& call, const Settings& settings, const std::vector<LogEnd>& logs)
{
    const auto pid = pid_from_file(settings);
    if (const auto cause = pid ? cause_of_crash(settings, logs, *pid) : ""; !cause.empty()) {
        note_event(settings.resource, {0, call.environment.node, cause});
    }
}

/// So often a server may end by itself when it shall take back what nobody acknowledged.
constexpr int most_own_ends = 2;
/// Something kills it each time, such as the kernel for want of memory.
constexpr int most_ends = 5;

/// A quick start is noticed at once, and a recovery of an hour is not asked all the time.
milliseconds pause_between_logins(milliseconds since_launch)
{
    constexpr int share = 200;
    return std::clamp(since_launch / share, milliseconds(10), milliseconds(500));
}

Result<> check_for_obstacles(const Settings& settings)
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
    return {};
}

} // namespace

Error ended_start(const ServerWords& words)
{
    return Error{
        Errc::internal,
        words.reason
            ? cat("it ended with \"", *words.reason, "\"; see ", words.file)
            : cat("it ended and logged no error (killed, or no disk space for its log?); see ",
                  words.file)};
}

Launch::Launch(pid_t pid, Recovery recovery, std::vector<LogEnd> logs, bool is_own)
    : pid_(pid)
    , recovery_(recovery)
    , logs_(std::move(logs))
    , work_(pid)
    , launched_at_ms_(uptime_ms())
    , may_complete_log_(is_own)
{
}

Result<Launch>
Launch::begin(const ocf::Call& call, const Settings& settings, std::optional<pid_t> running)
{
    auto logs = ends_of_logs(settings);
    if (running) {
        return Launch(*running, Recovery::commit, std::move(logs), false);
    }
    RETURN_IF_ERROR(check_for_obstacles(settings));
    note_cause_of_crash(call, settings, logs);
    const auto noted = note_unchecked_crash(call, settings);
    if (!noted && model::needs_proof(settings.durability)) {
        return Error(noted.error()).during("recording that the server has crashed");
    }
    log::failure(noted);
    const auto recovery = prepare_recovery(call, settings);
    RETURN_IF_ERROR(recovery);
    const auto pid = launch_server(settings, *recovery);
    RETURN_IF_ERROR(pid);
    return Launch(*pid, *recovery, std::move(logs), true);
}

Result<std::unique_ptr<db::Server>> Launch::await(
    const ocf::Call& call, const Settings& settings, const std::function<bool()>& has_no_time)
{
    for (;;) {
        auto server = connect_local(settings, call.deadline, patience_with_clients);
        if (!is_alive(pid_)) { // whoever answers is another one
            RETURN_IF_ERROR(answer_end(call, settings));
            continue;
        }
        if (server) {
            tell_of_kept_transactions();
            // Also after a start that was killed.
            if (!std::exchange(may_complete_log_, false) ||
                !stop_to_complete_log(call, settings, pid_, *server)) {
                return server;
            }
            RETURN_IF_ERROR(launch_again(settings, Recovery::commit));
            continue;
        }
        const auto code = server.error().code;
        if (code != Errc::unreachable && code != Errc::timeout && code != Errc::conflict) {
            return server;
        }
        static_cast<void>(work_.idle());
        if (call.deadline.passed() || has_no_time()) {
            return Error{
                Errc::timeout,
                cat("the server is still starting (crash recovery?); ",
                    read_server_words(settings, logs_).file,
                    " shows its progress")};
        }
        pause_for(pause_between_logins(milliseconds(uptime_ms() - launched_at_ms_)));
    }
}

Result<> Launch::launch_again(const Settings& settings, Recovery recovery)
{
    logs_ = ends_of_logs(settings);
    const auto pid = launch_server(settings, recovery);
    RETURN_IF_ERROR(pid);
    pid_ = *pid;
    recovery_ = recovery;
    work_ = WorkWatch(pid_);
    launched_at_ms_ = uptime_ms();
    return {};
}

/// MariaDB does not start when it would have to take back what stands before something that is no
/// transaction, as a DDL statement or a write to a MyISAM table. With all that kept it does. What
/// nobody else has sets the host apart when it looks at the writer.
Result<> Launch::answer_end(const ocf::Call& call, const Settings& settings)
{
    auto end = ended_start(read_server_words(settings, logs_));
    const auto crashed = untold_crashed_log(settings.resource);
    if (recovery_ != Recovery::roll_back || !crashed || !is_as_crashed(*crashed) ||
        call.deadline.passed() || ++ends_ == most_ends) {
        return end;
    }
    first_end_ = first_end_.empty() ? end.message : first_end_;
    // Something else may have been in its way, so a server that ended by itself is tried twice.
    own_ends_ += was_killed(pid_) ? 0 : 1;
    return launch_again(
        settings, own_ends_ < most_own_ends ? Recovery::roll_back : Recovery::commit);
}

void Launch::tell_of_kept_transactions()
{
    if (std::exchange(own_ends_, 0) == most_own_ends) {
        log::warning(
            cat("crash recovery could not roll back the transactions that no other host had "
                "acknowledged (",
                first_end_,
                "): they are kept, and compared with the writer's data; if the writer lacks them, "
                "this host is quarantined (see mmm_control why)"));
    }
}

} // namespace mmm::mysql

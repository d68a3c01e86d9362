// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/commit_progress.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/process_facts.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/db/sessions.h"
#include "lib/node/agent_state.h"
#include "lib/node/log_files.h"
#include "lib/node/look_file.h"
#include "ocf-agent/mond/cluster_policy.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <sys/syscall.h>

#include <algorithm>
#include <filesystem>
#include <vector>

namespace mmm::mond {

namespace {

constexpr std::int64_t monitor_is_late_after_ms = 3000;

std::vector<std::filesystem::path> entries_in(const std::filesystem::path& directory)
{
    std::vector<std::filesystem::path> paths;
    std::error_code failed;
    for (std::filesystem::directory_iterator each(directory, failed);
         !failed && each != std::filesystem::directory_iterator();
         each.increment(failed)) {
        paths.push_back(each->path());
    }
    return paths;
}

std::string last_write_to(const std::filesystem::path& file)
{
    const auto version = version_of(file);
    return version ? cat(version->inode, "@", version->written_ns, " ") : "";
}

std::string last_write_to_redo_log(const std::filesystem::path& directory)
{
    std::string writes;
    for (const auto& file : entries_in(directory / "#innodb_redo")) {
        writes += last_write_to(file);
    }
    for (int number = 0; version_of(directory / cat("ib_logfile", number)); ++number) {
        writes += last_write_to(directory / cat("ib_logfile", number));
    }
    return writes;
}

/// Syncing a huge transaction changes no file. A disk that does not work is found by its own check.
bool waits_for_more_than_a_read(pid_t server)
{
    return std::ranges::any_of(threads_of_process(server), [](const auto& thread) {
        if (state_of_thread(thread) != 'D') {
            return false;
        }
        const auto call = read_whole_file(thread / "syscall");
        const auto number = parse_number<long>(call.substr(0, call.find(' ')));
        return number != SYS_read && number != SYS_pread64;
    });
}

} // namespace

void CommitProgress::run(const ocf::Call& call, bool is_writer, SpareConnection& spare)
{
    // A verdict outlasts the role, because the demotion goes by it.
    const bool is_due =
        hung_server() != 0 || (is_writer && (hang_.is_suspicious() || !is_monitor_content()));
    const auto server = is_due ? mysql::find_server(settings_).value_or(0) : 0;
    if (std::exchange(server_, server) != server) {
        hang_ = {};
        asks_innodb_ = true;
        work_.reset();
        threads_.reset();
    }
    if (server == 0) {
        return;
    }
    const auto seen =
        spare.use(settings_, [&](db::Connection& connection) { return judge(call, connection); });
    if (!seen && is_monitor_content()) {
        hang_ = {};
    }
}

bool CommitProgress::is_monitor_content() const
{
    const auto last = mysql::last_look(settings_.resource);
    return last && uptime_ms() - last->at_ms < monitor_is_late_after_ms &&
           mysql::read_agent_state(settings_.resource).commits.stalled_since_ms == 0;
}

Result<model::CommitSigns> CommitProgress::look(db::Connection& connection)
{
    const auto sessions = db::list_processes(connection);
    RETURN_IF_ERROR(sessions);
    model::CommitSigns signs{
        .stalled = db::stalled_writes_in(*sessions, connection.id()),
        .uptime_ms = uptime_ms(),
        .now = wall_clock()};
    if (signs.stalled.longest.count() > 0 && !signs.stalled.wait_for_replica) {
        has_large_commit_ = has_large_commit_ && hang_.is_suspicious();
        if (asks_innodb_ && !has_large_commit_) {
            const auto is_large = db::has_large_commit(connection, *sessions);
            asks_innodb_ =
                is_large.has_value(); // it may be InnoDB's list of transactions that hangs
            RETURN_IF_ERROR(is_large);
            has_large_commit_ = *is_large;
        }
        const auto logs = db::read_log_locations(connection);
        RETURN_IF_ERROR(logs);
        const auto files = mysql::files_of(logs->binary_log);
        signs.stalled.has_large_commit = has_large_commit_;
        signs.binary_log = files.empty() ? "" : last_write_to(files.back());
        signs.redo_log = last_write_to_redo_log(logs->redo_directory);
        signs.waits_for_disk = waits_for_more_than_a_read(server_);
        signs.computes = !work_ || work_->has_worked();
        work_.emplace(server_);
        signs.commit_computes =
            !signs.stalled.wait_for_lock &&
            mysql::has_computing_commit(settings_, [&]() -> Result<model::StalledWrites> {
                const auto again = db::list_processes(connection);
                RETURN_IF_ERROR(again);
                return db::stalled_writes_with_threads(connection, *again);
            });
        const mysql::ThreadMeter threads(server_);
        signs.computing_threads = threads_ ? threads.computing_since(*threads_) : 0;
        threads_ = threads;
    }
    return signs;
}

Result<> CommitProgress::judge(const ocf::Call& call, db::Connection& connection)
{
    const auto signs = look(connection);
    RETURN_IF_ERROR(signs);
    const auto suspects = hang_.add(
        *signs,
        {.standstill = settings_.commit_timeout(), .unclear_work = settings_.busy_timeout()});
    if (suspects.empty()) {
        return {};
    }
    if (is_server_left_alone(call)) {
        hang_ = {}; // or the end of the maintenance would find a verdict that was never tried
        return {};
    }
    log::warning(
        cat("commits have stood still for ",
            settings_.commit_timeout().count(),
            " s: ending ",
            model::session_of(suspects.front()),
            suspects.size() > 1 ? cat(" and ", suspects.size() - 1, " more") : "",
            ", whose statement has run all that time and may hold them up"));
    std::vector<model::ClientSession> sessions;
    for (const auto& one : suspects) {
        sessions.emplace_back().id = one.session;
    }
    return db::end_sessions(connection, sessions);
}

} // namespace mmm::mond

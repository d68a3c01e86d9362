// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/recovery/slow_start.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/base/whole_file.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/recovery/roll_back.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <array>
#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// Of work_done() in a second: 2 % of a processor, or 200 KiB. A server that only waits does less.
constexpr std::uint64_t least_work = 200;
constexpr milliseconds work_interval{2000};

/// A server may wait for a disk for a while.
constexpr milliseconds standstill_limit{60000};
constexpr milliseconds late_login_budget{10000};
constexpr milliseconds starter_budget{1000};
constexpr milliseconds lock_budget{500};
constexpr std::chrono::milliseconds login_interval{500};
constexpr std::chrono::milliseconds begin_interval{2};

std::string lock_path(const std::string& resource)
{
    return model::lock_or_socket(resource, ".starting");
}

std::uint64_t work_of(pid_t process)
{
    const auto folder = cat("/proc/", process);
    return work_done(read_whole_file(cat(folder, "/stat")), read_whole_file(cat(folder, "/io")));
}

std::uint64_t number_behind(std::string_view text, std::string_view name)
{
    const auto begin = text.find(name);
    if (begin == std::string_view::npos) {
        return 0;
    }
    const auto number = text.substr(begin + name.size());
    return parse_number<std::uint64_t>(trim(number.substr(0, number.find('\n')))).value_or(0);
}

/// For the operator, who would otherwise see a server that does not run.
void tell(const ocf::Call& call, const Settings& settings)
{
    model::HostProgress progress;
    progress.work = model::HostProgress::Work::starting;
    progress.since = wall_clock();
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        state.progress = progress;
        state.wanted[model::attribute_name("progress", call.environment.resource)] =
            progress.to_text();
    });
    publish(call, settings);
}

/// Until it lets the agent in. Errors: it has ended, or stands still.
Result<std::unique_ptr<db::Server>>
wait_for_login(const Settings& settings, pid_t server, const std::vector<LogEnd>& logs)
{
    WorkWatch work(server);
    for (;;) {
        auto connected =
            connect_local(settings, Deadline::after(late_login_budget), late_login_budget);
        if (!is_alive(server)) { // whoever answers is another one
            return ended_start(read_server_words(settings, logs));
        }
        if (connected) {
            return connected;
        }
        if (const auto idle = work.idle(); idle > standstill_limit) {
            return Error{
                Errc::timeout,
                cat("the server (pid ",
                    server,
                    ") is starting and has done nothing for ",
                    idle.count() / 1000,
                    " s; see ",
                    read_server_words(settings, logs).file)};
        }
        pause_for(login_interval);
    }
}

} // namespace

std::uint64_t work_done(std::string_view stat, std::string_view io)
{
    constexpr std::size_t user_time = 11; // proc(5), counted behind the name, which may have blanks
    const auto name_end = std::min(stat.rfind(')'), stat.size());
    const auto fields = split(stat.substr(name_end == stat.size() ? name_end : name_end + 1));
    std::uint64_t done = 0;
    for (const auto index : {user_time, user_time + 1}) {
        if (index < fields.size()) {
            done += 100 * parse_number<std::uint64_t>(fields[index]).value_or(0);
        }
    }
    for (const std::string_view name : {"rchar:", "wchar:", "\nread_bytes:", "\nwrite_bytes:"}) {
        done += number_behind(io, name) / 1024;
    }
    return done;
}

WorkWatch::WorkWatch(pid_t process)
    : process_(process)
    , done_(work_of(process))
    , looked_at_(steady_clock::now())
    , busy_at_(looked_at_)
{
}

std::chrono::milliseconds WorkWatch::idle()
{
    const auto now = steady_clock::now();
    const auto passed = std::chrono::duration_cast<milliseconds>(now - looked_at_);
    if (passed >= work_interval) {
        const auto done = work_of(process_);
        if (done - std::min(done_, done) >=
            least_work * static_cast<std::uint64_t>(passed.count()) / 1000) {
            busy_at_ = now;
        }
        done_ = done;
        looked_at_ = now;
    }
    return std::chrono::duration_cast<milliseconds>(now - busy_at_);
}

Error ended_start(const ServerWords& words)
{
    return Error{
        Errc::internal,
        words.reason
            ? cat("it ended with \"", *words.reason, "\"; see ", words.file)
            : cat("it ended and logged no error (killed, or no disk space for its log?); see ",
                  words.file)};
}

Result<> go_on_starting(
    const ocf::Call& call,
    const Settings& settings,
    pid_t server,
    const std::vector<LogEnd>& logs,
    bool is_launched_here,
    std::function<Result<>(const ocf::Call& call, db::Server& server)> settle)
{
    const auto& resource = call.environment.resource;
    auto begun = run_in_background("mmm-starter", {}, [=] {
        const auto lock = ProcessLock::take(lock_path(resource), Deadline::after(lock_budget));
        if (!lock) {
            return; // an earlier start has begun this
        }
        auto later = call;
        later.deadline = Deadline::after(call.environment.timeout);
        tell(later, settings);
        auto pid = server;
        auto connected = wait_for_login(settings, pid, logs);
        later.deadline = Deadline::after(call.environment.timeout);
        if (connected && is_launched_here &&
            stop_to_complete_log(later, settings, pid, *connected)) {
            const auto log_ends = ends_of_logs(settings);
            const auto again = launch_server(settings, Recovery::commit);
            pid = again.value_or(pid);
            connected = again ? wait_for_login(settings, pid, log_ends) : again.error();
            later.deadline = Deadline::after(call.environment.timeout);
        }
        auto settled =
            connected ? settle(later, **connected) : Result<>(std::move(connected).error());
        if (!settled) {
            log::error(std::move(settled).error().during("could not start the server").message);
            static_cast<void>(kill_server(settings, pid, later.deadline));
        }
    });
    wait_for(Deadline::after(starter_budget), begin_interval, [&] {
        return !begun || is_still_starting(resource);
    });
    return begun;
}

bool is_still_starting(const std::string& resource)
{
    return ProcessLock::holder(lock_path(resource)).has_value();
}

Result<> end_background_start(const std::string& resource, Deadline deadline)
{
    return ProcessLock::end_holder(lock_path(resource), deadline);
}

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/server_work.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/process_facts.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/base/whole_file.h"
#include "lib/model/host/commit_wait.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/server/killed_process.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <algorithm>
#include <condition_variable>
#include <ctime>
#include <mutex>
#include <vector>

namespace mmm::mysql {

namespace {

/// The background threads of an idle or deadlocked server take about a hundredth of a processor.
constexpr int least_share_of_processor = 20;
constexpr std::chrono::milliseconds work_sample{200};

std::chrono::nanoseconds processor_time(pid_t process)
{
    clockid_t clock{};
    timespec used{};
    if (::clock_getcpuclockid(process, &clock) != 0 || ::clock_gettime(clock, &used) != 0) {
        return {};
    }
    return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

/// The processor time of each of these threads, as far as the kernel tells it.
std::map<std::string, std::chrono::nanoseconds>
processor_times(pid_t process, const std::vector<std::string>& threads)
{
    std::map<std::string, std::chrono::nanoseconds> used;
    for (const auto& thread : threads) {
        const auto times = read_whole_file(cat("/proc/", process, "/task/", thread, "/schedstat"));
        if (const auto time = parse_number<std::int64_t>(times.substr(0, times.find(' ')))) {
            used.emplace(thread, *time);
        }
    }
    return used;
}

/// Writing a core dump, or freeing a large buffer pool, is work too.
bool is_stopped_or_dying(pid_t process)
{
    const auto status = read_whole_file(cat("/proc/", process, "/status"));
    const auto has = [&](std::string_view line) { return status.contains(line); };
    return status.empty() || has("\nState:\tT") || has("\nState:\tt") || has("\nState:\tZ") ||
           has("\nCoreDumping:\t1") || shows_pending_kill(status);
}

/// In a frozen control group all threads seem to wait for a disk.
bool has_waiting_thread(pid_t process)
{
    bool waits_for_disk = false;
    bool sleeps = false;
    for (const auto& thread : threads_of_process(process)) {
        const char state = state_of_thread(thread);
        waits_for_disk |= state == 'D';
        sleeps |= state == 'S';
        if (state == 'R' || (waits_for_disk && sleeps)) {
            return true;
        }
    }
    return false;
}

/// The monitor's question may wait for a lock that a client holds. If commits do so too, mmm_mond
/// ends that session.
bool has_suspect_session(const Settings& settings)
{
    const auto server = connect_local(settings, Deadline::after(work_sample));
    const auto stalled = server ? (*server)->read_stalled_writes() : server.error();
    // Waiting clients soon take all connections, and then only mmm_mond can see the sessions.
    return stalled ? !model::suspects_of_stall(*stalled, settings.check_timeout).empty()
                   : stalled.error().code == Errc::conflict;
}

} // namespace

WorkMeter::WorkMeter(pid_t server)
    : server_(server)
    , began_ms_(uptime_ms())
    , used_(processor_time(server))
{
}

bool WorkMeter::has_worked() const
{
    if (is_stopped_or_dying(server_)) {
        return false;
    }
    const std::chrono::milliseconds passed(uptime_ms() - began_ms_);
    return (processor_time(server_) - used_) * least_share_of_processor > passed ||
           has_waiting_thread(server_);
}

ThreadMeter::ThreadMeter(pid_t server)
{
    for (const auto& thread : threads_of_process(server)) {
        const auto status = read_whole_file(thread / "status");
        if (status.contains("\nState:\tR")) {
            const auto times = read_whole_file(thread / "schedstat");
            running_.emplace(
                cat(thread.string(), " ", process_figure(status, "voluntary_ctxt_switches")),
                times.substr(0, times.find(' ')));
        }
    }
}

unsigned ThreadMeter::computing_since(const ThreadMeter& earlier) const
{
    return static_cast<unsigned>(std::ranges::count_if(running_, [&](const auto& thread) {
        const auto before = earlier.running_.find(thread.first);
        return before != earlier.running_.end() &&
               (thread.second.empty() || thread.second != before->second);
    }));
}

bool has_computing_commit(
    const Settings& settings, const std::function<Result<model::StalledWrites>()>& read_sessions)
{
    constexpr int most_samples = 3;
    constexpr std::chrono::milliseconds thread_sample{100};
    const auto process = find_server(settings);
    std::vector<std::string> committing;
    for (int samples = 0; process && samples < most_samples; ++samples) {
        const auto began = std::chrono::milliseconds(uptime_ms());
        const auto used_before = processor_times(*process, committing);
        const ThreadMeter before(*process);
        pause_for(thread_sample);
        // Between the two looks, so that it has every statement that can account for a thread.
        const auto stalled = read_sessions();
        if (!stalled || stalled->sessions == 0) {
            return false;
        }
        committing = stalled->threads;
        const auto passed = std::chrono::milliseconds(uptime_ms()) - began;
        // A commit that computes can still sleep hundreds of times a second.
        for (const auto& [thread, used] : processor_times(*process, committing)) {
            if (used_before.contains(thread) &&
                (used - used_before.at(thread)) * least_share_of_processor > passed) {
                return true;
            }
        }
        const auto threads = ThreadMeter(*process).computing_since(before);
        if (model::is_commit_computing(*stalled, threads, thread_sample)) {
            return true;
        }
    }
    return false;
}

bool is_only_busy(const Settings& settings)
{
    const auto server = find_server(settings);
    if (!server) {
        return false;
    }
    auto since_ms = uptime_ms();
    update_agent_state(settings.resource, [&](AgentState& state) {
        since_ms = state.busy_since_ms == 0 ? since_ms : state.busy_since_ms;
        state.busy_since_ms = since_ms;
    });
    const WorkMeter meter(*server);
    pause_for(work_sample);
    if (meter.has_worked() || (!is_stopped_or_dying(*server) && has_suspect_session(settings))) {
        return std::chrono::milliseconds(uptime_ms() - since_ms) < settings.busy_timeout();
    }
    // The work may have ended just now.
    const auto again = connect_local(settings, Deadline::after(work_sample));
    return again && (*again)->read_facts();
}

BusyWatch::BusyWatch(pid_t server, Deadline deadline, std::function<void()> handler)
    : thread_([meter = WorkMeter(server), deadline, handler = std::move(handler)](
                  const std::stop_token& stop) {
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any ended;
        if (!ended.wait_for(
                lock, stop, deadline.remaining(), [&] { return stop.stop_requested(); }) &&
            meter.has_worked()) {
            handler();
        }
    })
{
}

} // namespace mmm::mysql

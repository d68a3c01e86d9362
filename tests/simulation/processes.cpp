// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the agent does with programs of its host: the database's server, and itself in the
// background.
#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/in_parallel.h"
#include "lib/db/buffer_pool.h"
#include "lib/net/refused_attempts.h"
#include "lib/node/observe.h"
#include "lib/node/server_connections.h"
#include "ocf-agent/mysql/checks/data_jobs.h"
#include "ocf-agent/mysql/checks/monitor_checks.h"
#include "ocf-agent/mysql/following/peer_catch_up_job.h"
#include "ocf-agent/mysql/host/awaited_data.h"
#include "ocf-agent/mysql/host/data_doubts.h"
#include "ocf-agent/mysql/host/defects.h"
#include "ocf-agent/mysql/host/promise_watch.h"
#include "ocf-agent/mysql/host/started_tables.h"
#include "ocf-agent/mysql/host/unsafe_tables.h"
#include "ocf-agent/mysql/memory/events.h"
#include "ocf-agent/mysql/recovery/start_pauses.h"
#include "ocf-agent/mysql/server/disk_room.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_log.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/server_work.h"
#include "ocf-agent/mysql/server/site_environment.h"
#include "ocf-agent/mysql/steps/fault_point.h"
#include "ocf-agent/mysql/steps/worker_care.h"
#include "tests/simulation/world.h"

#include <poll.h>

namespace simulation {

void run_side_by_side(const std::vector<std::function<void()>>& tasks)
{
    if (tasks.size() == 1) {
        tasks.front()();
    } else if (!tasks.empty()) {
        world().scheduler.side_by_side(tasks);
    }
}

} // namespace simulation

namespace mmm {

using simulation::world;

Result<> run_in_background(
    const std::string& name, std::vector<int> /*kept_files*/, const std::function<void()>& work)
{
    auto& scheduler = world().scheduler;
    auto& process = scheduler.start(name, &world().here(), work);
    world().started(process, [&scheduler, number = process.number] {
        if (auto* doomed = scheduler.find(number)) {
            world().story.tell(doomed->host->name, cat(doomed->name, " is killed"));
            scheduler.kill(*doomed);
        }
    });
    return {};
}

namespace mysql {

namespace {

constexpr int end_interval_ms = 10;

simulation::Database& local_database()
{
    return world().here().database;
}

} // namespace

// server_process.h

std::optional<pid_t> find_server(const Settings& /*settings*/)
{
    const auto pid = local_database().pid();
    return pid == 0 ? std::nullopt : std::optional<pid_t>(pid);
}

std::optional<pid_t> pid_from_file(const Settings& /*settings*/)
{
    return std::nullopt;
}

std::optional<pid_t> find_killed_server(const Settings& /*settings*/)
{
    return std::nullopt;
}

/// All simulated servers of a cluster have one version, so that none waits for another.
std::string installed_version(const Settings& /*settings*/)
{
    return {};
}

Result<pid_t> launch_server(const Settings& /*settings*/, Recovery recovery)
{
    local_database().launch(recovery == Recovery::roll_back);
    return local_database().pid();
}

bool is_alive(pid_t pid)
{
    return pid != 0 && local_database().pid() == pid;
}

/// No simulated server ends by itself.
bool was_killed(pid_t pid)
{
    return !is_alive(pid);
}

bool is_out_of_reach(const Settings& /*settings*/, pid_t pid)
{
    return !is_alive(pid) || !local_database().listens();
}

void end_supervisor(pid_t /*server*/)
{
}

void ask_server_to_end(pid_t pid)
{
    if (is_alive(pid)) {
        local_database().end();
    }
}

bool has_ended_by(pid_t pid, Deadline deadline)
{
    while (is_alive(pid) && !deadline.passed()) {
        ::poll(nullptr, 0, end_interval_ms);
    }
    return !is_alive(pid);
}

/// A simulated server has its connections until it ends.
bool has_network_connection(pid_t pid)
{
    return is_alive(pid);
}

// start_pauses.h: a simulated server can always be started.
void pace_starts(const ocf::Call& /*call*/, const Settings& /*settings*/, StartResult /*result*/)
{
}

Result<> end_server(const Settings& settings, pid_t pid, Deadline kill_at, Deadline deadline)
{
    ask_server_to_end(pid);
    static_cast<void>(has_ended_by(pid, kill_at));
    return kill_server(settings, pid, deadline);
}

Result<> kill_server(const Settings& /*settings*/, pid_t pid, Deadline /*deadline*/)
{
    if (is_alive(pid)) {
        local_database().crash();
        ::poll(nullptr, 0, end_interval_ms);
    }
    return {};
}

// server_log.h: no simulated server has a log.

std::string named_log_index(const Settings& /*settings*/)
{
    return {};
}

std::vector<LogEnd> ends_of_logs(const Settings& /*settings*/)
{
    return {};
}

ServerWords read_server_words(const Settings& /*settings*/, const std::vector<LogEnd>& /*ends*/)
{
    return {"its log", {}};
}

std::string
cause_of_crash(const Settings& /*settings*/, const std::vector<LogEnd>& /*logs*/, pid_t /*pid*/)
{
    return {};
}

// hung_server.h: no simulated server hangs.

Result<> note_hung_server(
    const std::string& /*resource*/, pid_t /*server*/, Hang /*hang*/, const std::string& /*why*/)
{
    return {};
}

void forget_hung_server(const std::string& /*resource*/)
{
}

bool is_noted_as_hung(const std::string& /*resource*/, pid_t /*server*/)
{
    return false;
}

bool is_known_to_hang(
    const std::string& /*resource*/, const Settings& /*settings*/, pid_t /*server*/)
{
    return false;
}

LastWord ask_for_last_word(const Settings& settings, Deadline deadline)
{
    const auto server = connect_local(settings, deadline, {});
    const auto facts =
        server ? (*server)->read_facts() : Result<model::ServerFacts>(server.error());
    if (!facts) {
        return LastWord::nothing;
    }
    return facts->read_only ? LastWord::closed : LastWord::open;
}

// A simulated server that is silent is frozen.
bool is_only_busy(const Settings& /*settings*/)
{
    return false;
}

bool has_computing_commit(
    const Settings& /*settings*/,
    const std::function<Result<model::StalledWrites>()>& /*read_sessions*/)
{
    return false;
}

BusyWatch::BusyWatch(pid_t /*server*/, Deadline /*deadline*/, std::function<void()> /*handler*/)
{
}

HangWatch::HangWatch(
    const std::string& /*resource*/, pid_t /*server*/, std::function<void()> /*handler*/)
{
}

// site_environment.h: the simulated servers have none.
void keep_site_environment(const Settings& /*settings*/, pid_t /*server*/)
{
}

// events.h: no decision rests on them.
void note_event(const std::string& /*resource*/, model::EventEntry /*event*/)
{
}

// monitor_checks.h: all simulated servers are set up as they should be.

void run_monitor_checks(
    const ocf::Call& /*call*/,
    const Settings& /*settings*/,
    db::Server& /*server*/,
    const model::HostFacts& /*self*/)
{
}

// defects.h: the simulated clusters have rebuild=manual.
void report_defect(
    const ocf::Call& /*call*/,
    const Settings& /*settings*/,
    const std::optional<model::Defect>& /*defect*/)
{
}

void look_for_defect_of_data(const ocf::Call& /*call*/, const Settings& /*settings*/)
{
}

void note_place_of_data(const Settings& /*settings*/)
{
}

// No simulated host joins without data.
Result<> check_has_data(const ocf::Call& /*call*/, const Settings& /*settings*/)
{
    return {};
}

Result<> check_found_server_has_data(const ocf::Call& /*call*/)
{
    return {};
}

// The simulated servers have InnoDB tables only, and nobody compares them.
Result<> note_unchecked_crash(const ocf::Call& /*call*/, const Settings& /*settings*/)
{
    return {};
}

Result<> check_started_tables(
    const ocf::Call& /*call*/, const Settings& /*settings*/, db::Server& /*server*/)
{
    return {};
}

// The simulated servers have no parallel workers.
void tend_workers(
    const std::string& /*resource*/, db::Server& /*server*/, model::ServerFacts& /*facts*/)
{
}

void retry_failed_worker(const std::string& /*resource*/, db::Server& /*server*/)
{
}

Result<bool> wait_for_workers(
    const std::string& /*resource*/,
    db::Server& server,
    const model::Transactions& goal,
    Deadline deadline)
{
    return server.wait_until_applied(goal, deadline);
}

void catch_up_for_comparison(
    const ocf::Call& /*call*/, const Settings& /*settings*/, const model::ServerFacts& /*facts*/)
{
}

void clear_data_doubts(
    const ocf::Call& /*call*/,
    const Settings& /*settings*/,
    db::Server& /*server*/,
    const model::ServerFacts& /*facts*/)
{
}

void reset_memory_tables(
    const Settings& /*settings*/, db::Server& /*server*/, Deadline /*deadline*/)
{
}

CachedDifference ask_for_difference(
    const ocf::Call& /*call*/, const CachedDifference& known, const std::string& /*configuration*/)
{
    return known;
}

// Simulated transactions change no rows of each other.
Result<> note_ring_write(const ocf::Call& /*call*/, const std::vector<std::string>& /*tables*/)
{
    return {};
}

// Nobody resets a simulated server's binary log.
Result<> note_reused_gtids(const ocf::Call& /*call*/, const std::vector<std::string>& hosts)
{
    return hosts.empty() ? Result<>() : Error{Errc::unsupported, "reused GTIDs are not simulated"};
}

Result<std::vector<std::string>>
read_reused_gtids(const ocf::Call& /*call*/, const std::vector<std::string>& /*hosts*/)
{
    return {};
}

Result<std::vector<std::string>> find_tables_without_transactions(const std::string& /*datadir*/)
{
    return {};
}

Result<std::optional<model::Advice>>
find_lease_fault(const Settings& /*settings*/, Deadline /*deadline*/)
{
    return {};
}

// disk_room.h, server_connections.h

bool has_room(const std::string& /*directory*/)
{
    return true;
}

void end_connections_left_behind(unsigned /*port*/)
{
}

Result<unsigned>
count_dead_connections(unsigned /*port*/, const std::vector<std::uint16_t>& /*client_ports*/)
{
    return 0U;
}

void end_all_connections(unsigned /*port*/)
{
    world().here().ended_connections_at = world().scheduler.now();
}

EndedAttempts::EndedAttempts(const std::string& /*address*/, unsigned /*port*/)
{
}

// fault_point.h: actions are killed wherever they wait, so also here; or before the step of a plan
// that a fault names, as in a real cluster.

void fault_point(const std::string& /*resource*/, const std::string& action, std::size_t step)
{
    auto& doomed = world().doomed;
    if (doomed.host == &world().here() && doomed.program == cat(action, ":", step)) {
        doomed = {};
        world().scheduler.after(
            0, [&host = world().here()] { world().pacemaker.kill_action(host); });
    }
    ::poll(nullptr, 0, 0);
}

} // namespace mysql

// Nobody warms a simulated server.
Result<bool> db::is_warming_ordered(Connection& /*connection*/)
{
    return false;
}

Result<>
net::with_refused_attempts(const TcpEndpoint& /*remote*/, const std::function<void()>& work)
{
    work();
    return {};
}

} // namespace mmm

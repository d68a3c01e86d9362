// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/daemon.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/process_handle.h"
#include "lib/base/text.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mond/address_watch.h"
#include "ocf-agent/mond/checks/check_table.h"
#include "ocf-agent/mond/commit_guard.h"
#include "ocf-agent/mond/daemon_call.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/monitor_helper.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/writer/going_alone.h"

#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <utility>

namespace mmm::mond {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds lock_budget{1500};
constexpr milliseconds lock_check_interval{10000};
constexpr milliseconds farewell_budget{1000};
constexpr milliseconds executor_look_interval{500};

bool same_disk(const std::string& one, const std::string& other)
{
    struct stat first{};

    struct stat second{};

    return ::stat(one.c_str(), &first) == 0 && ::stat(other.c_str(), &second) == 0 &&
           first.st_dev == second.st_dev;
}

/// Whoever started it, and with whatever open.
void settle_process()
{
    ::umask(0077);
    ::close_range(STDERR_FILENO + 1, ~0U, 0);
    sigset_t none;
    ::sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGHUP, SIG_IGN);
    if (::chdir("/") != 0) {
        std::abort();
    }
    // What an agent says on stderr the cluster records; here nobody reads it.
    if (std::getenv("HA_LOGFILE") == nullptr) {
        ::setenv("HA_LOGFACILITY", "daemon", 0);
    }
}

/// The program beside this one.
void become_broker()
{
    std::error_code failed;
    const auto self = std::filesystem::read_symlink("/proc/self/exe", failed);
    const auto program = (self.parent_path() / "mmm_broker").string();
    ::execl(program.c_str(), program.c_str(), nullptr);
}

} // namespace

Daemon::Daemon(ocf::Call call, ProcessLock lock)
    : call_(std::move(call))
    , settings_(mysql::settings_of(call_.parameters))
    , lock_(std::move(lock))
    , report_(
          loop_, call_, settings_, [this] { return !policy_.in_force() && !policy_.unmanaged(); })
    , server_ping_(
          loop_,
          settings_,
          {[this] { server_answered(); },
           [this](mysql::Hang hang, const std::string& reason) { server_was_silent(hang, reason); },
           [this] { return is_writer(); },
           [this](const std::string& directory) { log_found(directory); }})
    , server_(
          loop_,
          settings_,
          {[this](pid_t server) { server_found(server); }, [this] { server_ended(); }})
    , data_disk_(
          loop_, settings_.disk_timeout, [this](const std::string& why) { disk_failed(why); })
    , log_disk_(loop_, settings_.disk_timeout, [this](const std::string& why) { disk_failed(why); })
    , ping_(loop_, settings_, [this](bool) { judge(); })
    , judging_(loop_, call_, settings_)
    , policy_(
          loop_,
          call_,
          {[this] { report_.remind(); }, [this] { judge(); }, [this] { renewal_.share_policy(); }})
    , lease_(
          loop_,
          call_,
          settings_,
          policy_,
          {[this] { return life_.server().has_value(); }, [this] { server_.kill(); }})
    , renewal_(loop_, call_, settings_, policy_)
    , alone_(loop_, call_, settings_)
    , commit_guard_(loop_, call_, settings_)
    , health_(loop_, call_, settings_, life_, lease_)
    , clients_(loop_, call_, settings_)
    , broker_(loop_, "mmm_broker", [](int) { become_broker(); })
    , monitor_helper_(
          loop_, "mmm-monitor", [this](int) { mysql::help_monitors(call_.environment.resource); })
    , client_view_(loop_, "mmm-client-view", [this](int) { run_quick_checks(call_, settings_); })
    , client_tries_(loop_, "mmm-tries", [this](int) { run_slow_checks(call_, settings_); })
    , addresses_(loop_, "mmm-addresses", [this](int) { watch_addresses(call_.environment.node); })
    , lock_check_(loop_)
    , ping_word_(loop_)
    , executor_gone_(loop_)
{
}

int Daemon::run()
{
    const SignalWatch terminated(loop_, SIGTERM, [this] { loop_.stop(); });
    const SignalWatch interrupted(loop_, SIGINT, [this] { loop_.stop(); });
    watch_executor();
    check_lock();
    policy_.start();
    ping_.start();
    keep_ping_word();
    server_.look();
    health_.start();
    monitor_helper_.start();
    const bool in_order = loop_.run();
    const auto deadline = Deadline::after(farewell_budget);
    renewal_.finish(deadline);
    report_.finish(deadline);
    judging_.finish(deadline);
    return in_order ? EXIT_SUCCESS : EXIT_FAILURE;
}

void Daemon::server_found(pid_t server)
{
    log::info(cat("watching the server (pid ", server, ")"));
    mysql::forget_hung_server(call_.environment.resource);
    life_.found(server);
    health_.notice_server();
    is_supervised_ = mysql::has_supervisor(server);
    report_.drop();
    server_ping_.start(server);
    data_disk_.start(settings_.datadir);
    judge();
}

void Daemon::server_ended()
{
    server_ping_.stop();
    data_disk_.stop();
    log_disk_.stop();
    if (const auto failure = life_.ended()) {
        report(*failure);
    }
    health_.notice_server();
}

/// Told at each login.
void Daemon::log_found(const std::string& directory)
{
    if (!log_disk_.running() && !same_disk(directory, settings_.datadir)) {
        log_disk_.start(directory);
    }
}

void Daemon::disk_failed(const std::string& why)
{
    server_was_silent(mysql::Hang::stalled, why);
}

void Daemon::server_answered()
{
    if (data_disk_.in_trouble() || log_disk_.in_trouble()) {
        return; // it answers, and writes nothing
    }
    if (life_.server() == mysql::read_agent_state(settings_.resource).clients.hung_server &&
        !life_.is_unheard()) {
        server_was_silent(
            mysql::Hang::stalled,
            cat("the server has ended no commit and written no log for ",
                settings_.commit_timeout().count(),
                " s, although it waits for no lock, replica or session"));
        return;
    }
    if (life_.answered()) {
        log::warning("the server answers again");
        mysql::forget_hung_server(call_.environment.resource);
        report_.drop();
        judge();
    }
    health_.notice_server();
}

void Daemon::server_was_silent(mysql::Hang hang, const std::string& reason)
{
    if (const auto failure = life_.was_silent(hang, reason)) {
        report(*failure);
    }
    health_.notice_server();
}

bool Daemon::is_writer() const
{
    return mysql::read_agent_state(call_.environment.resource).role.writer ==
           call_.environment.node;
}

/// On record during maintenance, it would be acted upon when that ends, whatever was mended by
/// then.
void Daemon::report(Failure failure)
{
    failure.is_supervised = is_supervised_;
    if (policy_.in_force()) {
        log::notice(cat(
            failure.reason, ": not reported to Pacemaker, because the cluster is in maintenance"));
        report_.hold(failure);
        return;
    }
    report_.begin(failure);
}

/// While there is no server nobody is told anything: the stop that follows does that.
void Daemon::judge()
{
    if (life_.server()) {
        judging_.begin(ping_.answered());
    }
}

/// The monitor believes a word of ours for three intervals, and then asks the addresses itself.
void Daemon::keep_ping_word()
{
    if (settings_.ping_ips.empty()) {
        return;
    }
    if (const auto answered = ping_.answered()) {
        mysql::note_ping(call_, *answered);
    }
    ping_word_.set_next(2 * settings_.ping_interval, [this] { keep_ping_word(); });
}

/// Started by hand, without an executor, nothing is done about the cluster's absence.
void Daemon::watch_executor()
{
    const char* text = std::getenv(std::string(mysql::executor_variable).c_str());
    if (const auto pid = parse_number<pid_t>(text == nullptr ? "" : text)) {
        watch_executor(*pid);
        lease_.start();
        renewal_.start();
        if (settings_.continues_in_pair) {
            alone_.start("mmm-alone", mysql::watch_acknowledgements);
        }
        commit_guard_.start("mmm-commits", guard_commits);
        clients_.start();
        broker_.start();
        client_view_.start();
        client_tries_.start();
        addresses_.start();
    }
}

void Daemon::watch_executor(pid_t pid)
{
    executor_ = process_handle(pid);
    renewal_.set_has_pacemaker(true);
    if (!executor_.valid()) {
        executor_gone_.set({}, [this] { executor_ended(); });
        return;
    }
    const auto ended = [this] {
        loop_.unwatch(executor_.get());
        executor_.reset();
        executor_ended();
    };
    if (auto watched = loop_.watch(executor_.get(), ended); !watched) {
        log::warning(watched.error().message);
    }
}

/// Without the cluster's own processes on this node nobody would listen, and nobody end this one.
/// But a writer is not left behind open: either they are back soon, or it is closed.
void Daemon::executor_ended()
{
    renewal_.set_has_pacemaker(false);
    if (!lease_.is_needed()) {
        log::info("pacemaker-execd has ended, so mmm_mond exits too");
        loop_.stop();
    } else if (const auto pid = ManagerWatch::find_executor()) {
        watch_executor(*pid);
    } else {
        if (!std::exchange(has_told_of_staying_, true)) {
            log::warning(
                "pacemaker-execd is gone; mmm_mond keeps running, to make the writer "
                "read-only if Pacemaker does not return (parameter lease)");
        }
        executor_gone_.set(executor_look_interval, [this] { executor_ended(); });
    }
}

/// Whoever removes the file lets another one start.
void Daemon::check_lock()
{
    if (!lock_.still_in_place()) {
        log::warning("the lock file was removed or replaced: mmm_mond exits");
        loop_.stop();
        return;
    }
    lock_check_.set_next(lock_check_interval, [this] { check_lock(); });
}

int run_daemon(bool only_lease)
{
    settle_process();
    if (only_lease) {
        ::prctl(PR_SET_NAME, mysql::start_lease_name);
    }
    const auto variables = ocf::process_variables();
    const auto resource = ocf::read_environment("monitor", variables).resource;
    log::open_for_agent(cat("mmm_mond(", resource, ")"));
    auto call = read_daemon_call(variables);
    if (!call) {
        log::error(call.error().message);
        return EXIT_FAILURE;
    }
    auto lock = ProcessLock::take(mysql::mond_lock_path(resource), Deadline::after(lock_budget));
    if (!lock) {
        log::info(cat("not started: ", lock.error().message));
        return lock.error().code == Errc::conflict ? EXIT_SUCCESS : EXIT_FAILURE;
    }
    try {
        if (only_lease) {
            keep_lease_of_start(*call);
            return EXIT_SUCCESS;
        }
        return Daemon(std::move(*call), std::move(*lock)).run();
    } catch (const std::exception& failure) { // from before the event loop, which logs its own
        log::error(cat("internal error: ", failure.what()));
        return EXIT_FAILURE;
    }
}

} // namespace mmm::mond

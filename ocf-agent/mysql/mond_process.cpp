// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/mond_process.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/errno_text.h"
#include "lib/base/log.h"
#include "lib/base/process_facts.h"
#include "lib/base/process_handle.h"
#include "lib/base/process_lock.h"
#include "lib/base/subprocess.h"
#include "lib/base/wait.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/mysql/memory/lease_notes.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <utility>
#include <vector>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds begin_budget{1000};
constexpr std::chrono::milliseconds poll_pause{2};

/// Where the package has it, seen from the agent: a tree of files that is not installed works, too.
std::string mond_program()
{
    std::error_code failed;
    const auto self = std::filesystem::read_symlink("/proc/self/exe", failed);
    return failed ? "" : (self.parent_path() / MMM_MOND_FROM_AGENT).lexically_normal().string();
}

/// A package that was upgraded has replaced the file, and the daemon runs the one before.
bool runs_another_program(pid_t daemon, const std::string& program)
{
    struct stat running{};

    struct stat installed{};

    return ::stat(cat("/proc/", daemon, "/exe").c_str(), &running) == 0 &&
           ::stat(program.c_str(), &installed) == 0 &&
           (running.st_dev != installed.st_dev || running.st_ino != installed.st_ino);
}

/// The process that called the agent, if it is Pacemaker's.
std::string executor(pid_t caller)
{
    return stat_of_process(caller).name.starts_with("pacemaker-") ? std::to_string(caller) : "";
}

/// What this action's transition was about is no business of the daemon, and old soon.
std::vector<std::string> daemon_environment(pid_t caller)
{
    std::vector<std::string> variables{cat(executor_variable, "=", executor(caller))};
    for (char** variable = environ; *variable != nullptr; ++variable) {
        const std::string_view text = *variable;
        if (!text.starts_with("OCF_RESKEY_CRM_meta_notify_") &&
            !text.starts_with(executor_variable)) {
            variables.emplace_back(text);
        }
    }
    return variables;
}

/// False when none of the installed program runs: there was none, an older one, or only the lease
/// of a start.
bool is_running(const std::string& resource, const std::string& program, Deadline deadline)
{
    const auto daemon = ProcessLock::holder(mond_lock_path(resource));
    if (daemon && runs_another_program(*daemon, program)) {
        log::notice(cat("mmm_mond (pid ", *daemon, ") was upgraded: starting the new one"));
    } else if (!daemon || stat_of_process(*daemon).name != start_lease_name) {
        return daemon.has_value();
    }
    if (auto ended = end_mond(resource, deadline); !ended) {
        log::warning(ended.error().message);
        return true;
    }
    return false;
}

/// A stop that comes next must find it.
void wait_until_it_runs(const std::string& resource)
{
    wait_for(Deadline::after(begin_budget), poll_pause, [&] {
        return ProcessLock::holder(mond_lock_path(resource)).has_value();
    });
}

} // namespace

std::string mond_lock_path(const std::string& resource)
{
    return model::lock_or_socket(resource, ".mond");
}

Result<> begin_lease(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto caller = call.environment.caller;
    if (executor(caller).empty() || ProcessLock::holder(mond_lock_path(resource))) {
        return {};
    }
    const auto started =
        start_detached({mond_program(), resource, start_lease_name}, daemon_environment(caller));
    if (!started) {
        return {}; // start_mond() tells why
    }
    const Fd process = process_handle(*started);
    if (!wait_for(call.deadline.within(first_lease_budget), 5 * poll_pause, [&] {
            return ends_by(process, Deadline::after({})) ||
                   (ProcessLock::holder(mond_lock_path(resource)) &&
                    read_host_lease(resource).left(uptime_ms()).count() > 0);
        })) {
        return Error{
            Errc::timeout,
            "this host has got no lease, because Corosync passes no messages or has no quorum; "
            "check the network with corosync-cfgtool -s"};
    }
    return {};
}

void start_mond(const ocf::Call& call, bool tell_missing)
{
    if (call.environment.is_delegated) {
        return; // to a child of the daemon
    }
    const auto& resource = call.environment.resource;
    const auto program = mond_program();
    if (is_running(resource, program, call.deadline)) {
        return;
    }
    if (::access(program.c_str(), X_OK) != 0) {
        if (tell_missing) {
            log::warning(
                cat("there is no \"",
                    program,
                    "\": a failure is only noticed by the next monitor operation; install the "
                    "package again"));
        }
        return;
    }
    // Pacemaker kills an agent's process group at a time-out, and the daemon must live on.
    if (auto launched =
            start_detached({program, resource}, daemon_environment(call.environment.caller));
        !launched) {
        log::warning(launched.error().message);
        return;
    }
    wait_until_it_runs(resource);
}

bool runs_installed_mond(const std::string& resource)
{
    const auto daemon = ProcessLock::holder(mond_lock_path(resource));
    return daemon && !runs_another_program(*daemon, mond_program());
}

Result<> end_mond(const std::string& resource, Deadline deadline)
{
    auto ended = ProcessLock::end_holder(mond_lock_path(resource), deadline);
    return ended ? std::move(ended) : std::move(ended).error().during("could not end mmm_mond");
}

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/server_process.h"

#include "lib/base/cat.h"
#include "lib/base/confinement.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/guarded_path.h"
#include "lib/base/log.h"
#include "lib/base/process_facts.h"
#include "lib/base/process_handle.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/db/system_certificates.h"
#include "lib/model/server/version_rule.h"
#include "lib/node/server_connections.h"
#include "ocf-agent/mysql/server/first_statements.h"
#include "ocf-agent/mysql/server/killed_process.h"
#include "ocf-agent/mysql/server/server_log.h"
#include "ocf-agent/mysql/server/site_environment.h"

#include <climits>

#include <fcntl.h>
#include <pwd.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <memory>
#include <string>

namespace mmm::mysql {

namespace {

/// What a server needs to go after SIGKILL, but for one with very much memory.
constexpr std::chrono::milliseconds kill_time{1000};
constexpr std::chrono::milliseconds banner_limit{3000};

/// Pacemaker's unit leaves its processes 1024 open files, with which a server stops accepting
/// connections at about a thousand. Only root can raise a hard limit, and the server is not root.
void raise_limits()
{
    constexpr rlim_t many_files = 1U << 20U;
    rlimit files{};
    if (::getrlimit(RLIMIT_NOFILE, &files) == 0) {
        files.rlim_cur = files.rlim_max;
        ::setrlimit(RLIMIT_NOFILE, &files);
        files.rlim_max = std::max(files.rlim_max, many_files); // for open_files_limit
        ::setrlimit(RLIMIT_NOFILE, &files);
    }
    const rlimit memory{RLIM_INFINITY, RLIM_INFINITY}; // for memlock and large_pages
    ::setrlimit(RLIMIT_MEMLOCK, &memory);
}

/// SELinux does not let the server change its user itself, so the server starts as that user.
/// Empty, for root, when the server would start with other settings then.
std::string user_to_start_as(const Settings& settings)
{
    const std::vector<std::string> argv{
        settings.binary, cat("--defaults-file=", settings.config), "--print-defaults"};
    const auto as_root = run_program(argv, Deadline::after(banner_limit));
    const auto as_user = run_program_as(settings.user, argv, Deadline::after(banner_limit));
    if (!as_root || as_root->exit_status != 0 ||
        (!as_user && as_user.error().code == Errc::timeout)) {
        return settings.user;
    }
    if (!as_user || as_user->standard_output != as_root->standard_output) {
        log::warning(
            cat("the account ",
                settings.user,
                " cannot read the server's program or all of its option files, so the server "
                "starts as root; that fails with SELinux; let that account read ",
                settings.binary,
                ", ",
                settings.config,
                " and the files that it includes"));
        return {};
    }
    // MySQL locks its memory only when it starts as root.
    return !as_root->standard_output.contains("--memlock") ? settings.user : "";
}

std::string real_path(const std::string& path)
{
    const std::unique_ptr<char, void (*)(void*)> resolved(
        ::realpath(path.c_str(), nullptr), std::free);
    return resolved == nullptr ? path : resolved.get();
}

std::string link_target(const std::string& path)
{
    std::array<char, PATH_MAX> buffer{};
    const auto length = ::readlink(path.c_str(), buffer.data(), buffer.size());
    return length < 0 ? "" : std::string(buffer.data(), static_cast<std::size_t>(length));
}

std::string_view file_name(std::string_view path)
{
    return path.substr(path.rfind('/') + 1);
}

/// Any user can run a program of the server's name in the data directory. But a server that was
/// started by hand must not be overlooked, so every account counts to which that directory is
/// given.
bool has_account_of_server(pid_t pid, const Settings& settings)
{
    struct stat process{};

    if (::stat(cat("/proc/", pid).c_str(), &process) != 0) {
        return false;
    }

    struct stat data{};

    if (process.st_uid == 0 || ::stat(settings.datadir.c_str(), &data) != 0 ||
        process.st_uid == data.st_uid ||
        (process.st_gid == data.st_gid && (data.st_mode & S_IWGRP) != 0)) {
        return true;
    }
    const auto* account = ::getpwnam(settings.user.c_str());
    return account == nullptr || account->pw_uid == process.st_uid;
}

bool runs_server(pid_t pid, const Settings& settings)
{
    const auto program = program_of_process(pid);
    return !program.empty() && program == file_name(real_path(settings.binary)) &&
           has_account_of_server(pid, settings);
}

/// SO_PEERCRED of a connected unix socket names the process that called listen(). Connecting works
/// against a stopped (SIGSTOP) server as well.
std::optional<pid_t> pid_from_socket(const Settings& settings)
{
    sockaddr_un address{};
    if (settings.socket.size() >= sizeof(address.sun_path)) {
        return std::nullopt;
    }
    address.sun_family = AF_UNIX;
    std::memcpy(&address.sun_path[0], settings.socket.data(), settings.socket.size());
    const Fd client(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    const auto* generic = static_cast<const sockaddr*>(static_cast<const void*>(&address));
    if (!client.valid() || ::connect(client.get(), generic, sizeof(address)) != 0) {
        return std::nullopt;
    }
    ucred peer{};
    socklen_t length = sizeof(peer);
    if (::getsockopt(client.get(), SOL_SOCKET, SO_PEERCRED, &peer, &length) != 0 || peer.pid <= 0) {
        return std::nullopt;
    }
    return peer.pid;
}

/// A server that has just been launched has not yet changed to its data directory. One in a
/// container may have the same arguments, but has another root.
bool was_launched_by_agent(pid_t pid, const Settings& settings)
{
    const auto arguments = split(read_whole_file(cat("/proc/", pid, "/cmdline")), {"\0", 1});
    return contains(arguments, cat("--datadir=", settings.datadir)) &&
           contains(arguments, cat("--pid-file=", settings.pid_file)) &&
           works_in_directory(pid, "/");
}

std::optional<pid_t> pid_by_datadir(const Settings& settings)
{
    for (const auto pid : list_processes()) {
        if (runs_server(pid, settings) &&
            (works_in_directory(pid, settings.datadir) || was_launched_by_agent(pid, settings))) {
            return pid;
        }
    }
    return std::nullopt;
}

/// A shell script, whose name is an argument of the shell: mysqld_safe, mariadbd-safe.
bool is_safe_script(pid_t pid)
{
    auto command = read_whole_file(cat("/proc/", pid, "/cmdline"));
    std::ranges::replace(command, '\0', ' ');
    return std::ranges::any_of(split(command), [](const std::string& word) {
        const auto name = file_name(word);
        return name == "mysqld_safe" || name == "mariadbd-safe";
    });
}

/// Directories below /run are gone after a reboot.
Result<> make_run_directory(const std::string& file, const Settings& settings)
{
    const auto directory = std::filesystem::path(file).parent_path();
    if (directory.empty() || std::filesystem::exists(directory)) {
        return {};
    }
    std::error_code failed;
    std::filesystem::create_directories(directory, failed);
    const auto* user = ::getpwnam(settings.user.c_str());
    if (failed || user == nullptr || ::chown(directory.c_str(), user->pw_uid, user->pw_gid) != 0 ||
        ::chmod(directory.c_str(), 0755) != 0) {
        return system_error(cat("make the directory \"", directory.string(), "\""));
    }
    log::failure(label_by_policy(directory));
    return {};
}

/// "loose": a server that does not have the option goes on without.
std::vector<std::string> role_arguments(Recovery recovery)
{
    const bool rolls_back = recovery == Recovery::roll_back;
    return {
        "--read-only=1",
        "--loose-skip-slave-start=1",
        "--loose-skip-replica-start=1",
        "--event-scheduler=OFF",
        // Where the data directory is a file system, a host's former data lies in it for a while.
        "--loose-ignore-db-dirs=.mmm-new",
        "--loose-ignore-db-dirs=.mmm-old",
        "--loose-ignore-db-dirs=.mmm-old-kept",
        // Nobody waits for acknowledgements before promotion has said so.
        "--loose-rpl-semi-sync-master-enabled=OFF",
        "--loose-rpl-semi-sync-source-enabled=OFF",
        cat("--loose-init-rpl-role=", rolls_back ? "SLAVE" : "MASTER"),
        // By this one 10.6 before .19 and 10.11 before .9 recover; a replica that is started turns
        // it on.
        cat("--loose-rpl-semi-sync-slave-enabled=", rolls_back ? "ON" : "OFF")};
}

std::vector<std::string> server_arguments(const Settings& settings, Recovery recovery)
{
    std::vector<std::string> arguments{
        settings.binary,
        cat("--defaults-file=", settings.config),
        cat("--datadir=", settings.datadir),
        cat("--socket=", settings.socket),
        cat("--pid-file=", settings.pid_file),
        cat("--user=", settings.user),
    };
    if (!settings.log.empty()) {
        arguments.push_back(cat("--log-error=", settings.log));
    }
    const auto& more = settings.additional_parameters;
    arguments.append_range(more);
    const auto first = first_statements_arguments(settings);
    arguments.append_range(first);
    // Last, so that nothing above overrides them.
    const auto role = role_arguments(recovery);
    arguments.append_range(role);
    return arguments;
}

/// What the cluster told the agent is not the server's business (and would linger in it).
std::vector<std::string> server_environment(std::vector<std::string> variables)
{
    for (char** variable = environ; *variable != nullptr; ++variable) {
        const std::string_view text = *variable;
        const bool is_replaced = std::ranges::any_of(variables, [&](const std::string& each) {
            return each.starts_with(text.substr(0, text.find('=') + 1));
        });
        if (!is_replaced && !text.starts_with("OCF_") && !text.starts_with("HA_") &&
            !text.starts_with("PCMK_") && text != db::without_system_certificates) {
            variables.emplace_back(text);
        }
    }
    return variables;
}

} // namespace

std::optional<pid_t> pid_from_file(const Settings& settings)
{
    const auto file = open_guarded(settings.pid_file, O_RDONLY | O_NONBLOCK);
    std::array<char, 32> buffer{};
    const auto got = file.valid() ? ::read(file.get(), buffer.data(), buffer.size()) : -1;
    if (got <= 0) {
        return std::nullopt;
    }
    return parse_number<pid_t>(trim({buffer.data(), static_cast<std::size_t>(got)}));
}

bool is_alive(pid_t pid)
{
    return !program_of_process(pid).empty();
}

bool was_killed(pid_t pid)
{
    siginfo_t end{};
    const bool has_ended =
        ::waitid(P_PID, static_cast<id_t>(pid), &end, WEXITED | WNOHANG | WNOWAIT) == 0 &&
        end.si_pid == pid;
    return has_ended && end.si_code == CLD_KILLED && end.si_status == SIGKILL;
}

std::optional<pid_t> find_server(const Settings& settings)
{
    const auto noted = pid_from_file(settings);
    auto found =
        noted && runs_server(*noted, settings) && works_in_directory(*noted, settings.datadir)
            ? noted
            : pid_from_socket(settings);
    if (!found || !runs_server(*found, settings)) {
        found = pid_by_datadir(settings);
    }
    return found && is_left_in_kernel(*found) ? std::nullopt : found;
}

std::optional<pid_t> find_killed_server(const Settings& settings)
{
    for (const auto& pid : {pid_from_socket(settings), pid_from_file(settings)}) {
        if (pid && is_left_in_kernel(*pid)) {
            return pid;
        }
    }
    return std::nullopt;
}

std::string installed_version(const Settings& settings)
{
    const auto said =
        run_program({settings.binary, "--no-defaults", "--version"}, Deadline::after(banner_limit));
    return said ? model::version_in_banner(said->standard_output) : std::string();
}

Result<pid_t> launch_server(const Settings& settings, Recovery recovery)
{
    for (const auto& file : {settings.socket, settings.pid_file}) {
        RETURN_IF_ERROR(make_run_directory(file, settings));
    }
    const auto output = open_server_output(settings);
    if (!output) {
        log::warning(
            cat("the server starts, but its output is not kept: ", output.error().message));
    }
    raise_limits();
    const auto user = user_to_start_as(settings);
    // Pacemaker kills an agent's process group at a time-out, and the server must live on.
    return start_detached(
        server_arguments(settings, recovery),
        server_environment(site_environment(settings, user.empty())),
        output ? output->get() : -1,
        user);
}

bool is_out_of_reach(const Settings& settings, pid_t pid)
{
    return pid_from_socket(settings) != pid && pid_from_file(settings) != pid;
}

bool has_supervisor(pid_t server)
{
    const auto parent = stat_of_process(server).parent;
    return parent > 1 && is_safe_script(parent);
}

void end_supervisor(pid_t server)
{
    const auto parent = stat_of_process(server).parent;
    const auto process = parent > 1 ? process_handle(parent) : Fd();
    // Asked behind the handle: the number may have become another process's before.
    if (!process.valid() || stat_of_process(server).parent != parent || !is_safe_script(parent)) {
        return;
    }
    log::warning(
        cat("mysqld_safe (pid ",
            parent,
            ") would start the server again: killing mysqld_safe; let only the cluster start the "
            "server"));
    send_signal(process, SIGKILL); // it passes no other signal on, nor heeds it
    static_cast<void>(ends_by(process, Deadline::after(kill_time)));
}

void ask_server_to_end(pid_t pid)
{
    send_signal(process_handle(pid), SIGTERM);
}

bool has_ended_by(pid_t pid, Deadline deadline)
{
    const auto process = process_handle(pid);
    return !process.valid() || ends_by(process, deadline);
}

bool has_network_connection(pid_t pid)
{
    std::error_code failed;
    std::filesystem::directory_iterator file(cat("/proc/", pid, "/fd"), failed);
    for (; !failed && file != std::filesystem::directory_iterator(); file.increment(failed)) {
        // The link is read first, because a question to a data file could wait for its disk.
        if (!link_target(file->path()).starts_with("socket:")) {
            continue;
        }
        std::array<char, 32> protocol{};
        const auto length = ::getxattr(
            file->path().c_str(), "system.sockprotoname", protocol.data(), protocol.size() - 1);
        if (length < 0 || std::string_view(protocol.data()).contains("TCP")) {
            return true;
        }
    }
    return bool(failed);
}

Result<> end_server(const Settings& settings, pid_t pid, Deadline kill_at, Deadline deadline)
{
    ask_server_to_end(pid);
    if (has_ended_by(pid, kill_at)) {
        return {};
    }
    log::warning(cat("the server (pid ", pid, ") did not end after SIGTERM: killing it"));
    return kill_server(settings, pid, deadline);
}

Result<> kill_server(const Settings& settings, pid_t pid, Deadline deadline)
{
    const auto process = process_handle(pid);
    if (!process.valid()) {
        return {};
    }
    send_signal(process, SIGKILL);
    while (!ends_by(process, deadline.within(kill_time))) {
        if (is_left_in_kernel(pid)) {
            log::warning(
                cat("the server (pid ",
                    pid,
                    ") was killed, but is stuck in disk I/O in the kernel; check its disk"));
            end_all_connections(settings.port);
            return {};
        }
        if (deadline.passed()) {
            return Error{
                Errc::timeout,
                cat("the server (pid ",
                    pid,
                    ") still runs after SIGKILL; see the kernel's log (dmesg)")};
        }
    }
    return {};
}

} // namespace mmm::mysql

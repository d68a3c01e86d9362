// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/copies/scratch_server.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/copies/backup_tool.h"

#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <utility>

namespace mmm::copies {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds poll_interval{50};
constexpr milliseconds login_limit{5000};

/// MySQL 5.6 has GTIDs only with a binary log, and does not start without.
std::vector<std::string> without_gtid(const LocalServer& server)
{
    const auto said = run_program({server.binary, "--version"}, Deadline::after(login_limit));
    const auto version = said ? version_in(said->standard_output) : std::nullopt;
    return version && version->starts_with("5.6.")
               ? std::vector<std::string>{"--gtid-mode=OFF", "--enforce-gtid-consistency=OFF"}
               : std::vector<std::string>{};
}

/// Everything that the option file may say and that is not meant for a server nobody shall reach,
/// beside another one that may run on this very host. "loose": for one family or some versions.
std::vector<std::string>
arguments_of(const LocalServer& server, const std::string& directory, const std::string& run)
{
    std::vector<std::string> arguments{server.binary, cat("--defaults-file=", server.config)};
    const auto& more = server.additional_parameters;
    arguments.insert(arguments.end(), more.begin(), more.end());
    const std::vector<std::string> own{
        cat("--datadir=", directory),
        cat("--socket=", run, "/socket"),
        cat("--pid-file=", run, "/pid"),
        cat("--log-error=", run, "/error.log"),
        cat("--tmpdir=", run),
        "--skip-networking",
        "--skip-grant-tables",
        "--skip-log-bin",
        "--relay-log=mmm-scratch-relay",
        "--relay-log-index=mmm-scratch-relay.index",
        "--init-file=/dev/null",
        "--read-only=0",
        "--loose-super-read-only=0",
        "--event-scheduler=OFF",
        "--general-log=0",
        "--slow-query-log=0",
        "--loose-skip-slave-start=1",
        "--loose-skip-replica-start=1",
        "--loose-mysqlx=OFF",
        "--loose-performance-schema=ON", // MySQL tells there where a clone was taken
        "--innodb-data-home-dir=",
        "--innodb-log-group-home-dir=./",
        "--loose-innodb-undo-directory=./",
        "--innodb-buffer-pool-size=128M",
        "--loose-innodb-buffer-pool-load-at-startup=OFF",
        "--loose-innodb-buffer-pool-dump-at-shutdown=OFF"};
    arguments.insert(arguments.end(), own.begin(), own.end());
    const auto gtid = without_gtid(server);
    arguments.insert(arguments.end(), gtid.begin(), gtid.end());
    return arguments;
}

/// A directory of its own for socket and log, which only the server's account enters.
Result<std::string> make_run_directory(const passwd& owner)
{
    std::string name = "/run/mmm-scratch-XXXXXX";
    if (::mkdtemp(name.data()) == nullptr ||
        ::chown(name.c_str(), owner.pw_uid, owner.pw_gid) != 0) {
        return system_error("make a directory in /run");
    }
    return name;
}

/// A tool that runs as root leaves root's files.
Result<> give_to(const std::string& directory, const passwd& owner)
{
    std::error_code failed;
    if (::lchown(directory.c_str(), owner.pw_uid, owner.pw_gid) != 0) {
        return system_error(cat("give \"", directory, "\" to ", owner.pw_name));
    }
    std::filesystem::recursive_directory_iterator entry(directory, failed);
    for (; !failed && entry != std::filesystem::recursive_directory_iterator();
         entry.increment(failed)) {
        if (::lchown(entry->path().c_str(), owner.pw_uid, owner.pw_gid) != 0) {
            return system_error(cat("give \"", entry->path().string(), "\" to ", owner.pw_name));
        }
    }
    return failed ? Result<>(system_error(cat("read \"", directory, "\""), failed.value()))
                  : Result<>();
}

/// The directory above this one that the account cannot enter; empty for none.
std::string closed_to(const passwd& owner, const std::string& directory)
{
    for (auto path = std::filesystem::path(directory).parent_path(); path.has_relative_path();
         path = path.parent_path()) {
        struct stat status {};

        if (::stat(path.c_str(), &status) != 0) {
            continue;
        }
        const bool is_owner = status.st_uid == owner.pw_uid;
        const bool is_group = status.st_gid == owner.pw_gid;
        const mode_t needed = is_owner ? S_IXUSR : (is_group ? S_IXGRP : S_IXOTH);
        if ((status.st_mode & needed) == 0) {
            return path.string();
        }
    }
    return {};
}

/// Of a transaction that was being committed when the copy was taken, the copy may have the first
/// half. Whether it counts a server finds in its binary log, which no copy has (MariaDB's
/// MDEV-36025: so with most copies of a replica that applies in parallel). It does not count: the
/// copy's position is before it, and replication brings it again.
constexpr std::string_view advice_on_half_commits = "--tc-heuristic-recover";
constexpr auto take_back_half_commits = "--tc-heuristic-recover=ROLLBACK";

/// The lines of an error log that are errors; the last one when there are none.
std::string errors_in(const std::string& log)
{
    std::string errors;
    const auto lines = split(log, "\n");
    for (const auto& line : lines) {
        const auto found = line.find("[ERROR]");
        if (found != std::string::npos) {
            errors += cat(errors.empty() ? "" : "; ", trim(line.substr(found + 7)));
        }
    }
    return errors.empty() && !lines.empty() ? lines.back() : errors;
}

} // namespace

ScratchServer::ScratchServer(std::string run_directory, ChildProgram program)
    : run_directory_(std::move(run_directory))
    , program_(std::move(program))
{
}

ScratchServer::~ScratchServer()
{
    if (run_directory_.empty()) {
        return;
    }
    {
        const auto killed = std::move(program_);
    }
    std::error_code ignored;
    std::filesystem::remove_all(run_directory_, ignored);
}

Result<ScratchServer> ScratchServer::start(
    const LocalServer& server,
    const std::string& directory,
    const Stopped& stopped,
    const std::vector<std::string>& further_arguments)
{
    auto started = start_once(server, directory, stopped, further_arguments);
    if (started || started.error().message.find(advice_on_half_commits) == std::string::npos) {
        return started;
    }
    auto taking_back = further_arguments;
    taking_back.emplace_back(take_back_half_commits);
    return start_once(server, directory, stopped, taking_back);
}

Result<ScratchServer> ScratchServer::start_once(
    const LocalServer& server,
    const std::string& directory,
    const Stopped& stopped,
    const std::vector<std::string>& further)
{
    const auto* owner = ::getpwnam(server.user.c_str());
    if (owner == nullptr) {
        return Error{
            Errc::bad_on_this_host, cat("there is no account \"", server.user, "\" on this host")};
    }
    if (const auto closed = closed_to(*owner, directory); !closed.empty()) {
        return Error{
            Errc::no_permission,
            cat("a server has to start on the data in \"",
                directory,
                "\", and its account ",
                server.user,
                " may not enter \"",
                closed,
                "\"; let it (chmod o+x), or name another directory")};
    }
    if (auto given = give_to(directory, *owner); !given) {
        return std::move(given).error();
    }
    const auto run = make_run_directory(*owner);
    if (!run) {
        return run.error();
    }
    auto arguments = arguments_of(server, directory, *run);
    arguments.insert(arguments.end(), further.begin(), further.end());
    auto program = ChildProgram::start({.argv = std::move(arguments), .user = server.user});
    if (!program) {
        std::error_code ignored;
        std::filesystem::remove_all(*run, ignored);
        return std::move(program).error();
    }
    ScratchServer scratch(*run, std::move(*program));
    auto ready = scratch.wait_until_ready(stopped);
    return ready ? Result<ScratchServer>(std::move(scratch))
                 : Result<ScratchServer>(std::move(ready).error());
}

Result<> ScratchServer::wait_until_ready(const Stopped& stopped)
{
    for (;;) {
        const auto connection = connect(Deadline::after(login_limit));
        if (connection) {
            return {};
        }
        if (program_.has_ended(poll_interval)) {
            return Error{
                Errc::tool_failed,
                cat("the server does not start on the copy: ",
                    errors_in(read_whole_file(cat(run_directory_, "/error.log"))))};
        }
        if (connection.error().code != Errc::unreachable &&
            connection.error().code != Errc::timeout) {
            return connection.error();
        }
        if (stopped && stopped()) {
            return was_stopped();
        }
    }
}

db::Endpoint ScratchServer::endpoint() const
{
    db::Endpoint endpoint;
    endpoint.socket = cat(run_directory_, "/socket");
    return endpoint;
}

Result<db::Connection> ScratchServer::connect(Deadline deadline) const
{
    return db::Connection::open(endpoint(), {"root", ""}, deadline);
}

Result<std::unique_ptr<db::Server>> ScratchServer::connect_server(Deadline deadline) const
{
    return db::connect_server(endpoint(), {"root", ""}, deadline);
}

Result<model::Transactions> ScratchServer::replicated(Deadline deadline) const
{
    auto connection = connect(deadline);
    if (!connection) {
        return std::move(connection).error();
    }
    const auto rows = connection->query("SELECT @@global.gtid_slave_pos AS position");
    return rows ? model::Transactions::parse(rows->text(0, "position"))
                : Result<model::Transactions>(rows.error());
}

Result<> ScratchServer::end(Deadline deadline)
{
    const auto ended = program_.end(deadline);
    if (!ended) {
        return ended.error();
    }
    return ended->exit_status == 0
               ? Result<>()
               : Result<>(Error{
                     Errc::tool_failed,
                     cat("the server that checked the copy did not end well: ",
                         errors_in(read_whole_file(cat(run_directory_, "/error.log"))))});
}

} // namespace mmm::copies

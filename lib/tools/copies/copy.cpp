// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/copy.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"
#include "lib/base/text.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/child_program.h"
#include "lib/tools/copies/data_mounts.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/early_writing.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/host_files.h"
#include "lib/tools/copies/machine_share.h"
#include "lib/tools/copies/packed_clone.h"
#include "lib/tools/copies/secret_options.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/model/copies/data_files.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <filesystem>

namespace mmm::copies {

namespace {

using model::CopyWay;

constexpr auto tar = "/usr/bin/tar";
constexpr std::string_view own_info = "mmm_binlog_info";

/// mariadb-backup of 10.5 refuses --slave-info for a server with parallel appliers that has never
/// replicated anything, such as the first writer. Such a server has no place in a source to note.
Result<bool> can_note_its_source(const LocalServer& server, CopyWay way)
{
    if (way != CopyWay::mariadb_backup) {
        return true;
    }
    constexpr std::chrono::seconds answer_limit{30};
    auto connection = server.connect(Deadline::after(answer_limit));
    RETURN_IF_ERROR(connection);
    const auto rows = connection->query(
        "SELECT @@global.gtid_slave_pos <> '' OR "
        "@@global.slave_parallel_threads = 0 AS can");
    RETURN_IF_ERROR(rows);
    return rows->text(0, "can") == "1";
}

/// A server before 10.6 writes no ddl.log, and its tool copies such tables under the lock.
Result<> check_ddl_during_copy(const LocalServer& server)
{
    const auto log = cat(server.datadir, "/ddl.log");
    if (!open_guarded(log, O_RDONLY).valid() && errno != ENOENT) {
        const auto cause = errno_text(errno);
        return Error{
            Errc::tool_failed,
            cat("could not read ",
                log,
                " to check the copy: ",
                cause,
                "; fix that, then try again")};
    }
    const auto replaced = model::tables_replaced_during_copy(read_guarded(log));
    if (replaced.empty()) {
        return {};
    }
    return Error{
        Errc::conflict,
        cat("tables were renamed or created again during the copy (",
            replaced.front(),
            replaced.size() > 1 ? cat(" and ", replaced.size() - 1, " more") : "",
            "), and mariadb-backup can lose their files unless they are InnoDB; try again at a "
            "time without such statements")};
}

/// The tools fail at a directory that they cannot read, such as lost+found.
std::optional<Sandbox> without_directories_of_root(const std::string& datadir)
{
    Sandbox sandbox{.only_hides = true};
    for (const auto& name : names_in(datadir).value_or({})) {
        const auto path = cat(datadir, "/", name);
        if (struct stat status{}; ::lstat(path.c_str(), &status) == 0 && S_ISDIR(status.st_mode) &&
                                  status.st_uid == 0 &&
                                  (status.st_mode & (S_IRWXG | S_IRWXO)) == 0) {
            sandbox.hidden.push_back(path);
        }
    }
    return sandbox.hidden.empty() ? std::nullopt : std::optional(sandbox);
}

/// The tools follow links, which the server's account can change at any time. So they get no more
/// rights than it has.
Result<> hand_to_account(const LocalServer& server, const std::string& notes, ChildCommand& command)
{
    if (::geteuid() != 0) {
        return {};
    }
    const auto* account = ::getpwnam(server.user.c_str());
    if (account == nullptr || ::fchown(command.options, account->pw_uid, account->pw_gid) != 0) {
        return system_error(cat("pass the tool's options to the account ", server.user));
    }
    command.user = server.user;
    command.sandbox = without_directories_of_root(server.datadir);
    return notes.empty() ? Result<>() : make_directory_of(server.user, notes);
}

/// The tools log in by the socket, and read from the option file where the server's files are.
Result<> take_by_tool(
    const LocalServer& server,
    CopyWay way,
    int output,
    const Stopped& stopped,
    const TakeOptions& wishes)
{
    const auto tool = find_backup_tool(server, way);
    RETURN_IF_ERROR(tool);
    const auto group = way == CopyWay::mariadb_backup ? "mariadb-backup" : "xtrabackup";
    const auto settings = settings_for_tool(server.config);
    RETURN_IF_ERROR(settings);
    // In front, so that a number in the option file counts more than ours.
    const auto threads = cat("[", group, "]\nparallel=", threads_for_copy(server), "\n");
    const auto options =
        secret_file(threads + *settings + secret_options(group, server.account), server.socket);
    RETURN_IF_ERROR(options);
    const auto notes_source = can_note_its_source(server, way);
    RETURN_IF_ERROR(notes_source);
    std::vector<std::string> argv{
        tool->backup,
        cat("--defaults-file=", child_options),
        "--backup",
        cat("--stream=", tool->format),
        cat("--datadir=", server.datadir),
        cat("--socket=", server.socket)};
    if (way == CopyWay::xtrabackup) {
        const auto version = installed_version(server.binary);
        RETURN_IF_ERROR(version);
        const auto own = model::xtrabackup_options(*version);
        argv.append_range(own);
        // It wants this directory to exist even for a stream.
        argv.emplace_back("--target-dir=/tmp");
    }
    if (server.effort.threads != 0) {
        argv.push_back(cat("--parallel=", server.effort.threads));
    }
    if (*notes_source) {
        argv.emplace_back("--slave-info");
    }
    if (!wishes.after_lsn.empty()) {
        argv.push_back(cat("--incremental-lsn=", wishes.after_lsn));
    }
    if (!wishes.notes.empty()) {
        argv.push_back(cat("--extra-lsndir=", wishes.notes));
    }
    ChildCommand command{.argv = std::move(argv), .output = output, .options = options->get()};
    RETURN_IF_ERROR(hand_to_account(server, wishes.notes, command));
    RETURN_IF_ERROR(run_to_end(command, stopped));
    return way == CopyWay::mariadb_backup ? check_ddl_during_copy(server) : Result<>();
}

/// What makes a server this very one, and what is of its process, stays behind.
Result<> pack(
    const std::string& directory,
    const std::vector<std::string>& left_out,
    const std::vector<config::DataHome>& homes,
    int output,
    const Stopped& stopped)
{
    std::vector<std::string> argv{
        tar,
        "--create",
        "--file=-",
        cat("--directory=", directory),
        "--exclude=./auto.cnf",
        "--exclude=.mmm-*",
        "--exclude=lost+found",
        "--exclude=./*.pid",
        "--exclude=./*.pem",
        "--no-wildcards"};
    for (const auto& file : left_out) {
        argv.push_back(cat("--exclude=./", file));
    }
    std::vector<std::string> members{"."};
    for (const auto& home : homes) { // each copy has their files at its top
        const auto place = (std::filesystem::path(directory) / home.directory).string();
        for (const auto& name : files_of_home(home, place)) {
            argv.push_back(cat("--exclude=./", home.directory, "/", name));
            members.insert(members.end(), {cat("--directory=", place), name});
        }
    }
    argv.append_range(members);
    return run_to_end({.argv = std::move(argv), .output = output}, stopped);
}

/// MySQL tells the position of a clone when a server has started on it.
Result<>
take_clone(const LocalServer& server, int output, const Stopped& stopped, const TakeOptions& wishes)
{
    const auto places = places_of(server);
    RETURN_IF_ERROR(places);
    const auto directory = cat(places->incoming, "-backup");
    auto done = run_steps(
        {[&] { return remove_tree(directory); },
         [&] {
             const auto position = make_whole_clone(server, directory, wishes.limit_rate, stopped);
             if (!position) {
                 return Result<>(position.error());
             }
             auto noted = note_position(directory, *position);
             return !noted || wishes.notes.empty() ? noted : note_position(wishes.notes, *position);
         },
         // No key shall lie beside the data that it protects.
         [&] { return pack(directory, places->keys, {}, output, stopped); }});
    const auto removed = remove_tree(directory);
    remove_if_empty(std::filesystem::path(directory).parent_path().string());
    RETURN_IF_ERROR(done);
    return removed;
}

/// As the server's account, and in a sandbox: the stream and the files say where the program
/// writes.
Result<> run_on_copy(
    const LocalServer& server,
    const std::string& directory,
    ChildCommand command,
    const Stopped& stopped)
{
    auto sandbox = sandbox_for(server, directory);
    RETURN_IF_ERROR(sandbox);
    command.user = server.user;
    command.sandbox = std::move(*sandbox);
    return run_to_end(command, stopped);
}

std::string first_present(const std::string& directory, const std::vector<std::string_view>& names)
{
    for (const auto name : names) {
        if (auto text = read_guarded(cat(directory, "/", name)); !text.empty()) {
            return text;
        }
    }
    return {};
}

} // namespace

Result<> take_copy(
    const LocalServer& server,
    CopyWay way,
    int output,
    const Stopped& stopped,
    const TakeOptions& options)
{
    if (has_tool(way)) {
        return take_by_tool(server, way, output, stopped, options);
    }
    if (way != CopyWay::files) {
        return take_clone(server, output, stopped, options);
    }
    const auto files = read_server_files(server);
    RETURN_IF_ERROR(files);
    return pack(server.datadir, {}, files->homes, output, stopped);
}

Result<CopyNotes> read_notes(const std::string& directory)
{
    const auto own = read_guarded(cat(directory, "/", own_info));
    auto position = own.empty() ? model::parse_backup_info(first_present(
                                      directory, {"mariadb_backup_info", "xtrabackup_info"}))
                                : model::parse_binlog_info(own);
    RETURN_IF_ERROR(position);
    CopyNotes notes{std::move(*position), {}};
    const auto points =
        first_present(directory, {"mariadb_backup_checkpoints", "xtrabackup_checkpoints"});
    const auto words = split(points);
    for (std::size_t i = 0; i + 2 < words.size(); ++i) {
        if (words[i] == "to_lsn") {
            notes.lsn = words[i + 2];
        }
    }
    return notes;
}

Result<> unpack_copy(
    const LocalServer& server,
    CopyWay way,
    int input,
    const std::string& directory,
    const Stopped& stopped)
{
    RETURN_IF_ERROR(make_directory_of(server.user, directory));
    const EarlyWriting writes(directory);
    const auto place = place_in_sandbox(server, directory);
    const auto tool = has_tool(way) ? find_backup_tool(server, way) : BackupTool();
    RETURN_IF_ERROR(tool);
    auto argv =
        has_tool(way)
            ? std::vector<std::string>{tool->stream, "-x", "-C", place}
            : std::vector<std::string>{tar, "--extract", "--file=-", cat("--directory=", place)};
    // The xbstream of XtraBackup 2.3 has no threads.
    if (way == CopyWay::mariadb_backup || (has_tool(way) && server.effort.threads != 0)) {
        argv.push_back(cat("--parallel=", threads_for_copy(server)));
    }
    return run_on_copy(server, directory, {.argv = std::move(argv), .input = input}, stopped);
}

Result<> prepare_copy(
    const LocalServer& server,
    CopyWay way,
    const std::string& directory,
    const Stopped& stopped,
    const std::vector<std::string>& increments)
{
    if (!has_tool(way)) {
        return {};
    }
    const auto tool = find_backup_tool(server, way);
    RETURN_IF_ERROR(tool);
    const auto place = place_in_sandbox(server, directory);
    // InnoDB applies the redo log in the threads that read pages; it has four of each kind.
    const auto threads = std::max(threads_for_copy(server), 4U);
    const std::vector<std::string> prepare{
        tool->backup,
        "--prepare",
        cat("--target-dir=", place),
        cat("--tmpdir=", place),
        cat("--use-memory=", memory_for_copy(server, data_bytes(directory))),
        cat("--innodb-read-io-threads=", threads),
        cat("--innodb-write-io-threads=", threads)};
    // XtraBackup must not roll back before the last increment.
    const bool goes_on = way == CopyWay::xtrabackup && !increments.empty();
    auto first = prepare;
    if (goes_on) {
        first.emplace_back("--apply-log-only");
    }
    // Applying an increment deletes the host's files, among them the keys of encrypted tables.
    const auto run = [&](std::vector<std::string> argv) -> Result<> {
        RETURN_IF_ERROR(lend_host_files(server, directory));
        return run_on_copy(server, directory, {.argv = std::move(argv)}, stopped);
    };
    auto done = run(std::move(first));
    for (std::size_t i = 0; done && i < increments.size(); ++i) {
        auto next = prepare;
        next.push_back(cat("--incremental-dir=", place, "/", increments[i]));
        if (goes_on && i + 1 < increments.size()) {
            next.emplace_back("--apply-log-only");
        }
        done = run(std::move(next));
    }
    return done;
}

Result<> note_position(const std::string& directory, const model::CopyPosition& position)
{
    return write_file(cat(directory, "/", own_info), model::print_binlog_info(position));
}

Result<model::CopyPosition> read_copy_position(const std::string& directory)
{
    auto position = model::parse_binlog_info(first_present(
        directory, {own_info, "mariadb_backup_binlog_info", "xtrabackup_binlog_info"}));
    RETURN_IF_ERROR(position);
    auto place = model::parse_slave_info(
        first_present(directory, {"mariadb_backup_slave_info", "xtrabackup_slave_info"}));
    RETURN_IF_ERROR(place);
    position->source_log = std::move(*place);
    return position;
}

} // namespace mmm::copies

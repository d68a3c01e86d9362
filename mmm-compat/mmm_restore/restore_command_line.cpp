// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_restore/restore_command_line.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/command/command_frame.h"
#include "lib/tools/copies/local_time.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>

namespace mmm::restore {

namespace {

constexpr std::array<std::string_view, 6> restore_modes{
    "data-only", "single-single", "slave-single", "master-single", "master-slave", "slave-slave"};

/// MMM's modes told whom to follow afterwards; the cluster knows that.
Result<> take_mode(const std::string& mode, RestoreCommand& command)
{
    if (!std::ranges::contains(restore_modes, mode)) {
        return Error{
            Errc::bad_parameter,
            cat("unknown restore mode \"", mode, "\"; MMM's are ", join(restore_modes, ", "))};
    }
    if (mode == "data-only" && command.destination.empty()) {
        return Error{
            Errc::bad_parameter,
            "--mode data-only needs --dest-dir: the directory to restore into"};
    }
    if (mode != "data-only") {
        command.notes.push_back(
            cat("--mode ",
                mode,
                " is ignored: the cluster sets up this host's replication after the restore"));
    }
    return {};
}

/// What the command line has that is not taken as it is.
struct RestoreWords {
    std::string mode;
    std::string time;
    std::string gtid;
    std::string before;
    std::string memory;
    bool skips_space_check = false;
};

void add_options(command::Program& program, RestoreCommand& parsed, RestoreWords& words)
{
    auto& order = parsed.order;
    program.add("--src-dir", &parsed.source, "the directory of the backups").takes_directory();
    program.add("--settings", &parsed.settings, "a file instead of /etc/mmm-ha/backup.cnf")
        .takes_file();
    const auto& backup = program
                             .add(
                                 "--version",
                                 &order.wish.backup,
                                 "the backup, the last one if none is named; \"list\" lists them")
                             .suggests_words({"list"});
    const auto& logs =
        program.add("--logs", &order.logs, "a directory of binary logs, instead of the archive")
            .takes_directory();
    const auto& time = program.add(
        "--to-time", &words.time, "stop before this time, like \"2026-12-18 05:30:00\"");
    const auto& gtid =
        program.add("--to-gtid", &words.gtid, "stop after this GTID set").excludes(time);
    const auto& before = program.add("--before-gtid", &words.before, "stop before this transaction")
                             .excludes(time, gtid);
    const auto& destination =
        program
            .add(
                "--dest-dir",
                &parsed.destination,
                "restore only the data, into a new directory; no server is touched")
            .takes_directory();
    const auto& discard = program.add(
        "--discard",
        &parsed.discard,
        "remove the old data first, if the disk cannot hold old and new");
    const auto& cluster =
        program.add("--cluster", &parsed.cluster, "restore all hosts of the cluster")
            .excludes(destination, discard);
    program.add(
        "--allow-empty-tables",
        &order.allows_empty_tables,
        "accept a backup of mmm-ha 0.1 whose MyISAM tables are empty");
    program.add("--parallel", &parsed.effort.threads, "how many files are unpacked at a time")
        .within(1, model::most_copy_threads);
    program.add("--memory", &words.memory, "the buffer pool with which logs are applied, like 8G");
    program.add(
        "--skip-space-check", &words.skips_space_check, "begin even if the disk seems too small");
    const auto& dry_run = program.add("--dry-run", &parsed.dry_run, "only say what would be done");
    const auto& serve =
        program
            .add("--serve", &parsed.served, "run a server on a directory restored with --dest-dir")
            .takes_directory()
            .excludes(backup, logs, time, gtid, before, destination, discard, cluster, dry_run);
    program.add("--remove-old", &parsed.removes_old, "remove the data that a restore has replaced")
        .excludes(backup, logs, time, gtid, before, destination, discard, cluster, serve);
    program.add("--database", &parsed.database, "the database's resource, if there are several");
    program.add("--json", &parsed.json, "the answer as a JSON object");
    program.add("--config", &parsed.tools_file, "MMM's: a file to read instead of mmm_tools.conf")
        .takes_file();
    program.add("--mode", &words.mode, "MMM's: data-only, or another of MMM's restore modes");
}

/// An option without a value is a script's mistake, and must not mean "everything".
Result<>
take_end(const command::Program& program, const RestoreWords& words, model::RestoreEnd& end)
{
    if (program.has("--to-time")) {
        const auto time = copies::parse_local_time(words.time);
        end.time = time.value_or(0);
        RETURN_IF_ERROR(time);
        return {};
    }
    if (program.has("--before-gtid")) {
        const auto one = model::Transactions::parse(trim(words.before, " \t\r\n'"));
        RETURN_IF_ERROR(one);
        const auto text = one->to_text();
        const auto numbers = text.find(':');
        if (text.empty() || text.contains(',') ||
            (numbers != std::string::npos && text.find('-', numbers) != std::string::npos)) {
            return Error{
                Errc::bad_parameter,
                "--before-gtid takes one transaction, like 0-1-181 or UUID:181"};
        }
        end.before = *one;
    }
    if (program.has("--to-gtid")) {
        const auto last = model::Transactions::parse(words.gtid);
        end.transactions = last.value_or({});
        if (end.transactions->empty()) {
            return Error{
                Errc::bad_parameter,
                last ? "--to-gtid names no transaction" : last.error().message};
        }
    }
    return {};
}

/// Other hosts and programs begin in other directories.
Result<> make_paths_whole(const command::Program& program, RestoreCommand& command)
{
    for (auto* path :
         {&command.source,
          &command.settings,
          &command.order.logs,
          &command.destination,
          &command.served}) {
        std::error_code failed;
        *path = path->empty()
                    ? ""
                    : std::filesystem::absolute(*path, failed).lexically_normal().string();
        if (path->size() > 1 && path->ends_with('/')) {
            path->pop_back();
        }
    }
    const bool is_missing = (program.has("--dest-dir") && command.destination.empty()) ||
                            (program.has("--serve") && command.served.empty());
    return is_missing ? Error{Errc::bad_parameter, "the name of the directory is empty"}
                      : Result<>();
}

} // namespace

Result<RestoreCommand>
parse_restore_command(const std::vector<std::string>& arguments, const std::string& version)
{
    RestoreCommand parsed;
    RestoreWords words;
    command::Program program{
        {"mmm_restore", "Restores data from a backup made by mmm_backup."},
        version,
        "--version-of-program"};
    add_options(program, parsed, words);
    program.chosen = [&]() -> Result<> {
        if (parsed.order.wish.backup == "list") {
            parsed.list = true;
            parsed.order.wish.backup.clear();
        }
        if (program.has("--mode")) {
            RETURN_IF_ERROR(take_mode(words.mode, parsed));
        }
        const auto memory = model::parse_memory(words.memory);
        RETURN_IF_ERROR(memory);
        parsed.effort.memory = *memory;
        parsed.order.checks_space = !words.skips_space_check;
        RETURN_IF_ERROR(take_end(program, words, parsed.order.wish.end));
        return make_paths_whole(program, parsed);
    };
    // As in MMM, --version names a backup, but alone it asks for the program's version.
    const bool asks_for_version = arguments == command::Words{"--version"};
    return command::parse_into(
        parsed, program, asks_for_version ? command::Words{program.version_option} : arguments);
}

} // namespace mmm::restore

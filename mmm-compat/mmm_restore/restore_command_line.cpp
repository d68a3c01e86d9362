// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_restore/restore_command_line.h"

#include "lib/base/cat.h"
#include "lib/tools/copies/command_options.h"
#include "lib/tools/copies/local_time.h"
#include "lib/tools/copies/steps.h"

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
    if (std::ranges::find(restore_modes, mode) == restore_modes.end()) {
        return Error{
            Errc::bad_parameter,
            cat("unknown restore mode \"", mode, "\"; MMM's are ", join(restore_modes, ", "))};
    }
    if (mode == "data-only" && command.destination.empty()) {
        return Error{
            Errc::bad_parameter, "--mode data-only needs --dest-dir: where the data shall go"};
    }
    if (mode != "data-only") {
        command.notes.push_back(
            cat("--mode ", mode, ": the cluster says whom this host follows afterwards"));
    }
    return {};
}

/// What the command line has that is not taken as it is.
struct RestoreWords {
    std::string mode;
    std::string time;
    std::string gtid;
};

void add_options(CLI::App& app, RestoreCommand& command, RestoreWords& words)
{
    auto& order = command.order;
    app.add_option("--src-dir", command.source, "the directory of the backups");
    app.add_option("--settings", command.settings, "a file instead of /etc/mmm-ha/backup.cnf");
    auto* backup = app.add_option(
        "--version",
        order.wish.backup,
        "the backup, the last one if none is named; \"list\" lists them");
    auto* logs =
        app.add_option("--logs", order.logs, "a directory of binary logs, instead of the archive");
    auto* time = app.add_option(
        "--to-time", words.time, "nothing from then on, like \"2026-12-18 05:30:00\"");
    auto* gtid =
        app.add_option("--to-gtid", words.gtid, "nothing behind this position")->excludes(time);
    auto* destination = app.add_option(
        "--dest-dir",
        command.destination,
        "only the data, into a new directory; no server is touched");
    auto* discard = app.add_flag(
        "--discard", command.discard, "remove the old data first, when there is no room for both");
    auto* cluster =
        app.add_flag("--cluster", command.cluster, "all hosts")->excludes(destination, discard);
    app.add_flag(
        "--allow-empty-tables",
        order.allows_empty_tables,
        "take a backup of version 0.1 whose MyISAM tables are empty");
    auto* dry_run = app.add_flag("--dry-run", command.dry_run, "only say what would be done");
    auto* serve =
        app.add_option("--serve", command.served, "run a server on a directory of --dest-dir");
    serve->excludes(backup, logs, time, gtid, destination, discard, cluster, dry_run);
    app.add_flag("--remove-old", command.removes_old, "remove the data that a restore has replaced")
        ->excludes(backup, logs, time, gtid, destination, discard, cluster, serve);
    app.add_option("--database", command.database, "the database's resource, if there are several");
    app.add_flag("--json", command.json, "the answer as a JSON object");
    app.add_option("--config", command.tools_file, "MMM's: its file instead of mmm_tools.conf");
    app.add_option("--mode", words.mode, "MMM's: data-only, or one of its others");
}

/// An option without a value is a script's mistake, and must not mean "everything".
Result<> take_end(const CLI::App& app, const RestoreWords& words, model::RestoreEnd& end)
{
    if (app.count("--to-time") > 0) {
        const auto time = copies::parse_local_time(words.time);
        end.time = time.value_or(0);
        return time ? Result<>() : time.error();
    }
    if (app.count("--to-gtid") > 0) {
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
Result<> make_paths_whole(const CLI::App& app, RestoreCommand& command)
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
    const bool is_missing = (app.count("--dest-dir") > 0 && command.destination.empty()) ||
                            (app.count("--serve") > 0 && command.served.empty());
    return is_missing ? Error{Errc::bad_parameter, "the name of the directory is empty"}
                      : Result<>();
}

} // namespace

Result<RestoreCommand>
parse_restore_command(const std::vector<std::string>& arguments, const std::string& version)
{
    RestoreCommand command;
    RestoreWords words;
    CLI::App app{"Brings data back from a backup of mmm_backup.", "mmm_restore"};
    app.set_version_flag("--version-of-program", cat("mmm_restore ", version));
    add_options(app, command, words);
    // Alone it asks for the program's version, as with MMM's.
    if (arguments == std::vector<std::string>{"--version"}) {
        command.text = cat("mmm_restore ", version, "\n");
        return command;
    }
    auto text = copies::parse_options(app, arguments);
    if (!text) {
        return std::move(text).error();
    }
    if (!text->empty()) {
        command.text = std::move(*text);
        return command;
    }
    if (command.order.wish.backup == "list") {
        command.list = true;
        command.order.wish.backup.clear();
    }
    auto right = copies::run_steps(
        {[&] { return app.count("--mode") > 0 ? take_mode(words.mode, command) : Result<>(); },
         [&] { return take_end(app, words, command.order.wish.end); },
         [&] { return make_paths_whole(app, command); }});
    return right ? Result<RestoreCommand>(std::move(command))
                 : Result<RestoreCommand>(std::move(right).error());
}

} // namespace mmm::restore

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_restore/restore_command_line.h"

#include "lib/base/cat.h"
#include "lib/copies/command_options.h"

#include <algorithm>
#include <array>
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

Result<> check(const RestoreCommand& command)
{
    const bool ends = !command.end.time.empty() || !command.end.gtid.empty();
    return ends && command.logs.empty()
               ? Result<>(Error{
                     Errc::bad_parameter,
                     "--to-time and --to-gtid need --logs: the directory of the binary logs that "
                     "go on from the backup"})
               : Result<>();
}

} // namespace

Result<RestoreCommand>
parse_restore_command(const std::vector<std::string>& arguments, const std::string& version)
{
    RestoreCommand command;
    std::string mode;
    CLI::App app{"Brings this host's data back from a backup of mmm_backup.", "mmm_restore"};
    app.set_version_flag("--version-of-program", cat("mmm_restore ", version));
    app.add_option("--src-dir", command.source, "the directory of the backups");
    app.add_option(
        "--version",
        command.backup,
        "the backup, the last one if none is named; \"list\" lists them");
    app.add_option("--logs", command.logs, "a directory of binary logs to go on with");
    auto* time = app.add_option(
        "--to-time", command.end.time, "nothing from then on, like \"2026-12-18 05:30:00\"");
    app.add_option("--to-gtid", command.end.gtid, "nothing behind this position")->excludes(time);
    app.add_option(
        "--dest-dir",
        command.destination,
        "only the data, into a new directory; no server is touched");
    app.add_flag(
        "--discard", command.discard, "remove the old data first, when there is no room for both");
    app.add_option("--database", command.database, "the database's resource, if there are several");
    app.add_flag("--dry-run", command.dry_run, "only say what would be done");
    app.add_flag("--json", command.json, "the answer as a JSON object");
    app.add_option("--config", command.tools_file, "MMM's: its file instead of mmm_tools.conf");
    auto* mmm_mode = app.add_option("--mode", mode, "MMM's: data-only, or one of its others");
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
    if (command.backup == "list") {
        command.list = true;
        command.backup.clear();
    }
    if (mmm_mode->count() > 0) {
        if (auto taken = take_mode(mode, command); !taken) {
            return std::move(taken).error();
        }
    }
    auto right = check(command);
    return right ? Result<RestoreCommand>(std::move(command))
                 : Result<RestoreCommand>(std::move(right).error());
}

} // namespace mmm::restore

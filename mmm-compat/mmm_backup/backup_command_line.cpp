// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_backup/backup_command_line.h"

#include "lib/base/cat.h"
#include "lib/tools/copies/command_options.h"

namespace mmm::backup {

Result<BackupCommand>
parse_backup_command(const std::vector<std::string>& arguments, const std::string& version)
{
    BackupCommand command;
    std::string copy_method;
    CLI::App app{"Copies the data of this host's server while it goes on.", "mmm_backup"};
    app.set_version_flag("--version", cat("mmm_backup ", version));
    app.add_option("--dest-dir", command.directory, "the directory of the backups");
    app.add_option("--settings", command.settings, "a file instead of /etc/mmm-ha/backup.cnf");
    auto* compress = app.add_option(
        "--compress", command.compression, "compress, with gzip or zstd if you want it so");
    compress->expected(0, 1)->check(CLI::IsMember({"gzip", "zstd", ""}));
    auto* incremental = app.add_flag(
        "--incremental", command.incremental, "only what has changed since the last backup");
    app.add_option("--keep", command.keep, "afterwards remove all but the last N backups")
        ->check(CLI::Range(1, 1000000));
    app.add_flag("--writer", command.writer, "also when this host is the writer");
    app.add_flag(
        "--if-spared",
        command.if_spared,
        "only where this host is the one that can best be spared");
    auto* listing =
        app.add_flag("--list")->description("tell the backups, and to when they can be restored");
    auto* verify = app.add_option(
        "--verify",
        command.backup,
        "restore a backup, the last one if none is named, and check it");
    verify->expected(0, 1)->excludes(listing)->excludes(incremental);
    app.add_option(
        "--work-dir", command.work_directory, "where it is restored for that; else in --dest-dir");
    app.add_option("--database", command.database, "the database's resource, if there are several");
    auto* dry_run = app.add_flag("--dry-run", command.dry_run, "only say what would be done");
    auto* archive =
        app.add_flag("--archive-logs")->description("on the writer: add its new transactions");
    archive->excludes(listing, verify, incremental, dry_run);
    app.add_flag("--json", command.json, "the answer as a JSON object");
    app.add_option("--host", command.host, "MMM's: the host whose data it is; has to be this one");
    app.add_option("--config", command.tools_file, "MMM's: its file instead of mmm_tools.conf");
    auto* method = app.add_option("--copy-method", copy_method, "MMM's: has no effect");
    auto text = copies::parse_options(app, arguments);
    if (!text) {
        return std::move(text).error();
    }
    if (!text->empty()) {
        command.text = std::move(*text);
        return command;
    }
    command.compress = compress->count() > 0;
    for (const auto& [option, task] :
         {std::pair(verify, Task::verify),
          std::pair(listing, Task::list),
          std::pair(archive, Task::archive)}) {
        command.task = option->count() > 0 ? task : command.task;
    }
    if (method->count() > 0) {
        command.notes.emplace_back(
            "--copy-method: the server's own tool copies, without LVM and ssh");
    }
    return command;
}

} // namespace mmm::backup

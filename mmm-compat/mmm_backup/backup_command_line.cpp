// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_backup/backup_command_line.h"

#include "lib/command/command_frame.h"

namespace mmm::backup {

Result<BackupCommand>
parse_backup_command(const std::vector<std::string>& arguments, const std::string& version)
{
    BackupCommand parsed;
    bool lists = false;
    bool archives = false;
    std::string copy_method;
    command::Program program{
        {"mmm_backup", "Copies the data of this host's server while it goes on."}, version};
    program.add("--dest-dir", &parsed.directory, "the directory of the backups").takes_directory();
    program.add("--settings", &parsed.settings, "a file instead of /etc/mmm-ha/backup.cnf")
        .takes_file();
    const auto& compress =
        program
            .add("--compress", &parsed.compression, "compress, with gzip or zstd if you want it so")
            .value_optional()
            .one_of({"gzip", "zstd", ""});
    const auto& incremental = program.add(
        "--incremental", &parsed.incremental, "only what has changed since the last backup");
    program.add("--keep", &parsed.keep, "afterwards remove all but the last N backups")
        .within(1, 1000000);
    program.add("--writer", &parsed.writer, "also when this host is the writer");
    program.add(
        "--if-spared",
        &parsed.if_spared,
        "only where this host is the one that can best be spared");
    const auto& list =
        program.add("--list", &lists, "tell the backups, and to when they can be restored");
    const auto& verify = program
                             .add(
                                 "--verify",
                                 &parsed.backup,
                                 "restore a backup, the last one if none is named, and check it")
                             .value_optional()
                             .excludes(list, incremental);
    program
        .add(
            "--work-dir",
            &parsed.work_directory,
            "where it is restored for that; else in --dest-dir")
        .takes_directory();
    program.add("--database", &parsed.database, "the database's resource, if there are several");
    const auto& dry_run = program.add("--dry-run", &parsed.dry_run, "only say what would be done");
    const auto& archive =
        program.add("--archive-logs", &archives, "on the writer: add its new transactions")
            .excludes(list, verify, incremental, dry_run);
    program.add("--json", &parsed.json, "the answer as a JSON object");
    program.add("--host", &parsed.host, "MMM's: the host whose data it is; has to be this one");
    program.add("--config", &parsed.tools_file, "MMM's: its file instead of mmm_tools.conf")
        .takes_file();
    const auto& method = program.add("--copy-method", &copy_method, "MMM's: has no effect");
    program.chosen = [&] {
        parsed.compress = compress.is_given();
        for (const auto& [option, task] :
             {std::pair(&verify, Task::verify),
              std::pair(&list, Task::list),
              std::pair(&archive, Task::archive)}) {
            parsed.task = option->is_given() ? task : parsed.task;
        }
        if (method.is_given()) {
            parsed.notes.emplace_back(
                "--copy-method: the server's own tool copies, without LVM and ssh");
        }
        return Result<>();
    };
    return command::parse_into(parsed, program, arguments);
}

} // namespace mmm::backup

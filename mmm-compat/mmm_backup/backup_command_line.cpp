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
    std::string rate;
    std::string memory;
    command::Program program{
        {"mmm_backup", "Backs up this host's database server while the server runs."}, version};
    program.add("--dest-dir", &parsed.directory, "the directory of the backups").takes_directory();
    program.add("--settings", &parsed.settings, "a file instead of /etc/mmm-ha/backup.cnf")
        .takes_file();
    const auto& compress = program
                               .add(
                                   "--compress",
                                   &parsed.compression,
                                   "compress the backup; optionally choose gzip or zstd")
                               .value_optional()
                               .one_of({"gzip", "zstd", ""});
    const auto& incremental = program.add(
        "--incremental", &parsed.incremental, "only what has changed since the last backup");
    program.add("--keep", &parsed.keep, "afterwards remove all but the last N backups")
        .within(1, 1000000);
    program.add("--writer", &parsed.writer, "back up even if this host is the writer");
    program.add(
        "--if-spared", &parsed.if_spared, "back up only if this host is the best suited one");
    const auto& list =
        program.add("--list", &lists, "list the backups and the restorable time ranges");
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
            "where --verify restores the backup; default: in --dest-dir")
        .takes_directory();
    program.add("--parallel", &parsed.effort.threads, "how many files are copied at a time")
        .within(1, model::most_copy_threads);
    const auto& limit_rate =
        program.add("--limit-rate", &rate, "maximum bytes per second that a backup reads, like 50M")
            .excludes(list, verify);
    program.add("--memory", &memory, "the buffer pool with which --verify applies logs, like 8G");
    program.add(
        "--skip-space-check", &parsed.skips_space_check, "begin even if the disk seems too small");
    program.add("--progress", &parsed.shows_progress, "show the progress also without a terminal");
    program.add("--database", &parsed.database, "the database's resource, if there are several");
    const auto& dry_run = program.add("--dry-run", &parsed.dry_run, "only say what would be done");
    const auto& archive = program
                              .add(
                                  "--archive-logs",
                                  &archives,
                                  "on the writer: archive its new binary log transactions")
                              .excludes(list, verify, incremental, dry_run, limit_rate);
    program.add("--json", &parsed.json, "the answer as a JSON object");
    program.add("--host", &parsed.host, "MMM's: the host to back up; must be this host");
    program.add("--config", &parsed.tools_file, "MMM's: a file to read instead of mmm_tools.conf")
        .takes_file();
    const auto& method = program.add("--copy-method", &copy_method, "MMM's: has no effect");
    program.chosen = [&]() -> Result<> {
        const auto limit = model::parse_rate(rate);
        const auto pool = model::parse_memory(memory);
        RETURN_IF_ERROR(limit);
        RETURN_IF_ERROR(pool);
        parsed.limit_rate = *limit;
        parsed.effort.memory = *pool;
        parsed.compress = compress.is_given();
        for (const auto& [option, task] :
             {std::pair(&verify, Task::verify),
              std::pair(&list, Task::list),
              std::pair(&archive, Task::archive)}) {
            parsed.task = option->is_given() ? task : parsed.task;
        }
        if (method.is_given()) {
            parsed.notes.emplace_back(
                "--copy-method is ignored: the server's own backup tool "
                "copies the data, without LVM or ssh");
        }
        return {};
    };
    return command::parse_into(parsed, program, arguments);
}

} // namespace mmm::backup

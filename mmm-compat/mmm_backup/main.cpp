// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_backup: copies the data of this host's server.
#include "lib/command/command_frame.h"
#include "lib/tools/copies/program_signals.h"
#include "mmm-compat/mmm_backup/run_backup.h"

#include <unistd.h>

int main(int argc, char** argv)
{
    using namespace mmm;
    static constexpr auto name = "mmm_backup";
    const auto run = [](const backup::BackupCommand& parsed) {
        copies::catch_signals();
        // Cron would mail it.
        const bool is_shown = parsed.shows_progress || ::isatty(STDERR_FILENO) == 1;
        const auto tell = [&](const std::string& line) {
            if (is_shown) {
                command::print_message(name, line);
            }
        };
        return copies::outlast_terminal(name, [&] {
            return with_json_failure(
                run_backup(parsed, tell, copies::was_told_to_end), parsed.json);
        });
    };
    return command::run_main(
        name, backup::parse_backup_command(command::arguments_of(argc, argv), MMM_VERSION), run);
}

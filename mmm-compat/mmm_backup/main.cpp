// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_backup: copies the data of this host's server.
#include "lib/command/command_frame.h"
#include "lib/tools/copies/program_signals.h"
#include "mmm-compat/mmm_backup/run_backup.h"

int main(int argc, char** argv)
{
    using namespace mmm;
    const auto run = [](const backup::BackupCommand& parsed) {
        copies::catch_signals();
        return with_json_failure(run_backup(parsed, copies::was_told_to_end), parsed.json);
    };
    return command::run_main(
        "mmm_backup",
        backup::parse_backup_command(command::arguments_of(argc, argv), MMM_VERSION),
        run);
}

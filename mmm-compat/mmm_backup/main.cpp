// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_backup: copies the data of this host's server.
#include "lib/base/cat.h"
#include "lib/tools/copies/program_signals.h"
#include "mmm-compat/mmm_backup/run_backup.h"

#include <cstdio>

int main(int argc, char** argv)
{
    using namespace mmm;
    using namespace mmm::backup;
    const auto command =
        parse_backup_command({argv + (argc > 0 ? 1 : 0), argv + argc}, MMM_VERSION);
    if (!command) {
        std::fputs(cat("mmm_backup: ", command.error().message, "\n").c_str(), stderr);
        return exit_usage;
    }
    if (!command->text.empty()) {
        std::fputs(command->text.c_str(), stdout);
        return exit_done;
    }
    copies::catch_signals();
    const auto outcome = run_backup(*command, copies::was_told_to_end);
    for (const auto& message : outcome.messages) {
        std::fputs(cat("mmm_backup: ", message, "\n").c_str(), stderr);
    }
    const bool printed = std::fputs(outcome.text.c_str(), stdout) >= 0 && std::fflush(stdout) == 0;
    return printed ? outcome.exit_status : exit_failed;
}

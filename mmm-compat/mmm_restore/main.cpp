// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_restore: brings data back from a backup.
#include "lib/base/cat.h"
#include "lib/tools/copies/program_signals.h"
#include "mmm-compat/mmm_restore/run_restore.h"

#include <cstdio>

int main(int argc, char** argv)
{
    using namespace mmm;
    using namespace mmm::restore;
    const auto command =
        parse_restore_command({argv + (argc > 0 ? 1 : 0), argv + argc}, MMM_VERSION);
    if (!command) {
        std::fputs(cat("mmm_restore: ", command.error().message, "\n").c_str(), stderr);
        return exit_usage;
    }
    if (!command->text.empty()) {
        std::fputs(command->text.c_str(), stdout);
        return exit_done;
    }
    copies::catch_signals();
    const auto tell = [](const std::string& line) {
        std::fputs(cat("mmm_restore: ", line, "\n").c_str(), stderr);
    };
    const auto outcome = run_restore(*command, tell, copies::was_told_to_end);
    for (const auto& message : outcome.messages) {
        std::fputs(cat("mmm_restore: ", message, "\n").c_str(), stderr);
    }
    const bool printed = std::fputs(outcome.text.c_str(), stdout) >= 0 && std::fflush(stdout) == 0;
    return printed ? outcome.exit_status : exit_failed;
}

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_restore: brings data back from a backup.
#include "lib/command/command_frame.h"
#include "lib/tools/copies/program_signals.h"
#include "mmm-compat/mmm_restore/run_restore.h"

int main(int argc, char** argv)
{
    using namespace mmm;
    static constexpr auto name = "mmm_restore";
    const auto run = [](const restore::RestoreCommand& parsed) {
        copies::catch_signals();
        const auto tell = [](const std::string& line) { command::print_message(name, line); };
        const auto work = [&] {
            return with_json_failure(
                run_restore(parsed, tell, copies::was_told_to_end), parsed.json);
        };
        // A server that asks for no password ends with its terminal.
        return parsed.served.empty() ? copies::outlast_terminal(name, work) : work();
    };
    return command::run_main(
        name, restore::parse_restore_command(command::arguments_of(argc, argv), MMM_VERSION), run);
}

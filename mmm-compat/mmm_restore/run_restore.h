// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_restore does, from the command to what it says.
#pragma once

#include "lib/tools/copies/local_server.h"
#include "mmm-compat/mmm_restore/restore_command_line.h"

#include <string>
#include <vector>

namespace mmm::restore {

constexpr int exit_done = 0;
constexpr int exit_failed = 1;
constexpr int exit_usage = 2;

struct Outcome {
    std::string text = {};                  ///< for standard output
    std::vector<std::string> messages = {}; ///< for standard error
    int exit_status = exit_done;
};

using copies::Tell;

Outcome
run_restore(const RestoreCommand& command, const Tell& tell, const copies::Stopped& stopped);

} // namespace mmm::restore

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_backup does, from the command to what it says.
#pragma once

#include "lib/tools/copies/local_server.h"
#include "mmm-compat/mmm_backup/backup_command_line.h"

#include <string>
#include <vector>

namespace mmm::backup {

constexpr int exit_done = 0;
constexpr int exit_failed = 1;
constexpr int exit_usage = 2;
constexpr int exit_not_here = 3; ///< another host can be spared more easily, or this is the writer

struct Outcome {
    std::string text = {};                  ///< for standard output
    std::vector<std::string> messages = {}; ///< for standard error
    int exit_status = exit_done;
};

Outcome run_backup(const BackupCommand& command, const copies::Stopped& stopped);

} // namespace mmm::backup

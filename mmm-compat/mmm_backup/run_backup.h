// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_backup does, from the command to what it says.
#pragma once

#include "lib/command/command_frame.h"
#include "lib/tools/copies/local_server.h"
#include "mmm-compat/mmm_backup/backup_command_line.h"

#include <string>
#include <vector>

namespace mmm::backup {

using command::exit_done;
using command::exit_failed;
using command::failed;
using command::Outcome;

constexpr int exit_not_here = 3; ///< another host can be spared more easily, or this is the writer
constexpr int exit_partial = 4;  ///< the backup can be restored, but may lack data

Outcome
run_backup(const BackupCommand& command, const copies::Tell& tell, const copies::Stopped& stopped);

} // namespace mmm::backup

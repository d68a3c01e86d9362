// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_restore does, from the command to what it says.
#pragma once

#include "lib/command/command_frame.h"
#include "lib/tools/copies/local_server.h"
#include "mmm-compat/mmm_restore/restore_command_line.h"

#include <string>
#include <vector>

namespace mmm::restore {

using command::exit_done;
using command::exit_failed;
using command::failed;
using command::Outcome;
using copies::Tell;

Outcome
run_restore(const RestoreCommand& command, const Tell& tell, const copies::Stopped& stopped);

} // namespace mmm::restore

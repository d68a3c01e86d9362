// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Work that continues after the program that started it has exited.
#pragma once

#include "lib/base/result.h"

#include <functional>
#include <string>
#include <vector>

namespace mmm {

/// Runs `work` in a detached child process: own session, default signal handling and priority,
/// standard files on /dev/null, all other files closed except `kept_files`. This is needed because
/// Pacemaker kills an action's whole process group at its time-out, and waits until the action's
/// pipes are closed. `name` is the child's name in process lists (15 bytes).
/// `work` must end by itself. It must hold copies of what it needs, because the simulation runs it
/// long after the caller has returned.
Result<> run_in_background(
    const std::string& name, std::vector<int> kept_files, const std::function<void()>& work);

} // namespace mmm

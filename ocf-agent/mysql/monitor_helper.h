// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A helper process that keeps the database's client library loaded and runs the recurring monitors.
// Loading the library takes most of the CPU time of a monitor that finds no change. The helper is
// optional: without it the agent runs the monitor itself.
#pragma once

#include <optional>
#include <string>

namespace mmm::mysql {

/// Asks the helper to run the monitor that this process was started for, and returns the exit code.
/// Empty for other actions, or if the helper cannot do it: the caller must then run the action.
std::optional<int> ask_monitor_helper(int argc, char** argv);

/// The helper's main loop. Runs until it cannot listen any more, or until an agent exits before its
/// monitor is done, as when Pacemaker kills the agent at a time-out. Runs one monitor at a time, in
/// this process and with the agent's environment: most of the cost of a new process is setting up
/// its memory.
void help_monitors(const std::string& resource);

} // namespace mmm::mysql

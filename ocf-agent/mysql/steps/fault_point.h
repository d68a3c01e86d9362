// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Points between the steps of an action at which a test can kill the agent, as a crash or a
// time-out would.
#pragma once

#include <cstddef>
#include <string>

namespace mmm::mysql {

/// Kills this process with SIGKILL if the file /run/mmm-ha/mysql-RESOURCE.fault contains
/// "ACTION:STEP" for this point, and removes the file first. Only root can write the file. Without
/// the file this costs one system call. STEP 0 is before the first step; the highest is after the
/// last step.
void fault_point(const std::string& resource, const std::string& action, std::size_t step);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "report".
#pragma once

#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// Writes one archive, which only root can read and which replaces no file. No secret gets to the
/// disk on the way, and a signal leaves nothing behind.
Reply write_bug_report(const CommandLine& line, ControlCluster& cluster, const Limits& limits);

} // namespace mmm::control

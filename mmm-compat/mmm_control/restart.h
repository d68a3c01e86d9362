// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "restart <host>" and "restart --all".
#pragma once

#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// One host after the other goes through a standby, and has caught up before the next one. The
/// writer is moved away first. Each step is noted in the cluster, so the same command goes on where
/// an earlier one has ended. A signal lets a stopped server come back, but not during --pause.
Reply restart(const CommandLine& line, const CommandContext& context, const Limits& limits);

} // namespace mmm::control

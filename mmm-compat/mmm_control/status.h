// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "status [--json] [--watch [SECONDS]]".
#pragma once

#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// Changes nothing, and does not wait for a server that hangs. The reply is bad news unless all is
/// well. Its exit status is 1 when Pacemaker cannot be asked.
Reply status(const CommandLine& line, const CommandContext& context, const Limits& limits);

} // namespace mmm::control

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "switchover [<host>]".
#pragma once

#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// Moves the writer as move_role does, and answers with the new writer and the pause of the writes.
Reply switchover(const CommandLine& line, const CommandContext& context, const Limits& limits);

} // namespace mmm::control

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Answers "why": what the cluster would do, and why it does not do something else.
#pragma once

#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// One line per finding, the problems first; of one host when one is named. On a terminal long
/// lines are wrapped.
Reply why(const CommandLine& line, const CommandContext& context, const Limits& limits);

} // namespace mmm::control

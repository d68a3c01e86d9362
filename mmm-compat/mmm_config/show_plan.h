// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Looks at all hosts before any of them is changed, for "mmm_config plan".
#pragma once

#include "mmm-compat/mmm_config/run_command.h"

namespace mmm::config_tool {

/// The other hosts report by ssh, unless the command names files with their reports. Fails if
/// "host" or "apply" would refuse.
Outcome show_plan(const Wanted& wanted, const ShowPlan& command, const Surroundings& around);

} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Brings this host's description to all hosts by ssh, and runs there what an operator without ssh
// would type.
#pragma once

#include "mmm-compat/mmm_config/run_command.h"

#include <optional>

namespace mmm::config_tool {

/// Shows the plan of all hosts, asks once, and then runs "host", "cluster" and "apply". Nothing at
/// a site that goes host by host; `warnings` then says why, if ssh reaches some of its hosts.
std::optional<Outcome> apply_on_all_hosts(
    const Wanted& wanted,
    const Apply& command,
    const Surroundings& around,
    const Confirm& confirm,
    std::vector<std::string>& warnings);

} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Brings this host's description to all hosts by ssh, and runs there what an operator without ssh
// would type.
#pragma once

#include "mmm-compat/mmm_config/run_command.h"
#include "mmm-compat/mmm_config/whole_plan.h"

#include <optional>

namespace mmm::config_tool {

/// What is left to do, as "plan", "diff" and "apply" show it.
struct WorkLeft {
    WholePlan plan = {};
    std::string text = {};
    std::vector<std::string> changes = {}; ///< one line for each
    std::vector<std::string> of_hosts =
        {}; ///< those that do not change the cluster's configuration
    std::vector<std::string> obstacles = {}; ///< without WholePlan::before_apply
    std::vector<std::string> warnings = {};
};

/// Changes nothing. Empty at a site that does not use ssh.
std::optional<WorkLeft>
find_work_left(const Wanted& wanted, const Surroundings& around, bool is_verbose);

/// Shows that work, asks once, and then runs "host", "cluster" and "apply". Nothing at a site that
/// goes host by host; `warnings` then has ssh's message.
std::optional<Outcome> apply_on_all_hosts(
    const Wanted& wanted,
    const Apply& command,
    const Surroundings& around,
    const Confirm& confirm,
    std::vector<std::string>& warnings);

} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "mmm_config leave"; lib/tools/setup/leave_plan.h decides.
#pragma once

#include "mmm-compat/mmm_config/apply.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// The CIB without these resources, and without the constraints that name no others. Errors:
/// refused if a constraint or a tag ties another resource to them.
Result<std::string>
without_resources(const std::string& cib, const std::vector<std::string>& resources);

/// Shows the plan, asks, and hands all servers back to systemd. Goes on where an interrupted run
/// has stopped.
Outcome leave(const Leave& command, ThisHost& host, ConfigCluster& cluster, const Confirm& confirm);

} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The part of the writer's configuration that only ssh can check or bring to a new host.
#pragma once

#include "mmm-compat/mmm_config/host_reports.h"
#include "mmm-compat/mmm_config/whole_plan.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// An obstacle for each file or directory that the writer's options need, and a new host lacks.
std::vector<std::string>
find_missing_paths(const WholePlan& plan, const Reports& reports, HostShell& shell);

/// Leaves the options that no variable shows where the copy of the data will look for them.
Result<> deliver_writers_options(const WholePlan& plan, const Reports& reports, HostShell& shell);

} // namespace mmm::config_tool

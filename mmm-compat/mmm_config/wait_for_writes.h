// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out the option --wait of "mmm_config apply".
#pragma once

#include "mmm-compat/mmm_config/apply.h"

#include <chrono>
#include <string>

namespace mmm::config_tool {

/// A line that says where clients can write now, or that a standby is ready. Errors: what is
/// missing.
Result<std::string> check_writes(const model::ClusterView& view, Preflight& servers);

/// Repeats check_writes() until it succeeds, or the time is over.
Result<std::string> wait_for_writes(
    ThisHost& host, ConfigCluster& cluster, Preflight& servers, std::chrono::seconds limit);

} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "mmm_config alerts".
#pragma once

#include "mmm-compat/mmm_config/apply.h"

namespace mmm::config_tool {

/// Adds to Pacemaker's alert the databases and recipients that it lacks, and starts this node's
/// watch of the findings. Removes nothing, and may be repeated.
Outcome set_up_alerts(
    const SetUpAlerts& command, ThisHost& host, ConfigCluster& cluster, const Confirm& confirm);

} // namespace mmm::config_tool

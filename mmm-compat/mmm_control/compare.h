// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "compare": the data of the hosts against the writer's, or a standby's against its
// source's.
#pragma once

#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// Changes no data, except that --auto refills emptied MEMORY tables. Records each host's result in
/// the cluster's configuration.
Reply compare(const CommandLine& line, ControlCluster& cluster, const Limits& limits);

} // namespace mmm::control

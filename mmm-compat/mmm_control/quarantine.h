// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "quarantine <host>" and "quarantine --end <host>", on that host.
#pragma once

#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// Only --end changes something. The agent's account reads no table, so the definitions are asked
/// of the local server as root, and the writer's rows with an account of the operator's.
Reply quarantine(const CommandLine& line, ControlCluster& cluster, const Limits& limits);

} // namespace mmm::control

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A server that runs outside the cluster for a while, as during maintenance.
#pragma once

#include "tests/simulation/scheduler.h"

namespace simulation {

struct Host;

/// Stops Pacemaker on the host, and starts its server and its replication, with semi-sync on. When
/// `lasts` is over the server is shut down, unless it `keeps_running`, and Pacemaker starts again.
void start_by_hand(Host& host, Time lasts, bool keeps_running);

} // namespace simulation

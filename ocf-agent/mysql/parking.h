// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// After a network fault Pacemaker stops the resource, but the server is only parked: it keeps
// running with its cache, read-only, without a source and with its port closed. For the cluster
// that is a shutdown which has not ended yet (recovery/slow_stop.h), and the next start calls it
// off.
#pragma once

#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <sys/types.h>

namespace mmm::mysql {

/// For a stop. Returns false if the server must be shut down instead.
bool park_server(const ocf::Call& call, const Settings& settings, pid_t pid);

/// For a start. Opens the port of a parked server again, once the host has a lease. Does nothing if
/// no server is parked. Errors: those of begin_lease().
Result<> unpark_server(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql

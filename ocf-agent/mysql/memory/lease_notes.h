// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the agent's actions and the monitoring daemon share about the writer's lease, in files below
// /run.
#pragma once

#include "lib/base/result.h"

#include <cstdint>
#include <string>

namespace mmm::mysql {

/// Records that the cluster has just run an action on this host.
void note_action(const std::string& resource);

/// Returns the time of the last action, in milliseconds of the host's uptime; 0 if none is
/// recorded.
std::int64_t last_action_ms(const std::string& resource);

/// Records why the daemon makes the writer read-only.
Result<> note_lease_end(const std::string& resource, const std::string& why);

/// Returns that reason. Empty if the daemon has not made the server read-only since its last
/// promotion or start.
std::string lease_end(const std::string& resource);
/// When, since the epoch; 0 if unknown.
std::int64_t lease_end_ms(const std::string& resource);

void forget_lease_end(const std::string& resource);

} // namespace mmm::mysql

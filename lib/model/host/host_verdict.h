// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What follows from a host's state: the reason in words, and the promotion score. Pure.
#pragma once

#include "lib/model/host/host_state.h"

#include <optional>
#include <string>

namespace mmm::model {

/// Returns one line. It contains no running times, because each new text is written to the cluster.
Reason reason_of(const HostMemory& memory, const HostObservation& seen, const StateRules& rules);

/// True if the server runs, but clients have been unable to reach it for more than a moment.
bool is_unreached(const HostMemory& memory, const HostObservation& seen);

std::optional<int>
score_of(const HostMemory& memory, const HostObservation& seen, const StateRules& rules);

} // namespace mmm::model

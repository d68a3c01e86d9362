// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The line with which "status" and "why" mention a failover of the last day. Pure.
#pragma once

#include "lib/model/history/move_history.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::model {

/// "40 s ago", in the largest unit that still gives two or more.
std::string age_in_words(std::int64_t seconds);

/// Describes the last failover among the moves (oldest first). Empty if there was none within a
/// day before `now`, which is in seconds since the epoch.
std::string recent_failover(const std::vector<MoveEntry>& moves, std::int64_t now);

} // namespace mmm::model

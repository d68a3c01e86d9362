// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a candidate catches up with the writer while writes continue, and what that means for a
// switchover. Pure.
#pragma once

#include "lib/model/server/server_activity.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

/// Catching up is measured in rounds. A round lasts until the candidate has applied what the writer
/// had when the round began. Clients would have waited that long if the writer had become read-only
/// then.
struct CatchUp {
    /// Duration of the round that ended with the last check; empty while a round is in progress.
    std::optional<std::chrono::milliseconds> round;
    /// Duration of the previous round.
    std::optional<std::chrono::milliseconds> earlier_round;
    /// How long the latest round has lasted so far.
    std::chrono::milliseconds waited{0};
    /// How far the candidate is behind the writer: in transactions, or without GTID in binlog
    /// bytes. Empty if that cannot be computed from the positions.
    std::optional<std::uint64_t> backlog;
    std::optional<std::uint64_t> earlier_backlog; ///< at the start of the last check
    std::uint64_t applied_per_second = 0;
    bool counts_bytes = false;
    /// Queried only if the candidate is slow.
    ApplierWork work;
};

/// Returns how long clients would wait for the candidate if the writer became read-only now. Empty
/// while the candidate makes no progress.
std::optional<std::chrono::milliseconds> predicted_wait(const CatchUp& seen);

/// True if a switchover may begin. During the demotion the candidate applies the rest while writes
/// continue.
bool is_near_enough_to_move(const CatchUp& seen);

enum class Demotion {
    close,
    wait,
    /// The candidate applies, but the clients write just as fast: delay their commits a little.
    slow_down
};

/// `is_slowest`: the clients are already throttled to the limit.
Demotion judge_catch_up(const CatchUp& seen, bool is_slowest);

/// One line: how far the host is behind, how fast it applies, and what holds it up.
std::string describe(const std::string& host, const CatchUp& seen);

} // namespace mmm::model

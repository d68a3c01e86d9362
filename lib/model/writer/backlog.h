// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a candidate catches up with the writer while writes go on, and what follows for a planned
// move. Pure.
#pragma once

#include "lib/model/server/server_activity.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

/// A round lasts until the candidate has applied what the writer had at the round's beginning.
/// Clients would have waited that long, had the writer been closed then.
struct CatchUp {
    /// Of the round that has ended with the last look; nothing while a round goes on.
    std::optional<std::chrono::milliseconds> round;
    /// Of the round before.
    std::optional<std::chrono::milliseconds> earlier_round;
    /// For how long the last round has gone on.
    std::chrono::milliseconds waited{0};
    /// What the candidate lacks of the writer's: transactions, or without GTID bytes of the log.
    /// Nothing when the positions do not tell.
    std::optional<std::uint64_t> backlog;
    std::optional<std::uint64_t> earlier_backlog; ///< at the beginning of the last look
    std::uint64_t applied_per_second = 0;
    bool counts_bytes = false;
    /// Asked for only when the candidate is slow.
    ApplierWork work;
};

/// For how long clients would wait for the candidate if the writer were closed now. Nothing while
/// the candidate gets no further.
std::optional<std::chrono::milliseconds> predicted_wait(const CatchUp& seen);

/// A planned move may begin: the demotion makes up for the rest while writes go on.
bool is_near_enough_to_move(const CatchUp& seen);

enum class Demotion {
    close,
    wait,
    /// The candidate applies, but the clients are as fast: hold their commits a little.
    slow_down
};

/// `is_slowest`: the clients are slowed down as far as they will be.
Demotion judge_catch_up(const CatchUp& seen, bool is_slowest);

/// One line: how far the host is behind, how fast it applies, and what holds it up.
std::string describe(const std::string& host, const CatchUp& seen);

} // namespace mmm::model

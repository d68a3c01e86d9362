// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A replica's lag is the age of the oldest transaction of the writer that it has not applied.
// Seconds_Behind_Master knows only what has been received, and trusts two clocks. So the replica
// notes by its own uptime where the writer stood, and sees when it has got there itself. Pure.
#pragma once

#include "lib/model/server/server_facts.h"

#include <cstdint>
#include <deque>
#include <optional>

namespace mmm::model {

/// The attribute "behind" is this word if the server's own figure is right; otherwise it is the
/// seconds, or "unknown".
constexpr const char* lag_as_reported = "as-reported";

/// How far a writer had got.
struct WritersPosition {
    Transactions executed;
    LogPlace place; ///< only without GTIDs

    static WritersPosition of(const ServerFacts& writer);
    [[nodiscard]] bool is_applied_by(const ServerFacts& replica) const;
    [[nodiscard]] bool is_received_by(const ServerFacts& replica) const;
};

/// The writer is asked only now and then, so the lag lies between two values.
struct LagBounds {
    std::int64_t at_ms = 0;       ///< when they were measured
    std::int64_t answered_ms = 0; ///< when the writer has last answered
    std::int64_t least_ms = 0;
    /// Empty until the replica has reached any position that it has seen on this writer.
    std::optional<std::int64_t> most_ms = {};
};

class WritersTrail {
public:
    explicit WritersTrail(std::int64_t now_ms)
        : answered_ms_(now_ms)
    {
    }

    void add(WritersPosition position, std::int64_t now_ms);
    LagBounds measure(const ServerFacts& replica, std::int64_t now_ms);

private:
    struct Mark {
        WritersPosition position;
        std::int64_t at_ms = 0;
    };

    std::deque<Mark> unapplied_;
    std::optional<std::int64_t> applied_ms_; ///< the time of the newest mark that is applied
    std::int64_t answered_ms_;
};

/// The server's own figure, corrected where it contradicts the bounds; empty if the lag is unknown.
/// `exceeded` is max_backlog while the host counts as too far behind: it then has to prove that it
/// is back within that limit.
std::optional<std::int64_t> lag_within(
    const LagBounds& bounds,
    const ReplicationLink& link,
    std::optional<std::int64_t> exceeded,
    std::int64_t now_ms);

} // namespace mmm::model

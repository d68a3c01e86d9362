// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How long a master would need to apply what it lacks, if the writer were lost now. It measures
// that by itself, since one look tells neither its speed, nor a lasting backlog from one large
// transaction. Pure.
#pragma once

#include "lib/model/host/replica_lag.h"
#include "lib/model/server/server_facts.h"

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

/// The attribute "backlog".
struct BacklogReport {
    std::int64_t seconds = 0;
    /// False while it applies one long transaction, or has just begun to lag. It may need longer.
    bool is_measured = true;
    /// If it has been falling behind: the least of `seconds` in the last looks. Otherwise 0.
    std::int64_t lasting_seconds = 0;
    std::string cause = {}; ///< of a lasting backlog, for people; may be empty
    std::string next = {};
    /// How long Corosync takes to notice a lost host; 0 if unknown. Only root can ask Corosync, and
    /// the programs for monitoring do not run as root.
    std::int64_t notice_ms = 0;

    [[nodiscard]] std::string to_text() const;
    static std::optional<BacklogReport> parse(std::string_view text);

    bool operator==(const BacklogReport&) const = default;
};

class BacklogWatch {
public:
    /// Call this every few seconds. `replica` has its corrected lag (lag_within()). Empty if that
    /// is unknown.
    std::optional<BacklogReport>
    look(const WritersPosition& writer, const ServerFacts& replica, std::int64_t now_ms);

private:
    /// A look at which the replica had applied something since the look before.
    struct Advance {
        std::int64_t at_ms = 0;
        std::uint64_t applied = 0; ///< transactions since the last advance
        std::uint64_t left = 0;    ///< transactions; if they cannot be counted, seconds of lag
        std::int64_t seconds = 0;
    };

    [[nodiscard]] std::optional<std::int64_t> seconds_for(std::uint64_t transactions) const;

    std::optional<WritersPosition> applied_;
    std::deque<Advance> advances_;
    std::optional<std::int64_t> behind_since_ms_;
    bool falls_behind_ = false;
};

} // namespace mmm::model

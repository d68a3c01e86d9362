// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the commits of the writer's clients wait, and since when. This is measured: no commit
// completes between two checks. The cause is added if the server shows one. Pure.
#pragma once

#include "lib/model/server/server_activity.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct CommitWait {
    enum class Cause { no_replica, silent_replica, lock, unknown, large_commit };

    std::int64_t since = 0; ///< seconds since the epoch
    Cause cause = Cause::unknown;
    /// For an unknown cause, the first of suspects_of_stall(): "session 42 of app@10.0.0.5".
    std::string suspect = {};

    /// For the node attribute "waiting".
    [[nodiscard]] std::string to_text() const;
    /// Parses the output of to_text(); empty for any other text.
    static std::optional<CommitWait> parse(std::string_view text);

    bool operator==(const CommitWait&) const = default;
};

/// "since no replica is connected that acknowledges them"
std::string describe(const CommitWait& wait);

/// "session 42 of app@10.0.0.5"
std::string session_of(const RunningStatement& statement);

/// The statements that may hold up commits which have waited for `lasted`, the likeliest first.
std::vector<RunningStatement>
suspects_of_stall(const StalledWrites& stalled, std::chrono::milliseconds lasted);

/// The wait that has lasted until `now` (seconds since the epoch), with its suspect.
CommitWait commit_wait_of(
    CommitWait::Cause cause,
    const StalledWrites& stalled,
    std::chrono::milliseconds lasted,
    std::int64_t now);

/// `threads` of the server have computed for `time` without a pause. True if the other statements
/// cannot account for all of them.
bool is_commit_computing(
    const StalledWrites& stalled, unsigned threads, std::chrono::milliseconds time);

/// For how long commits may wait before that is an alarm. A large transaction takes its time to
/// reach the log and a replica, which harms nobody unless other commits queue behind it.
std::chrono::milliseconds tolerated_wait(const StalledWrites& stalled);

/// The state kept from one check of the writer to the next. Times are milliseconds of uptime.
struct CommitWatch {
    std::string progress = {}; ///< changes whenever a commit completes
    std::int64_t unchanged_since_ms = 0;
    std::int64_t listed_at_ms = 0; ///< when the sessions were last listed
    std::optional<CommitWait> wait = std::nullopt;
    /// Since when every session list has shown stalled writes; 0 if the last list showed none.
    std::int64_t stalled_since_ms = 0;
    /// One of those lists has shown a large commit. Another may fall into one of its pauses.
    bool was_large = false;

    /// For how long no replica has acknowledged a commit that waits; 0 when none waits.
    [[nodiscard]] std::int64_t
    unacknowledged_ms(const ServerFacts& facts, std::int64_t uptime_ms) const;

    bool operator==(const CommitWatch&) const = default;
};

struct CommitLook {
    const ServerFacts& facts;
    /// Empty if the sessions were not listed.
    std::optional<StalledWrites> stalled;
    std::int64_t uptime_ms = 0;
    std::int64_t now = 0; ///< seconds since the epoch
};

/// True if nothing was committed, so only the session list can show whether clients are trying.
/// Listing thousands of sessions is costly, so it is skipped while the writer commits.
bool needs_sessions(const CommitWatch& before, const ServerFacts& facts, std::int64_t uptime_ms);

CommitWatch watch_commits(CommitWatch before, const CommitLook& look);

} // namespace mmm::model

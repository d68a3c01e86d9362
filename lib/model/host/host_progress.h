// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The progress of work on a host that takes longer than a cluster action may. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/server_facts.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

struct HostProgress {
    enum class Work {
        applying, ///< the host applies its relay log before it can be promoted
        starting, ///< crash recovery, loading of the buffer pool: nobody can log in yet
        stopping, ///< the server writes its changed pages; for Pacemaker it has stopped
        pausing   ///< the server cannot start, and the next attempt is put off
    };

    Work work = Work::applying;
    std::int64_t since = 0; ///< seconds since the epoch
    /// For `applying`: the GTID set to reach; without GTID, a position in the source's binary log.
    Transactions goal;
    LogPlace goal_place;
    /// For `applying`: how many transactions were left at the last count, and when that was.
    /// Without GTID: bytes of the source's binlog.
    std::uint64_t left = 0;
    std::int64_t counted_at = 0;

    /// One line without blanks, for a node attribute.
    [[nodiscard]] std::string to_text() const;

    /// Parses the output of to_text(). Errors: malformed_input.
    static Result<HostProgress> parse(std::string_view text);

    bool operator==(const HostProgress&) const = default;
};

/// Returns what a server still has to apply. Empty if it has applied all it received, or makes no
/// progress: its applier is stopped, has failed, or waits because of a configured delay.
std::optional<HostProgress> find_unapplied(const ServerFacts& facts, std::int64_t now);

/// Returns the updated progress; empty if the server has reached the goal or makes no progress.
std::optional<HostProgress>
progress_of(const HostProgress& before, const ServerFacts& facts, std::int64_t now);

/// "applies what it received: 458 transactions up to 0-1-500 are left".
std::string describe(const HostProgress& progress);

} // namespace mmm::model

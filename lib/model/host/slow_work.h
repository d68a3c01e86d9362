// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pacemaker plans nothing new while an action runs. These rules keep a host whose server is slow to
// start or to stop, or cannot start at all, out of the way of the others. Pure.
#pragma once

#include <chrono>
#include <cstdint>

namespace mmm::model {

/// What a host sees of the other masters while its own start or stop is under way.
struct WriterOutlook {
    bool has_writer = false; ///< a writable server answers, and its host has not given up the role
    bool had_writer = false; ///< that was so earlier in this action
    bool has_candidate = false; ///< by its score another master could be promoted now
    /// A promotion without this host could lose what only this host has, with nothing to prevent
    /// that: the whole cluster is starting, with durability=available.
    bool may_hold_last_writes = false;
};

/// True if the action should end, and leave its work to a process in the background.
bool holds_up_a_writer(const WriterOutlook& seen);

/// The starts of a server that have failed in a row. Times are in milliseconds of uptime.
struct FailedStarts {
    std::int64_t count = 0;
    std::int64_t first_ms = 0;
    std::int64_t last_ms = 0;
};

/// Each attempt costs Pacemaker's log about 40 kB, and several of its 4000 scheduler inputs.
constexpr std::chrono::seconds longest_start_pause{300};

/// Returns the series with one more failure. After a long time without one, a new series begins.
FailedStarts with_failed_start(FailedStarts before, std::int64_t now_ms);

/// How long the next start waits beyond failure-timeout. The first attempts do not wait, because
/// their cause may pass by itself.
std::chrono::seconds pause_before_start(const FailedStarts& failed);

} // namespace mmm::model

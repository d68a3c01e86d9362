// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which connections of a pool may still send statements before a switchover, so that each is
// closed between two transactions. Pure.
#pragma once

#include "lib/model/server/server_activity.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

namespace mmm::model {

struct DrainLook {
    /// Only those whose statements can be kept waiting.
    std::vector<ClientSession> sessions;
    std::vector<UnfinishedTransaction> transactions;
    std::chrono::milliseconds elapsed{}; ///< since the first look
    /// By the clients' ports: the time since either side has last sent data.
    std::map<std::uint16_t, std::chrono::milliseconds> quiet = {};
};

/// The ports of the clients that run a long read. Such a session holds nothing, and has had the
/// second that a request gets. Nobody waits for it, whatever drain_timeout is.
std::set<std::uint16_t> long_reads_in(const DrainLook& look);

struct DrainStep {
    /// The clients' ports whose statements pass. All others wait.
    std::set<std::uint16_t> finishing;
    /// Commits must be delayed from now on: a busy client leaves no other moment in which to stop
    /// it.
    bool delays_commits = false;
    /// A statement runs that may have written, or a transaction may finish.
    bool waits = false;
    /// Idle sessions whose transactions will not finish. Running writes may wait for their locks.
    std::vector<ClientSession> given_up;
};

/// `before` is the step after the last look.
DrainStep
plan_drain_step(const DrainLook& look, const DrainStep& before, std::chrono::milliseconds patience);

} // namespace mmm::model

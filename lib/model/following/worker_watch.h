// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides when a replica's parallel workers pause, and when they come back. Workers can fail at
// transactions that one thread applies, or retry them so often that one thread is faster. Pure.
#pragma once

#include "lib/model/server/server_facts.h"

#include <cstdint>
#include <string>

namespace mmm::model {

/// How a server applies transactions.
struct Workers {
    /// The value of the variable that Server::restart_applier() sets.
    std::string setting;
    /// The value with which the server applies one transaction after the other.
    std::string serial_setting;
    bool is_parallel = false;
    std::uint64_t retries = 0; ///< of transactions that have met a deadlock or a lock time-out
    /// slave_rows_search_algorithms of MySQL before 8.3, if it has HASH_SCAN; otherwise empty. That
    /// changes the rows of a table without a primary key in another order than the writer has, and
    /// can stop at a unique key.
    std::string hash_scan = {};
};

/// What one look keeps for the next. Times are milliseconds of uptime.
struct WorkerWatch {
    /// Workers::setting from before the pause; empty unless the workers pause.
    std::string paused_setting = {};
    std::string paused_hash_scan = {}; ///< the same of Workers::hash_scan
    std::int64_t changed_at_ms = 0;    ///< when the last pause began or ended
    std::int64_t pause_ms = 0;         ///< how long that pause lasts at least
    /// Transactions a second before a pause for retries; 0 in a pause after a failure.
    std::uint64_t parallel_rate = 0;
    bool was_slower = false; ///< the last pause has slowed the replica down

    std::int64_t looked_at_ms = 0;
    Transactions executed = {};
    std::uint64_t retries = 0;
    std::int64_t lag_seconds = 0;

    bool operator==(const WorkerWatch&) const = default;
};

enum class WorkerChange { none, pause, resume };

struct WorkerDecision {
    WorkerChange change = WorkerChange::none;
    WorkerWatch watch;
    std::string reason = {};
    std::string setting = {};    ///< for Server::restart_applier()
    std::string row_search = {}; ///< the same; empty if it stays as it is
};

/// True if the applier has stopped at an error that parallel workers can cause.
bool may_have_failed_in_parallel(const ServerFacts& replica);

/// False while decide_workers() would change nothing, so that the server need not be asked.
bool needs_look_at_workers(const ServerFacts& replica, const WorkerWatch& watch);

WorkerDecision decide_workers(
    const ServerFacts& replica, const Workers& workers, WorkerWatch watch, std::int64_t now_ms);

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Without GTID: finds where a replica of the old writer continues in the new writer's binlog. Pure.
//
// Two positions correspond if the same data precedes them. One such pair is known from the moment
// the new writer became writable: how far it had executed the old writer's binlog, and where its
// own binlog ended. A replica logs what it executes (log_slave_updates) in the order of execution,
// so other pairs are found by counting. Let the old writer's binlog have K transactions between the
// replica's position and the known one. These are the last K that the new writer logged before it
// became writable. Or they are the first K after that, if the replica got them through the old
// writer, which already replicated from the new one.
//
// The position comes from counting, not from matching. Thousands of INSERTs may look alike in SHOW
// BINLOG EVENTS, so a search for "the same transaction" could find any of them. Transactions are
// compared only to detect what would make the count wrong:
//   - another server's transaction in between (it has another server_id);
//   - a transaction that is logged as two or not at all (the sequences shift against each other);
//   - a position inside a transaction;
//   - a log that was purged, skipped or lost in a crash.
// Some transactions before the position are compared too, if the log has them, because a shift also
// shows there. One case shows in no log: an operator has skipped one of many identical-looking
// transactions on the new writer (sql_slave_skip_counter). Replication was then already broken by
// hand, and the difference stays what it was.
#pragma once

#include "lib/base/result.h"
#include "lib/model/log/event_groups.h"

#include <cstddef>
#include <string>

namespace mmm::model {

/// A position in the old writer's binlog and the corresponding position in the new writer's.
struct PlacePair {
    LogPlace in_old;
    LogPlace in_new;

    bool operator==(const PlacePair&) const = default;
};

struct Relocation {
    std::string old_writer;
    std::string new_writer;
    std::uint32_t old_server_id = 0;
    std::uint32_t new_server_id = 0;
    /// How far the replica has executed the old writer's binlog. Its applier must be stopped.
    LogPlace executed;
    PlacePair known;
    /// The old writer's events between `executed` and known.in_old; either position may be the
    /// earlier one. The events are from its binary log, or from the relay log of any of its
    /// replicas.
    LogExcerpt old_log;
    /// The new writer's binary log: up to known.in_new if the replica is behind the known position,
    /// from known.in_new on if the replica is ahead.
    LogExcerpt new_log;
};

/// Returns the position in the new writer's binlog that corresponds to `executed`. Errors: refused,
/// with the reason, whenever the result is uncertain.
Result<LogPlace> locate(const Relocation& relocation);

/// Returns the position in the source's binlog after the last complete transaction in a relay log.
/// The excerpt must start at the applier's position (applier_place, with executed_place as
/// `begin`).
LogPlace last_complete_place(const LogExcerpt& relay_log);

/// Describes the transactions in a binary log that originated on its own server: their count and
/// the first one. Empty if there are none. Errors: refused if part of the log cannot be
/// interpreted.
Result<std::string> own_writes(const LogExcerpt& binary_log);

} // namespace mmm::model

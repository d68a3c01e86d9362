// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The history of writer moves as every node keeps it: what happened when, at whose request, and
// what it cost. Pure.
#pragma once

#include "lib/base/result.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace mmm::model {

enum class MoveKind {
    first,   ///< the cluster had no writer before
    planned, ///< a switchover: the old writer was healthy and was made read-only
    failover ///< the old writer was lost
};

std::string_view to_text(MoveKind kind);

/// Fields of a line, as names and values, that a later version wrote and this one only preserves.
using UnknownFields = std::vector<std::pair<std::string, std::string>>;

/// From the last sign of life of a writer whose host was lost, until a commit could return.
struct Outage {
    std::int64_t detection_ms = 0; ///< Corosync's token and consensus
    std::int64_t fencing_ms = 0;
    std::int64_t promotion_ms = 0;

    [[nodiscard]] std::int64_t total_ms() const { return detection_ms + fencing_ms + promotion_ms; }

    bool operator==(const Outage&) const = default;
};

struct MoveEntry {
    std::uint64_t number = 0; ///< the term number, as in WriterRecord; 1 is the first
    std::int64_t time_ms = 0; ///< when the new writer became writable, since the epoch
    MoveKind kind = MoveKind::first;
    std::string who;  ///< "root by mmm_control on M2", or "cluster"
    std::string from; ///< empty for the first writer
    std::string to;
    std::string closed_at; ///< the old writer's GTID set when made read-only; empty if unknown
    std::string opened_at; ///< the new writer's GTID set when it became writable
    /// The time from when the old writer became read-only, or its host fell silent, until a commit
    /// could first return.
    std::optional<std::int64_t> interruption_ms;
    std::vector<std::string> possible_loss; ///< what may be missing, a line each; empty: nothing
    std::vector<std::string> overrides;     ///< what an operator overrode, a line each
    std::string settled = {};               ///< how it later turned out that nothing is missing
    /// True if no commit could return yet when the entry was written. The new writer then reports
    /// the move again.
    bool is_unfinished = false;
    std::optional<Outage> outage = {};
    UnknownFields unknown;

    /// True if Pacemaker has promoted the writer once more, while writes went on.
    [[nodiscard]] bool has_changed_nothing() const
    {
        return from == to && kind == MoveKind::planned && interruption_ms == 0 &&
               possible_loss.empty() && overrides.empty();
    }

    bool operator==(const MoveEntry&) const = default;
};

/// Transactions that one host had and the writer lacked, and what became of them.
struct LossEntry {
    enum class Fate { rolled_back, quarantined };

    std::int64_t time_ms = 0; ///< since the epoch
    std::string host;
    std::string transactions; ///< in the GTID format of MySQL or MariaDB
    std::uint64_t count = 0;  ///< 0 if not counted
    Fate fate = Fate::quarantined;
    std::string archive; ///< file on that host that keeps them; empty for none
    /// The term in which the host wrote them as the writer; 0 if it did not, or if that is unknown.
    std::uint64_t term = 0;
    UnknownFields unknown;

    bool operator==(const LossEntry&) const = default;
};

std::string_view to_text(LossEntry::Fate fate);

/// The cluster itself has given a host new data.
struct RebuildEntry {
    std::int64_t time_ms = 0; ///< since the epoch
    std::string host;
    std::string from;
    std::string cause;
    std::string kept = {}; ///< where on the host its old data stays; empty if that is removed
    UnknownFields unknown = {};

    bool operator==(const RebuildEntry&) const = default;
};

/// Anything else that a post-mortem needs: a failure, a refusal, an operator's order, a return.
struct EventEntry {
    std::int64_t time_ms = 0; ///< since the epoch
    std::string host;         ///< that has seen it
    std::string text;
    bool stops_writes = false;

    bool operator==(const EventEntry&) const = default;
};

using HistoryEntry = std::variant<MoveEntry, LossEntry, RebuildEntry, EventEntry>;

/// The entry as one line without a line break: "move number=3 time=... who=root%20by...". Blanks,
/// control characters, '%' and '=' in values are percent-encoded.
std::string print_entry(const HistoryEntry& entry);

/// Parses the output of print_entry(). Unknown fields are kept. Errors: malformed_input, naming the
/// part; also for a line of an unknown kind.
Result<HistoryEntry> parse_entry(std::string_view line);

/// Returns the text of a history file with one entry added, cut to at most `limit` lines. An entry
/// for the same move (number, writer, time) is replaced. The same loss (host, transactions, fate)
/// is kept only once. A former writer's loss stands behind the move that ended its term, and
/// corrects that move's claim that nothing was lost. An incomplete last line is dropped, and lines
/// of unknown kinds are kept.
std::string add_to_history(std::string_view text, const HistoryEntry& entry, std::size_t limit);

/// Returns the move that ended the term `own` of `host`, with its possible loss marked as settled.
/// For use when the host is back with all its writes, and the writer has them too. Empty if there
/// is no such move with a possible loss.
std::optional<MoveEntry>
settled_move(const std::vector<HistoryEntry>& history, const std::string& host, std::uint64_t own);

/// Returns the host that the history should name as the writer before `move`. That is `move.from`,
/// unless `move.to` follows itself after a term that ended before it was reported: the history
/// would then never show that the writer has changed.
std::string writer_before(const MoveEntry& move, const std::vector<HistoryEntry>& history);

/// True if the history contains this same move.
bool has_move(const std::vector<HistoryEntry>& history, const MoveEntry& move);

/// True if a move comes after every move in the history, by its number or by its time.
bool is_new_move(
    const std::vector<HistoryEntry>& history, std::uint64_t number, std::int64_t time_ms);

/// Returns the entries of a history file, oldest first. Unreadable lines are skipped.
std::vector<HistoryEntry> parse_history(std::string_view text);

/// Returns a table of moves, newest last. Indented under each move are its positions, what may be
/// missing, what was overridden, and losses found afterwards. `local_time` formats seconds since
/// the epoch.
std::string render_history(
    const std::vector<HistoryEntry>& entries, std::string (*local_time)(std::int64_t seconds));

/// The same for programs: one object with the lists "moves" and "losses", and "rebuilds" and
/// "events" if there were any; times in milliseconds since the epoch, null for unknown.
std::string render_history_json(const std::vector<HistoryEntry>& entries);

/// The move with this number and all that belongs to it, in the order of time. The number after the
/// last one gives what has happened since.
std::vector<HistoryEntry>
incident_of(const std::vector<HistoryEntry>& entries, std::uint64_t number);

/// The result of incident_of() for people, a line for each moment.
std::string render_incident(
    const std::vector<HistoryEntry>& entries, std::string (*local_time)(std::int64_t seconds));

/// 0 without a move.
std::int64_t time_of_last_move(const std::vector<HistoryEntry>& entries);

/// When the writes on `writer` first stopped after the last move, if an event tells.
std::optional<std::int64_t>
end_of_writes(const std::vector<HistoryEntry>& entries, const std::string& writer);

/// The last `count` moves, and the losses that were found since the first of them.
std::vector<HistoryEntry> last_moves(std::vector<HistoryEntry> entries, std::size_t count);

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Determines from the cluster's records which host was the last writer. Pure.
#pragma once

#include "lib/model/history/move_history.h"
#include "lib/model/term/writer_record.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// The records of one database.
struct Terms {
    /// The last term of each host that has been the writer, from the cluster's configuration.
    std::vector<WriterRecord> recorded;
    /// The same, as the hosts report it after becoming writable. Only a released version of mmm-ha
    /// reports a term that is not recorded yet.
    std::vector<WriterRecord> told = {};

    /// Returns the term with the highest number; empty before the first writer.
    [[nodiscard]] std::optional<WriterRecord> last() const;

    /// Returns the last term if it is later than last(), by `told` or by one of `marks`. Its record
    /// was removed or replaced then, so the result is without_promises().
    [[nodiscard]] std::optional<WriterRecord> forgotten(const std::vector<TermMark>& marks) const;

    /// True if each of these hosts is known to record its term before it becomes writable.
    [[nodiscard]] bool are_written_first(const std::vector<std::string>& hosts) const;

    /// Returns a term number above all numbers in `recorded`, `told` and the history.
    [[nodiscard]] std::uint64_t next_number(const std::vector<HistoryEntry>& history) const;
};

/// Returns the record with the higher number. Two terms share a number only if a released version
/// lost its writer before any other host knew of the move. The timestamps decide then.
std::optional<WriterRecord>
later_of(std::optional<WriterRecord> one, std::optional<WriterRecord> other);

/// Copies the losses of the previous term to `next`, unless the history already has that term.
void inherit_untold_losses(
    WriterRecord& next, const WriterRecord& last, const std::vector<HistoryEntry>& history);

/// For a record that may be an older version: returns it without all that would allow a failover
/// while its writer is away. The writer's next survey gives that back (writer/survey.h).
WriterRecord without_promises(WriterRecord term);

/// Returns the record that an active writer must write again, because the configuration has lost
/// its term `own`, or has an older version than one of `marks`. Empty if nothing is lost.
std::optional<WriterRecord> term_to_record_again(
    const WriterRecord& own, const Terms& terms, const std::vector<TermMark>& marks = {});

/// True if `record` is the move directly after `last_known`. Numbering restarts when an operator
/// removes the records; a record from before that restart follows nothing.
bool follows_directly(const WriterRecord& record, const WriterRecord& last_known);

/// Returns the last move in a host's history as a record, if that move is later than `record`. This
/// is needed because a writer that is lost right after its promotion takes its report of the term
/// with it. Empty if the history lacks the move of `record` itself, since it may then be another
/// cluster's history. Fields that a history lacks are copied from `record` (durability, events) or
/// left empty.
std::optional<WriterRecord>
record_behind(const WriterRecord& record, const std::vector<HistoryEntry>& history);

/// True if the term that a host reports (`told`) began after the last move in the history. A host
/// keeps reporting its last term when it is no longer the writer. Numbering restarts when an
/// operator removes the records; the timestamps decide then.
bool is_new_opening(const WriterRecord& told, const std::vector<HistoryEntry>& history);

} // namespace mmm::model

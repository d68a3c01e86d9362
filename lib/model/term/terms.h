// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Who was the writer last: the one answer, from what the cluster remembers. Pure.
#pragma once

#include "lib/model/history/move_history.h"
#include "lib/model/term/writer_record.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// The records of one database.
struct Terms {
    /// The last term of each host that has been the writer, as the configuration has it.
    std::vector<WriterRecord> recorded;
    /// The same as the hosts tell it when they have opened. Only a released version tells of a term
    /// that is not recorded yet.
    std::vector<WriterRecord> told = {};

    /// The term with the highest number; nothing before the first writer.
    [[nodiscard]] std::optional<WriterRecord> last() const;

    /// Each of these hosts is known to record a term before it opens.
    [[nodiscard]] bool are_written_first(const std::vector<std::string>& hosts) const;

    /// A number that no record, no opening and no move of the history has.
    [[nodiscard]] std::uint64_t next_number(const std::vector<HistoryEntry>& history) const;
};

/// The record with the higher number. Two terms have one number only when a released version lost
/// its writer before anybody knew of the move: then the clocks are all there is to go by.
std::optional<WriterRecord>
later_of(std::optional<WriterRecord> one, std::optional<WriterRecord> other);

/// Adds to `next` the losses of the term before, unless the history has told of them.
void inherit_untold_losses(
    WriterRecord& next, const WriterRecord& last, const std::vector<HistoryEntry>& history);

/// What an open writer has to record again, because an older configuration has replaced the one
/// with its term `own`; nothing when the term is there, or when an operator has removed all
/// records. The writer's doubts are lost with the record, so the term promises nothing until the
/// next survey.
std::optional<WriterRecord> term_to_record_again(const WriterRecord& own, const Terms& terms);

/// Whether a move came right after the last one that is known. Numbers begin anew when an operator
/// has removed the records: an old one of the time before comes after nothing.
bool follows_directly(const WriterRecord& record, const WriterRecord& last_known);

/// The last move of a host's history as a record, when the history goes on behind this record: a
/// writer that is lost right after its promotion takes what it told of it along. Nothing when the
/// history has not the move of the record itself, since then it may be that of another cluster.
/// What a history does not tell is as in the record (durability, events), or empty.
std::optional<WriterRecord>
record_behind(const WriterRecord& record, const std::vector<HistoryEntry>& history);

/// Whether a host that tells of this opening has become the writer since the last move that the
/// history has. A host goes on telling of its last opening when it is the writer no more. Numbers
/// begin anew when an operator has removed the records: then the time tells.
bool is_new_opening(const WriterRecord& told, const std::vector<HistoryEntry>& history);

} // namespace mmm::model

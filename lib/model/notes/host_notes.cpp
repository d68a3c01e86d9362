// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/notes/host_notes.h"

#include "lib/model/gtid/number_gap.h"

#include <utility>

namespace mmm::model {

Unsynced Unsynced::merged_with(const Unsynced& later) const
{
    return {
        later.commits.empty() ? commits : later.commits,
        later.relay_log.empty() ? relay_log : later.relay_log,
        is_in_memory || later.is_in_memory};
}

void HostNotes::opened(OwnTerm begun)
{
    term = std::move(begun);
    term.is_last = true;
    has_lost_own = false;
    has_crashed = false;
    rolled_back = {};
    crashed_log.reset();
    has_other_data = false;
    is_data_unknown = false;
    if (const auto& record = term.record) {
        seen_term = record->mark();
        data = data.value_or(OwnData());
        data->host = record->writer;
        data->files = record->files;
        data->executed = record->opened.of_writers();
        data->is_final = false;
    }
}

void HostNotes::closed(const Transactions& had)
{
    if (data && term.is_last) {
        data->executed = had.of_writers();
        data->is_final = true;
    }
}

void HostNotes::followed()
{
    if (data) {
        data->is_final = false;
    }
    term = {.move = term.move, .record = std::move(term.record), .has_left_gap = term.has_left_gap};
    if (unproven) {
        unproven->goal.reset(); // the next writer may never have it
    }
}

void HostNotes::gives_up_data(bool loses_transactions)
{
    followed();
    term.record.reset();
    has_other_data = true;
    is_data_new = true;
    harmless = {}; // the new data may use these numbers for other writes
    // A host that is away, or a replica outside, may have the transactions that are given up.
    has_lost_own = has_lost_own || loses_transactions || crashed_log;
    crashed_log.reset();
}

void HostNotes::cluster_restored()
{
    is_data_new = false;
    term = {};
    rolled_back = {};
    data.reset();
    is_data_unknown = false;
    seen_term = {};
    unproven.reset();
}

void HostNotes::begins_roll_back()
{
    if (data) {
        data->executed = {};
    }
    if (!term.whole_data.empty()) {
        term.recovered_data = std::exchange(term.whole_data, {});
    }
}

void HostNotes::rolled_back_harmlessly(const Transactions& transactions)
{
    term.was_recovery_harmless = true;
    rolled_back = rolled_back.merged_with(transactions);
}

void HostNotes::server_started(const ServerStart& start)
{
    const bool is_lossless = start.durability == Durability::lossless;
    const bool was_writer = start.part == PartInTerm::writer;
    const bool went_down_writing = has_lost_power(start.boot) && (term.is_last || was_writer);
    const bool lost_end = went_down_writing
                              ? !start.syncs_commits || may_lack_commits(start.boot)
                              : has_crashed && term.is_last && may_lack_commits(start.boot);
    has_crashed =
        start.uses_gtid && (has_crashed || went_down_writing || (was_writer && are_missing()));
    // A former writer acknowledges through the ring before it can note that it follows.
    const bool has_only_written = term.is_last && start.part != PartInTerm::replica;
    has_lost_own = has_lost_own || lost_end;
    if (lost_end && start.uses_gtid) {
        unproven = Unproven{};
    } else if (is_lossless && (has_only_written || !start.uses_gtid)) {
        // The host's promotion has decided about what the host had acknowledged before.
        unproven = has_lost_own && start.uses_gtid ? unproven : std::nullopt;
    } else if (is_lossless && (start.doubts_relay_log || (is_data_new && start.departure))) {
        unproven = Unproven{start.departure};
    }
    is_data_unknown = !start.has_same_data && start.part != PartInTerm::none &&
                      (is_lossless || was_writer || start.part == PartInTerm::unknown);
    if (!is_data_unknown) {
        data = start.data ? start.data : data;
    } else if (!was_writer && start.departure) {
        accepts_data(start.data, *start.departure, is_lossless && start.uses_gtid);
    } else if (!was_writer && is_lossless && start.uses_gtid) {
        unproven = Unproven{}; // if the earlier data comes back, a power cut would go unnoticed
    }
    is_data_new = false;
    // What a crashed server has left with the kernel is not on the disk yet.
    unsynced =
        running_in_boot == start.boot ? unsynced.merged_with(start.unsynced) : start.unsynced;
    running_in_boot = start.boot;
}

void HostNotes::server_ended(const std::string& boot)
{
    // An older boot is that of a server whose start was killed before the agent looked at it.
    if (running_in_boot == boot) {
        running_in_boot.clear();
    }
}

void HostNotes::fetches_again(const Transactions& received)
{
    if (unproven && !unproven->had) {
        return; // "unknown" is the greater doubt
    }
    const auto had = unproven ? received.merged_with(*unproven->had) : received;
    unproven = Unproven{had, had};
}

void HostNotes::saw_writer(const Transactions& executed)
{
    if (unproven) {
        unproven->goal = executed.of_writers();
    }
}

void HostNotes::accepts_data(
    std::optional<OwnData> present, const Transactions& had, bool needs_proof)
{
    data = std::move(present);
    is_data_unknown = false;
    term.whole_data.clear();
    term.recovered_data.clear();
    unproven = needs_proof && !had.empty() ? std::optional(Unproven{had}) : std::nullopt;
}

bool HostNotes::are_missing() const
{
    // Up to version 0.4.0 a clean stop could leave nothing but the host's own term.
    const bool has_older_format = term.move != 0 && seen_term.move == 0;
    return !data && running_in_boot.empty() && unsynced.relay_log.empty() && !has_older_format;
}

bool HostNotes::recognises(const OwnData& present, bool has_log_to_shutdown) const
{
    return data ? present.continues(*data, has_log_to_shutdown)
                : !are_missing() && !is_data_unknown && !is_data_new;
}

std::string HostNotes::doubt() const
{
    return is_data_unknown ? Unproven().to_text() : unproven ? unproven->to_text() : "";
}

NotesReport HostNotes::report() const
{
    const bool has_only_own = seen_term.move == 0 && term.is_last && term.record;
    return {!is_data_unknown, unproven.has_value(), has_only_own ? term.record->mark() : seen_term};
}

bool HostNotes::was_just_rebuilt(std::int64_t now) const
{
    constexpr std::int64_t day = 86400;
    return rebuilt_at != 0 && now - rebuilt_at < day;
}

bool HostNotes::has_lost_power(const std::string& boot) const
{
    return !running_in_boot.empty() && running_in_boot != boot;
}

bool HostNotes::has_gtids() const
{
    // Versions up to 0.5.0 show that only by the GTIDs themselves.
    return (data && (data->has_gtids || !data->executed.empty())) ||
           (term.record && !term.record->opened.empty());
}

bool HostNotes::may_lack_commits(const std::string& boot) const
{
    return unsynced.is_in_memory || (has_lost_power(boot) && !unsynced.commits.empty());
}

bool HostNotes::has_all_written_in(const WriterRecord& own, const std::string& data_mark) const
{
    // Notes of an earlier term could not be written at the promotion. Nothing is rolled back before
    // a later term has begun, so the record is still true.
    const auto& mark = term.move < own.move ? own.whole_data : term.whole_data;
    return !data_mark.empty() && mark == data_mark && term.move <= own.move && !has_lost_own;
}

std::uint64_t HostNotes::term_without_loss(const std::string& data_mark) const
{
    const auto& mark = term.was_recovery_harmless ? term.recovered_data : term.whole_data;
    return !data_mark.empty() && mark == data_mark && !has_lost_own ? term.move : 0;
}

bool HostNotes::has_new_own_writes(const ServerFacts& facts) const
{
    return facts.uses_gtid && facts.read_only &&
           facts.executed.written_by(facts.identity).to_text() != harmless.compared;
}

bool HostNotes::must_leave_gap(const Transactions& executed) const
{
    // A server that is restarted before it has written behind its gap has forgotten the gap.
    const bool has_unused_gap =
        !executed.covers(Transactions::up_to(last_gap)) ||
        (term.has_left_gap && term.record && term.record->opened.covers(executed.of_writers()));
    return has_lost_own || has_crashed || !executed.covers(rolled_back) || has_unused_gap;
}

std::uint64_t HostNotes::least_end_of_gap() const
{
    if (last_gap.empty()) {
        return 0;
    }
    const auto end = last_gap.domains().begin()->second.sequence;
    return has_lost_own || has_crashed || !rolled_back.empty() ? end + numbers_between_gaps : end;
}

bool HostNotes::would_reuse_gtids(const ServerIdentity& server) const
{
    return has_crashed && term.is_last && term.record && !server.uuid.empty() &&
           server.uuid == term.record->identity.uuid;
}

} // namespace mmm::model

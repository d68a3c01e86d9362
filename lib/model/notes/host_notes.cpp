// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/notes/host_notes.h"

#include <utility>

namespace mmm::model {

void HostNotes::opened(OwnTerm begun)
{
    term = std::move(begun);
    term.is_last = true;
    has_lost_own = false;
    rolled_back = {};
    crashed_log.reset();
    has_other_data = false;
}

void HostNotes::followed()
{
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
    // A host that is away, or a replica outside, may have the transactions that are given up.
    has_lost_own = has_lost_own || loses_transactions || crashed_log;
    crashed_log.reset();
}

void HostNotes::cluster_restored()
{
    is_data_new = false;
    term = {};
    rolled_back = {};
    unproven.reset();
}

void HostNotes::begins_roll_back()
{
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
    const bool lost_end = has_lost_power(start.boot) && term.is_last && !start.syncs_commits;
    has_lost_own = has_lost_own || lost_end;
    if (lost_end && start.uses_gtid) {
        unproven = Unproven{};
    } else if (is_lossless && (term.is_last || !start.uses_gtid)) {
        // The host's promotion has decided about what the host had acknowledged before.
        unproven = has_lost_own && start.uses_gtid ? unproven : std::nullopt;
    } else if (is_lossless && (start.doubts_relay_log || (is_data_new && start.departure))) {
        unproven = Unproven{start.departure};
    }
    is_data_new = false;
    running_in_boot = start.boot;
    unsynced_relay_log = is_lossless ? start.unsynced_relay_log : "";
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

bool HostNotes::was_just_rebuilt(std::int64_t now) const
{
    constexpr std::int64_t day = 86400;
    return rebuilt_at != 0 && now - rebuilt_at < day;
}

bool HostNotes::has_lost_power(const std::string& boot) const
{
    return !running_in_boot.empty() && running_in_boot != boot;
}

bool HostNotes::has_lost_end(const std::string& boot) const
{
    const bool wrote_unsynced = term.record && !term.record->opened.empty() && term.is_last &&
                                term.whole_data.empty() && term.recovered_data.empty();
    return wrote_unsynced && has_lost_power(boot);
}

bool HostNotes::has_all_written_in(const WriterRecord& own, const std::string& data) const
{
    // Notes of an earlier term could not be written at the promotion. Nothing is rolled back before
    // a
    // later term has begun, so the record is still true.
    const auto& mark = term.move < own.move ? own.whole_data : term.whole_data;
    return !data.empty() && mark == data && term.move <= own.move;
}

std::uint64_t HostNotes::term_without_loss(const std::string& data) const
{
    const auto& mark = term.was_recovery_harmless ? term.recovered_data : term.whole_data;
    return !data.empty() && mark == data ? term.move : 0;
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
        term.has_left_gap && term.record && term.record->opened.covers(executed.of_writers());
    return has_lost_own || !executed.covers(rolled_back) || has_unused_gap;
}

} // namespace mmm::model

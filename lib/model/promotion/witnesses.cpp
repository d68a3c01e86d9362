// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/witnesses.h"

#include "lib/model/promotion/late_records.h"

namespace mmm::model {

namespace {

/// What the host says of itself, and what the cluster has noted, as long as nothing got lost.
Witness witness_of_whole_host(const std::string& host, const PromotionView& view)
{
    const auto* answer = view.answer_of(host);
    const bool has_answered = answer != nullptr && (answer == &view.self || !answer->unread);
    const auto noted = view.rules.departed.find(host);
    const bool has_ceased = has_answered && view.is_lossless() &&
                            !why_no_source(*answer, view).empty() &&
                            !answer->facts->semi_sync.replica_enabled;
    if (noted != view.rules.departed.end() && (!has_answered || has_ceased)) {
        return {host, noted->second, Basis::departed};
    }
    if (!has_answered) {
        return {host, std::nullopt, Basis::silent};
    }
    return {host, answer->facts->held().without(answer->facts->fed_in), Basis::answered};
}

} // namespace

std::optional<Witness> witness_of_writer(const PromotionView& view)
{
    const auto& rules = view.rules;
    const auto& writer = rules.record->writer;
    const bool is_the_last = !may_hide_later_writer(view);
    // A writer that gets its role back was closed for another master, which may have opened.
    if (rules.closed && (is_the_last || !view.is_lossless() || writer != view.self.name)) {
        return Witness{writer, rules.closed, Basis::closed};
    }
    if (rules.has_all_it_wrote && is_the_last) {
        return Witness{writer, view.self.facts->executed, Basis::own_log};
    }
    const bool has_told_all =
        does_writer_answer(view) && (writer == view.self.name || !view.answer_of(writer)->unread);
    if (rules.record->is_alone() && !has_told_all) {
        return Witness{writer, std::nullopt, Basis::alone};
    }
    return std::nullopt;
}

Witness witness_of(const std::string& host, const PromotionView& view)
{
    auto witness = witness_of_whole_host(host, view);
    // The writer's log has what a replica has lost.
    if (!view.is_lossless() || does_writer_answer(view) || !witness.acknowledged_at_most) {
        return witness;
    }
    const auto unproven = view.rules.unproven.find(host);
    if (unproven == view.rules.unproven.end()) {
        return witness;
    }
    const auto& had = unproven->second;
    if (!had) {
        return {host, std::nullopt, Basis::unproven};
    }
    // The plan takes care of what a source still holds.
    const bool is_source =
        witness.basis == Basis::answered && why_no_source(*view.answer_of(host), view).empty();
    return {
        host, is_source ? *had : had->merged_with(*witness.acknowledged_at_most), Basis::unproven};
}

bool does_writer_answer(const PromotionView& view)
{
    return view.answer_of(view.rules.record->writer) != nullptr && !view.rules.writer_lost_end;
}

std::string why_no_source(const HostFacts& host, const PromotionView& view)
{
    if (view.was_writer(host.name)) {
        return {}; // a writer's own transactions have passed no filter of replication
    }
    auto why = why_no_source(*host.facts);
    return why.empty() ? host.bystander : why;
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/witnesses.h"

#include "lib/base/text.h"
#include "lib/model/promotion/last_term.h"
#include "lib/model/promotion/late_records.h"

#include <algorithm>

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

/// The servers themselves can show that the writer has gone back in time, together with its notes.
bool lacks_its_term(const ServerFacts& writer, const PromotionView& view)
{
    const auto& term = *view.rules.record;
    const auto has_more_of_it = [&](const HostFacts& host) {
        const auto got = host.facts ? lacking(host.facts->held(), writer.logged()) : Transactions();
        return got.beyond_has_writes_of(identity_in_term(writer, term), writer.logged());
    };
    // After a reset of its binary log the writer has more data than GTIDs.
    return term.broken_log.empty() &&
           (!lacking(term.opened, writer.logged()).empty() || has_more_of_it(view.self) ||
            std::ranges::any_of(view.peers, has_more_of_it));
}

} // namespace

ServerIdentity identity_in_term(const ServerFacts& writer, const WriterRecord& term)
{
    return term.identity.uuid.empty() ? writer.identity : term.identity;
}

std::optional<Witness> witness_of_writer(const PromotionView& view)
{
    const auto& rules = view.rules;
    const auto& writer = rules.record->writer;
    const bool is_the_last = !may_hide_later_writer(view);
    // A writer that gets its role back was closed for another master, which may have opened.
    if (rules.closed && (is_the_last || !view.is_lossless() || writer != view.self.name)) {
        return Witness{writer, rules.closed, Basis::closed};
    }
    if (rules.has_all_it_wrote && is_the_last && !has_other_data(writer, view)) {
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
    if (has_other_data(host, view)) {
        return {host, std::nullopt, Basis::other_data};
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

bool has_other_data(const std::string& host, const PromotionView& view)
{
    const auto* answer = view.answer_of(host);
    const auto& term = *view.rules.record;
    if (answer == nullptr || view.is_cut_over()) {
        return false;
    }
    if (host == term.writer && !view.rules.writer_lost_end &&
        lacks_its_term(*answer->facts, view)) {
        return true;
    }
    // The host knows best: a server can get another server_id or server_uuid, and keep its data.
    if (const auto report = view.rules.reports.find(host); report != view.rules.reports.end()) {
        return !report->second.knows_data;
    }
    const auto* replica = term.find_replica(host);
    const auto known = host == term.writer                              ? term.identity
                       : replica != nullptr && replica->may_acknowledge ? replica->identity
                                                                        : ServerIdentity();
    return known.server_id != 0 && known != answer->facts->identity;
}

PromotionRules with_witnesses_of_term(const PromotionView& view)
{
    auto rules = view.rules;
    if (!rules.record) {
        return rules;
    }
    const auto& term = *rules.record;
    const auto add = [&](const std::string& host) {
        if (!contains(rules.hosts, host)) {
            rules.hosts.push_back(host);
        }
    };
    add(term.writer);
    for (const auto& replica : term.replicas) {
        add(replica.host);
    }
    const bool may_be_old = rules.records == Records::unconfirmed && !unheard_masters(view).empty();
    std::erase_if(rules.departed, [&](const auto& departure) {
        const auto& [host, had] = departure;
        return view.answer_of(host) == nullptr &&
               (may_be_old || !term.agrees_with_departure(host, had));
    });
    return rules;
}

bool does_writer_answer(const PromotionView& view)
{
    const auto& writer = view.rules.record->writer;
    return view.answer_of(writer) != nullptr && !view.rules.writer_lost_end &&
           !has_other_data(writer, view);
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

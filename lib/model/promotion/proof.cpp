// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// After the refusal "has seen no writer since it joined the cluster", forcing the promotion is safe
// only if the other host has written nothing since this node left.
#include "lib/model/promotion/proof.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/model/host/data_standing.h"
#include "lib/model/promotion/last_term.h"
#include "lib/model/promotion/late_records.h"
#include "lib/model/promotion/witnesses.h"

#include <algorithm>

namespace mmm::model {

namespace {

class Prover {
public:
    Prover(const PromotionView& view, const Transactions& reach)
        : view_(view)
        , term_(*view.rules.record)
        , reach_(reach)
    {
    }

    Proof make() &&
    {
        proof_.gaps = gaps_of_set_up(view_);
        check_record();
        if (const auto& other = view_.rules.unheard_node; !other.empty()) {
            proof_.gaps.push_back(
                {cat(view_.self.name,
                     " has seen no writer since it joined the cluster, and ",
                     other,
                     " may have committed without a replica before then"),
                 cat("bring ", other, " back")});
        } else if (auto later = gap_of_later_writer(view_, reach_)) {
            proof_.gaps.push_back({std::move(*later)});
        } else if (const auto writer = witness_of_writer(view_)) {
            hear_writer(*writer);
        } else {
            hear_all();
        }
        return std::move(proof_);
    }

private:
    void add_known_gap(Gap gap)
    {
        gap.is_known = true;
        proof_.gaps.push_back(std::move(gap));
    }

    /// A host that was away while others had the role must not take it with its old data.
    void check_record()
    {
        const bool has_forgotten = view_.was_writer(view_.self.name) && !term_.broken_log.empty() &&
                                   view_.rules.has_all_it_wrote;
        auto missing = has_forgotten ? Transactions() : lacking(term_.opened, reach_);
        for (const auto& peer : view_.peers) {
            if (peer.facts && !peer.is_master) { // who knows what a slave wrote has let it pass
                missing = missing.ahead_of(peer.facts->executed.written_by(peer.facts->identity));
            }
        }
        if (!missing.empty()) {
            add_known_gap({cat(
                "neither ",
                view_.self.name,
                " nor any host that answers has the transactions that the last writer ",
                term_.writer,
                " had when it became writable (",
                missing.to_text(),
                ")")});
        }
        if (const auto alone = lacking(term_.unreplicated, reach_); !alone.empty()) {
            add_known_gap({cat(
                "the server of the last writer ",
                term_.writer,
                " was shut down outside the cluster, and has confirmed commits to clients that no "
                "replica has (up to ",
                alone.to_text(),
                ")")});
        }
    }

    void hear_writer(const Witness& writer)
    {
        if (writer.basis == Basis::alone && has_other_data(writer.host, view_)) {
            proof_.gaps.push_back(gap_of_other_data(writer.host, view_));
        } else if (writer.basis == Basis::alone && is_back_without_its_end()) {
            proof_.gaps.push_back(
                gap_of_lost_end(cat(writer.host, " has committed without a replica")));
        } else if (writer.basis == Basis::alone) {
            proof_.gaps.push_back(
                {cat("the last writer ",
                     writer.host,
                     " has committed without a replica, and may have the only copy"),
                 cat("bring ", writer.host, " back")});
        } else if (writer.basis == Basis::own_log) {
            proof_.reasons.push_back(
                cat(view_.self.name, " was the last writer and still has all its transactions"));
        } else if (
            const auto missing = lacking(*writer.acknowledged_at_most, reach_); missing.empty()) {
            proof_.reasons.push_back(
                cat(view_.self.name,
                    " will have applied all transactions of ",
                    writer.host,
                    " before it accepts writes"));
        } else {
            proof_.gaps.push_back({cat(
                writer.host,
                " became read-only with transactions that no reachable host has (",
                missing.to_text(),
                ")")});
        }
    }

    void hear_all()
    {
        // Replication does not bring an emptied writer what it had before the binary logs begin.
        const auto own = view_.rules.reports.find(view_.self.name);
        const bool is_emptied_writer = view_.was_writer(view_.self.name) &&
                                       own != view_.rules.reports.end() && !own->second.knows_data;
        if (is_emptied_writer ||
            (term_.durability == Durability::available && has_other_data(term_.writer, view_))) {
            proof_.gaps.push_back(gap_of_other_data(term_.writer, view_));
        } else if (view_.rules.writer_lost_end && term_.durability == Durability::available) {
            proof_.gaps.push_back({cat(
                term_.writer,
                " was the last writer and lost power, so it may have lost committed transactions "
                "that were not on disk yet")});
        } else if (has_lost_unsynced_commits(view_.self.name)) {
            // InnoDB and the binary log lose different commits, and no GTID set shows that.
            proof_.gaps.push_back(
                {cat(term_.writer,
                     " was the last writer and crashed while its server did not sync each commit, "
                     "so its tables may lack committed rows"),
                 "let the other master take over",
                 false});
        }
        for (const auto& host : view_.rules.hosts) {
            const auto* answer = view_.answer_of(host);
            if (host != term_.writer) {
                if (!view_.is_cut_over()) { // no host has acknowledged to a source outside
                    hear(witness_of(host, view_));
                }
            } else if (answer == nullptr || (answer->unread && answer != &view_.self)) {
                miss_writer();
            }
        }
    }

    [[nodiscard]] bool has_lost_unsynced_commits(const std::string& host) const
    {
        const auto unproven = view_.rules.unproven.find(host);
        return view_.was_writer(host) && view_.rules.writer_lost_end &&
               unproven != view_.rules.unproven.end() && !unproven->second;
    }

    [[nodiscard]] bool is_back_without_its_end() const
    {
        return has_lost_unsynced_commits(term_.writer) && view_.answer_of(term_.writer) != nullptr;
    }

    /// No host that could still come back would close this gap.
    [[nodiscard]] Gap gap_of_lost_end(const std::string& other_copy) const
    {
        return {
            cat(other_copy,
                ", and the last writer ",
                term_.writer,
                " crashed while its server did not sync each commit"),
            "check in your application whether its last commits are there",
            false};
    }

    void miss_writer()
    {
        if (term_.durability == Durability::available) {
            proof_.gaps.push_back({cat(
                "the last writer ",
                term_.writer,
                " does not answer and may have committed transactions",
                reach_.empty() ? "" : cat(" after ", reach_.to_text()),
                " that no replica received")});
        } else if (term_.strangers.empty()) {
            proof_.reasons.push_back(
                cat("every commit that the last writer ",
                    term_.writer,
                    " acknowledged is also on another host"));
        }
    }

    void hear(const Witness& witness)
    {
        const auto& bound = witness.acknowledged_at_most;
        const bool is_covered = bound && lacking(*bound, reach_).empty();
        if (is_covered && witness.basis == Basis::departed && view_.is_lossless()) {
            proof_.reasons.push_back(
                cat(witness.host,
                    view_.answer_of(witness.host) == nullptr
                        ? " left the cluster earlier, with no transaction that "
                        : " has acknowledged no transaction that ",
                    view_.self.name,
                    " lacks"));
        } else if (auto gap = is_covered ? std::nullopt : gap_of(witness)) {
            proof_.gaps.push_back(std::move(*gap));
        }
    }

    [[nodiscard]] std::optional<Gap> gap_of(const Witness& witness) const
    {
        const auto& host = witness.host;
        const auto bring_writer = cat("bring ", term_.writer, " back");
        if (witness.basis == Basis::unproven && has_other_data(term_.writer, view_)) {
            return gap_of_other_data(term_.writer, view_);
        }
        if (witness.basis == Basis::other_data) {
            return gap_of_other_data(host, view_);
        }
        if (witness.basis == Basis::unproven && is_back_without_its_end()) {
            return gap_of_lost_end(
                cat(host, " may lack transactions that it acknowledged (semi-sync)"));
        }
        if (witness.basis == Basis::unproven) {
            return Gap{
                cat(host,
                    " may lack transactions that it acknowledged (semi-sync) to the last writer ",
                    term_.writer,
                    ", which does not answer: ",
                    host,
                    " lost power or its relay log, or was fetching the relay log again"),
                bring_writer};
        }
        const auto* answer = view_.answer_of(host);
        if (answer != nullptr && (!answer->unread || answer == &view_.self)) {
            // The plan fetches from every source, or refuses, or says why it leaves the host out.
            const auto why = answer == &view_.self ? "" : why_no_source(*answer, view_);
            return why.empty()
                       ? std::nullopt
                       : std::optional(
                             Gap{cat("only ",
                                     host,
                                     " has the transactions up to ",
                                     lacking(*witness.acknowledged_at_most, reach_).to_text(),
                                     ", and it cannot be used as a source: ",
                                     why),
                                 bring_writer,
                                 false});
        }
        // With durability=available the gap of a silent writer says it all.
        const bool matters = view_.is_lossless() || (term_.durability == Durability::lossless &&
                                                     !does_writer_answer(view_));
        return matters ? std::optional(
                             Gap{cat(
                                 host,
                                 " does not answer and may hold acknowledged transactions that no "
                                 "other host has")})
                       : std::nullopt;
    }

    const PromotionView& view_;
    const WriterRecord& term_;
    const Transactions& reach_;
    Proof proof_;
};

/// The last writer's rows are the measure of all others, until it loses power: MyISAM and Aria do
/// not sync them. Its other crashes cost at most the statements that were under way.
std::optional<Gap> gap_of_rows(const PromotionView& view)
{
    const auto& self = view.self.name;
    const auto& term = view.rules.record;
    const auto& crash = view.rules.crash;
    if (view.was_writer(self)) {
        const bool has_lost_power = crash && crash->lost_power_at > term->opened_at_ms / 1000;
        return has_lost_power
                   ? std::optional(
                         Gap{cat("the last writer ",
                                 self,
                                 " has lost power, so its MyISAM and Aria tables (",
                                 join(crash->tables, ", "),
                                 ") may lack committed rows"),
                             "wait for the automatic comparison with the other hosts; if they "
                             "differ, let the other master take over, or check these tables",
                             false})
                   : std::nullopt;
    }
    // The rows of MEMORY tables end with the writer's server, so nothing is won by waiting for it.
    const auto lasting = crash && crash->is_of_crash() ? crash : std::nullopt;
    const auto doubt = term ? describe_doubt_of_data(view.rules.comparison, lasting) : "";
    if (doubt.empty()) {
        return std::nullopt;
    }
    const bool differs =
        view.rules.comparison && view.rules.comparison->result == DataResult::differs;
    return Gap{
        formatted("{} may lack committed rows: {}", self, doubt),
        differs ? formatted(
                      "while {} is the writer, run mmm_control compare or mmm_clone {}",
                      term->writer,
                      self)
                : formatted(
                      "wait for the automatic comparison with the other hosts, or run mmm_control "
                      "compare {}",
                      self),
        false};
}

} // namespace

Proof prove_completeness(const PromotionView& view, const Transactions& reach)
{
    return view.rules.record ? Prover(view, reach).make()
                             : Proof{gaps_without_record(view, reach), {}};
}

std::vector<Gap> gaps_of_set_up(const PromotionView& view)
{
    std::vector<Gap> gaps;
    const auto& term = view.rules.record;
    if (auto gap = gap_of_records(view)) {
        gaps.push_back(*std::move(gap));
    }
    if (auto gap = gap_of_rows(view)) {
        gaps.push_back(*std::move(gap));
    }
    if (!term || term->writer == view.self.name) {
        return gaps;
    }
    const auto keep_writer = cat("let ", term->writer, " be the writer and fix the cause");
    if (const auto& link = view.self.facts->link; link && !link->filter.empty()) {
        gaps.push_back(
            {cat(view.self.name, " may lack acknowledged rows: ", why_no_source(*view.self.facts)),
             keep_writer,
             false,
             true});
    }
    if (!view.rules.local_writes.empty()) {
        gaps.push_back(
            {describe_local_writes(view.self.name, view.rules.local_writes),
             cat("let ", term->writer, " be the writer"),
             false});
    }
    if (view.rules.has_inherited_data) {
        gaps.push_back(
            {cat(view.self.name, " ", inherited_data_words),
             cat("while ",
                 term->writer,
                 " is the writer, run mmm_control compare or mmm_clone ",
                 view.self.name),
             false});
    }
    if (!term->broken_log.empty()) {
        gaps.push_back(
            {cat("replication has not brought all data of the last writer ",
                 term->writer,
                 " to ",
                 view.self.name,
                 ": ",
                 term->broken_log),
             keep_writer,
             false,
             true});
    }
    if (!term->strangers.empty() && !view.rules.closed && !does_writer_answer(view)) {
        gaps.push_back(
            {cat("the last writer ",
                 term->writer,
                 " does not answer, and ",
                 term->strangers,
                 ", so those commits may be missing on every host of the cluster"),
             cat("bring ", term->writer, " back")});
    }
    return gaps;
}

std::string describe_local_writes(const std::string& host, const std::string& writes)
{
    return cat(
        "somebody has written on ",
        host,
        " while it was read-only, which can undo commits on the hosts that replicate from it: ",
        writes);
}

Gap gap_of_other_data(const std::string& host, const PromotionView& view)
{
    const auto& writer = view.rules.record->writer;
    return {
        cat(host == writer ? "the last writer " : "",
            host,
            " may have had the only copy of the last commits, and nothing shows that its server "
            "still has the same data (was it reinstalled or restored, or was /var/lib/mmm-ha "
            "emptied?)"),
        host == writer ? cat("start ", host, " with its old data directory")
                       : cat("bring ", writer, " back")};
}

bool knows_the_last_writes(const PromotionView& view)
{
    const auto writer = view.rules.record ? witness_of_writer(view) : std::nullopt;
    return writer && writer->acknowledged_at_most;
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/proof.h"

#include "lib/base/cat.h"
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
                     " may have committed alone before that"),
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
                " nor any host that answers has what the last writer ",
                term_.writer,
                " had when it opened (",
                missing.to_text(),
                ")")});
        }
        if (const auto alone = lacking(term_.unreplicated, reach_); !alone.empty()) {
            add_known_gap({cat(
                "the server of the last writer ",
                term_.writer,
                " was shut down outside the cluster, and has told clients of commits that no "
                "replica has (up to ",
                alone.to_text(),
                ")")});
        }
    }

    void hear_writer(const Witness& writer)
    {
        if (writer.basis == Basis::alone) {
            proof_.gaps.push_back(
                {cat("the last writer ",
                     writer.host,
                     " has committed without a replica, and may have the only copy"),
                 cat("bring ", writer.host, " back")});
        } else if (writer.basis == Basis::own_log) {
            proof_.reasons.push_back(
                cat(view_.self.name, " was the last writer and has all that it wrote"));
        } else if (const auto missing = lacking(*writer.acknowledged_at_most, reach_);
                   missing.empty()) {
            proof_.reasons.push_back(
                cat("everything that ", writer.host, " had when it was closed is here"));
        } else {
            proof_.gaps.push_back({cat(
                writer.host,
                " was closed with transactions that nobody who answers has (",
                missing.to_text(),
                ")")});
        }
    }

    void hear_all()
    {
        if (view_.rules.writer_lost_end && term_.durability == Durability::available) {
            proof_.gaps.push_back({cat(
                term_.writer,
                " was the last writer and has lost its power, and perhaps acknowledged "
                "transactions that were not on its disk yet")});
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

    void miss_writer()
    {
        if (term_.durability == Durability::available) {
            proof_.gaps.push_back({cat(
                "the last writer ",
                term_.writer,
                " does not answer and may have acknowledged transactions after ",
                reach_.empty() ? "what is here" : reach_.to_text(),
                " that no replica got")});
        } else if (term_.strangers.empty()) {
            proof_.reasons.push_back(cat(
                "what the last writer ", term_.writer, " acknowledged is on another host as well"));
        }
    }

    void hear(const Witness& witness)
    {
        const auto& bound = witness.acknowledged_at_most;
        const bool is_covered = bound && lacking(*bound, reach_).empty();
        if (is_covered && witness.basis == Basis::departed && view_.is_lossless()) {
            proof_.reasons.push_back(
                cat(witness.host,
                    view_.answer_of(witness.host) == nullptr ? " left before, with nothing that "
                                                             : " has acknowledged nothing that ",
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
        if (witness.basis == Basis::unproven) {
            return Gap{
                cat(host,
                    " may lack what it had acknowledged to the last writer ",
                    term_.writer,
                    ", which does not answer: it has lost its power or its relay log, or was "
                    "fetching that again"),
                bring_writer};
        }
        const auto* answer = view_.answer_of(host);
        if (answer != nullptr && (!answer->unread || answer == &view_.self)) {
            // The plan fetches from every source, or refuses, or says why it leaves the host out.
            const auto why = answer == &view_.self ? "" : why_no_source(*answer, view_);
            return why.empty() ? std::nullopt
                               : std::optional(Gap{
                                     cat("only ",
                                         host,
                                         " has the transactions up to ",
                                         lacking(*witness.acknowledged_at_most, reach_).to_text(),
                                         ", and they are not fetched from there: ",
                                         why),
                                     bring_writer,
                                     false});
        }
        // With durability=available the gap of a silent writer says it all.
        const bool matters = view_.is_lossless() || (term_.durability == Durability::lossless &&
                                                     !does_writer_answer(view_));
        return matters ? std::optional(Gap{
                             cat(host,
                                 " does not answer and may hold acknowledged transactions that "
                                 "nobody else has")})
                       : std::nullopt;
    }

    const PromotionView& view_;
    const WriterRecord& term_;
    const Transactions& reach_;
    Proof proof_;
};

} // namespace

Proof prove_completeness(const PromotionView& view, const Transactions& reach)
{
    return view.rules.record ? Prover(view, reach).make() : Proof{}; // the first writer needs none
}

std::vector<Gap> gaps_of_set_up(const PromotionView& view)
{
    std::vector<Gap> gaps;
    const auto& term = view.rules.record;
    if (!term || term->writer == view.self.name) {
        return gaps;
    }
    const auto keep_writer = cat("let ", term->writer, " be the writer and mend the cause");
    if (const auto& link = view.self.facts->link; link && !link->filter.empty()) {
        gaps.push_back(
            {cat(view.self.name, " may lack acknowledged rows: ", why_no_source(*view.self.facts)),
             keep_writer,
             false,
             true});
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
                 ", which no host of the cluster may have"),
             cat("bring ", term->writer, " back")});
    }
    return gaps;
}

bool knows_the_last_writes(const PromotionView& view)
{
    const auto writer = view.rules.record ? witness_of_writer(view) : std::nullopt;
    return writer && writer->acknowledged_at_most;
}

} // namespace mmm::model

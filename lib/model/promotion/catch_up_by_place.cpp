// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/following/place_links.h"
#include "lib/model/following/place_plans.h"
#include "lib/model/promotion/catch_up.h"
#include "lib/model/promotion/obstacles.h"
#include "lib/model/promotion/verdict.h"
#include "lib/model/promotion/witnesses.h"
#include "lib/model/writer/writer_plans.h"

#include <algorithm>

namespace mmm::model {

namespace {

class PlacePromotion {
public:
    explicit PlacePromotion(const PromotionView& view)
        : view_(view)
        , self_(view.self)
        , asked_(view.peers)
        , rules_(view.rules)
        , verdict_(view)
    {
        for (const auto& peer : asked_) {
            if (!peer.facts) {
                plan_.reasons.push_back(cat(peer.name, " did not answer: ", peer.error));
            } else if (peer.quarantined) {
                plan_.reasons.push_back(cat(peer.name, " is quarantined and is ignored"));
            } else {
                peers_.push_back(&peer);
            }
        }
    }

    Decision make()
    {
        if (!self_.facts->read_only) {
            return leave_open(self_, view_.opening_durability());
        }
        for (const auto& against :
             {quarantined_self(self_), denying_host(asked_), other_mode(), broken_applier_here()}) {
            if (against) {
                verdict_.refuse(*against);
            }
        }
        verdict_.check_semi_sync();
        if (const auto against = unread_host(asked_)) {
            verdict_.refuse(*against, true);
        }
        get_what_there_is();
        compare();
        judge_silent();
        for (const auto& one : gaps_of_set_up(view_)) {
            verdict_.add(one);
        }
        if (verdict_.refusal) {
            return std::move(*verdict_.refusal);
        }
        verdict_.open(forget_source_);
        return std::move(plan_);
    }

private:
    void gap(const std::string& what, bool may_pass = true)
    {
        verdict_.add({what, "bring that host back or fix it", may_pass});
    }

    [[nodiscard]] std::optional<std::string> other_mode() const
    {
        const auto other = std::ranges::find_if(
            peers_, [](const HostFacts* peer) { return peer->facts->uses_gtid; });
        return other == peers_.end() ? std::nullopt
                                     : std::optional(
                                           cat((*other)->name,
                                               " runs with GTID and ",
                                               self_.name,
                                               " without, so their transactions cannot be "
                                               "compared; set the same gtid_mode on all hosts"));
    }

    [[nodiscard]] std::optional<std::string> broken_applier_here() const
    {
        const auto& link = self_.facts->link;
        if (!link || link->applier_errno == 0 || link->executed_place == link->received_place) {
            return std::nullopt;
        }
        return cat(
            "the replication SQL thread of ",
            self_.name,
            " stopped with error ",
            link->applier_errno,
            " (",
            link->applier_error,
            ") at ",
            link->executed_place.to_text(),
            " of ",
            old_writer(),
            ", before the end of its relay log (",
            link->received_place.to_text(),
            "); repair replication on ",
            self_.name,
            " or promote another host");
    }

    [[nodiscard]] bool was_writer_itself() const
    {
        return rules_.record && rules_.record->writer == self_.name;
    }

    /// The name of the host whose log the places count in.
    [[nodiscard]] std::string old_writer() const
    {
        if (rules_.record) {
            return rules_.record->writer;
        }
        const auto* source = source_of(self_, peers_);
        return source != nullptr ? source->name : self_.facts->link->source_host;
    }

    [[nodiscard]] std::string old_address() const
    {
        if (rules_.record) {
            return was_writer_itself() ? self_.address : rules_.last_writer_address;
        }
        return self_.facts->link ? self_.facts->link->source_host : self_.address;
    }

    void get_what_there_is()
    {
        if (was_writer_itself()) {
            reach_ = self_.facts->binlog_place;
            plan_.reasons.push_back(cat(self_.name, " was the last writer itself"));
            return;
        }
        const auto& link = self_.facts->link;
        if (!link) {
            check_unattached();
            return;
        }
        source_ = source_of(self_, peers_);
        if (auto fault = fault_of_link(self_, source_)) {
            verdict_.refuse(*fault);
            return;
        }
        if (source_ != nullptr) {
            get_from_living();
        } else if (link->source_host != old_address()) {
            verdict_.refuse(
                cat(self_.name,
                    " replicates from ",
                    link->source_host,
                    ", which does not answer and is not the last writer ",
                    old_writer(),
                    ", so missing transactions cannot be identified; promote a host that "
                    "replicated from ",
                    old_writer()));
        } else {
            apply_what_was_received();
        }
    }

    /// Only the very first writer needs nothing of anybody.
    void check_unattached()
    {
        const auto other = std::ranges::find_if(peers_, [&](const HostFacts* peer) {
            return peer->facts->link && !peer->replicates_from(self_);
        });
        if (rules_.record || other != peers_.end()) {
            verdict_.refuse(
                cat(self_.name,
                    " does not replicate, so without GTID it cannot be compared with ",
                    rules_.record ? rules_.record->writer : (*other)->facts->link->source_host,
                    "; set up replication on ",
                    self_.name,
                    ", or promote another host"));
        }
    }

    void get_from_living()
    {
        const auto& facts = *source_->facts;
        reach_ = facts.binlog_place;
        if (source_->address != old_address()) {
            reach_ = facts.link ? facts.link->received_place : LogPlace{};
            check_that_all_is_applied(*source_);
        }
        const auto& link = *self_.facts->link;
        if (link.delay_seconds > 0) {
            // Started once more, or the applier would end at a transaction that was half received.
            plan_.steps.insert(
                plan_.steps.end(), {ApplyDelayedRelayLog{}, StopReplication{}, StartReplication{}});
        } else if (link.receiver == Receiver::stopped) {
            plan_.steps.emplace_back(StartReplication{});
        } else if (!link.applier_running) {
            plan_.steps.emplace_back(StartApplier{});
        }
        plan_.steps.emplace_back(WaitUntilPlaceApplied{facts.binlog_place, source_->name});
        if (!source_->is_master) {
            plan_.steps.emplace_back(StopReplication{});
            forget_source_ = true;
        }
    }

    /// What a dead writer kept to itself must not flow in when it returns. The link itself stays:
    /// its relay log shows replicas that are behind where they go on here.
    void apply_what_was_received()
    {
        const auto& link = *self_.facts->link;
        reach_ = link.received_place;
        if (link.applier_errno == 0) {
            if (link.delay_seconds > 0) {
                plan_.steps.emplace_back(ApplyDelayedRelayLog{});
            } else if (!link.applier_running) {
                plan_.steps.emplace_back(StartApplier{});
            }
            plan_.steps.emplace_back(DrainRelayLog{});
        }
        plan_.steps.emplace_back(StopReplication{});
    }

    /// A host passes on only what it has applied.
    void check_that_all_is_applied(const HostFacts& host)
    {
        const auto& link = host.facts->link;
        if (link && link->executed_place != link->received_place) {
            verdict_.refuse(
                cat(host.name,
                    " is still applying its relay log from ",
                    old_writer(),
                    ", up to ",
                    link->received_place.to_text()),
                link->applier_running);
        }
    }

    /// Hosts that replicate from the old writer, by its places; from this one, by its own.
    void compare()
    {
        const HostFacts* ahead = nullptr;
        for (const auto* peer : peers_) {
            const auto& link = peer->facts->link;
            if (peer == source_ || peer->address == old_address() || !link || !reach_.known()) {
                continue;
            }
            const bool downstream = link->source_host == self_.address ||
                                    (source_ != nullptr && link->source_host == source_->address);
            if (link->source_host != old_address()) {
                if (!downstream) {
                    gap(cat(peer->name,
                            " replicates from ",
                            link->source_host,
                            ", so it cannot be compared with ",
                            old_writer()),
                        false);
                }
            } else if (differs_in_source(*peer)) {
                gap(cat(peer->name,
                        " replicated from another server at the address of ",
                        old_writer(),
                        ", so its binlog position cannot be compared"),
                    false);
            } else if (reach_ < link->received_place) {
                ahead = ahead != nullptr && !(reached_place(*ahead) < link->received_place) ? ahead
                                                                                            : peer;
            }
        }
        if (ahead != nullptr) {
            catch_up_from(*ahead);
        }
    }

    [[nodiscard]] bool differs_in_source(const HostFacts& peer) const
    {
        const auto& theirs = peer.facts->link->source;
        if (was_writer_itself()) {
            return !same_server(theirs, self_.facts->identity);
        }
        const auto& link = self_.facts->link;
        return link && link->source_host == old_address() && !same_server(theirs, link->source);
    }

    void catch_up_from(const HostFacts& peer)
    {
        const auto& theirs = *peer.facts->link;
        const auto more =
            cat(peer.name,
                " received the binary log of ",
                old_writer(),
                " up to ",
                theirs.received_place.to_text(),
                ", ",
                self_.name,
                " only up to ",
                reach_.to_text());
        if (const auto why = why_no_source(peer, view_); !why.empty()) {
            gap(cat(more, ", and the rest is not fetched from ", peer.name, ": ", why), false);
            return;
        }
        if (theirs.executed_place != theirs.received_place && theirs.applier_running) {
            verdict_.refuse(cat(more, "; ", peer.name, " is still applying its relay log"), true);
            return;
        }
        if (theirs.executed_place != theirs.received_place) {
            gap(
                cat(more,
                    ", and the replication SQL thread of ",
                    peer.name,
                    " stopped before the end of its relay log"));
            return;
        }
        const bool can = rules_.catch_up && *rules_.catch_up && source_ == nullptr &&
                         !was_writer_itself() && self_.facts->link->stands_still();
        if (!can) {
            const auto doubt = rules_.catch_up && !*rules_.catch_up
                                   ? rules_.catch_up->error().message
                                   : cat(self_.name, " is not stopped at a known binlog position");
            gap(cat(more, ", and cannot fetch the rest from ", peer.name, ": ", doubt));
            return;
        }
        plan_.steps.clear();
        ReplicateFrom fetch{peer.name, peer.address, true, **rules_.catch_up};
        fetch.at_once = self_.facts->link->delay_seconds > 0;
        plan_.steps.emplace_back(std::move(fetch));
        plan_.steps.emplace_back(WaitUntilPlaceApplied{peer.facts->binlog_place, peer.name});
        if (!peer.is_master) {
            plan_.steps.emplace_back(StopReplication{});
            forget_source_ = true;
        }
        plan_.reasons.push_back(more);
        reach_ = theirs.received_place;
    }

    /// As in proof.h. A last writer that answers, closed, tells everything itself.
    void judge_silent()
    {
        if (!rules_.record) {
            return;
        }
        // Binlog positions mean nothing in the log of other data.
        if (has_other_data(rules_.record->writer, view_)) {
            verdict_.add(gap_of_other_data(rules_.record->writer, view_));
        }
        if (!was_writer_itself()) {
            if (view_.answer_of(rules_.record->writer) != nullptr) {
                return;
            }
            judge_silent_writer();
        }
        auto silent = rules_.hosts;
        std::erase_if(silent, [&](const std::string& host) {
            return host == self_.name || host == rules_.record->writer ||
                   view_.answer_of(host) != nullptr;
        });
        // What the last writer acknowledged was on one host more; here it has been synced.
        const bool has_all =
            was_writer_itself() && rules_.has_all_it_wrote && (!rules_.late || silent.size() <= 1);
        if (rules_.durability != Durability::lossless || has_all) {
            return;
        }
        for (const auto& host : rules_.hosts) {
            if (!was_writer_itself() && has_other_data(host, view_)) {
                verdict_.add(gap_of_other_data(host, view_));
            }
        }
        for (const auto& host : silent) {
            gap(cat(
                host,
                " does not answer and may hold acknowledged transactions that no other host has"));
        }
    }

    void judge_silent_writer()
    {
        const auto& writer = rules_.record->writer;
        if (rules_.record->durability == Durability::lossless && !rules_.record->is_alone()) {
            plan_.reasons.push_back(
                cat("every commit that the last writer ",
                    writer,
                    " acknowledged is also on another host"));
            return;
        }
        gap(
            cat("the last writer ",
                writer,
                " does not answer and may have committed transactions",
                reach_.known() ? cat(" after binlog position ", reach_.to_text()) : "",
                " that no replica received"));
    }

    const PromotionView& view_;
    const HostFacts& self_;
    const std::vector<HostFacts>& asked_;
    const PromotionRules& rules_;
    std::vector<const HostFacts*> peers_;
    const HostFacts* source_ = nullptr;
    LogPlace reach_; ///< of the old writer's log, what self will have
    bool forget_source_ = false;
    Verdict verdict_;
    Plan& plan_ = verdict_.plan;
};

} // namespace

Decision plan_promotion_by_place(const PromotionView& view)
{
    return PlacePromotion(view).make();
}

} // namespace mmm::model

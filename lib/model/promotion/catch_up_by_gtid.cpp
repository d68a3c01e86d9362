// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/following/ring_limit.h"
#include "lib/model/promotion/catch_up.h"
#include "lib/model/promotion/late_records.h"
#include "lib/model/promotion/obstacles.h"
#include "lib/model/promotion/verdict.h"
#include "lib/model/promotion/witnesses.h"
#include "lib/model/writer/writer_plans.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// The host's binary log has lost transactions that a server with `have` lacks. The host refuses
/// such a replica.
Transactions purged_before(const HostFacts& host, const Transactions& have)
{
    return host.facts->purged.ahead_of(have);
}

bool differs_by_own_writes_only(const HostFacts& host, const HostFacts& self)
{
    return host.facts->held().beyond_is_written_by(host.facts->identity, self.facts->held());
}

class PromotionPlanner {
public:
    explicit PromotionPlanner(const PromotionView& view)
        : view_(view)
        , self_(view.self)
        , asked_(view.peers)
        , rules_(view.rules)
        , verdict_(view)
    {
        for (const auto& peer : asked_) {
            admit(peer);
        }
    }

    Decision make()
    {
        for (const auto& against :
             {quarantined_self(self_),
              denying_host(asked_),
              same_identity(with_self()),
              any_divergence(self_and_those_ahead()),
              passed_by(self_, peers_),
              broken_applier(self_),
              unknown_relay_log()}) {
            if (against) {
                verdict_.refuse(*against);
            }
        }
        for (const auto& against : {unread_that_matters(), applying_that_matters()}) {
            if (against) {
                verdict_.refuse(*against, true);
            }
        }
        leave_lost_relay_log();
        apply_received();
        fetch_missing();
        prove();
        if (verdict_.refusal) {
            verdict_.refusal->quarantine = has_left_last_writer();
            return std::move(*verdict_.refusal);
        }
        if (!self_.facts->read_only && plan_.steps.empty()) {
            auto plan = leave_open(self_, view_.opening_durability());
            plan.possible_loss = std::move(plan_.possible_loss);
            plan.accepted_loss = std::move(plan_.accepted_loss);
            return plan;
        }
        leave_source();
        apply_without_acknowledgement();
        if (leaves_out_numbers()) {
            plan_.steps.emplace_back(LeaveOutNumbers{rules_.highest_billion});
        }
        verdict_.open(stopped_);
        return std::move(plan_);
    }

private:
    /// Only hosts that answered and whose data counts have a say.
    void admit(const HostFacts& peer)
    {
        if (!peer.facts) {
            plan_.reasons.push_back(cat(peer.name, " did not answer: ", peer.error));
        } else if (const auto why = why_no_source(peer, view_); !why.empty()) {
            plan_.reasons.push_back(cat(peer.name, " is not used as a source: ", why));
        } else if (has_only_forgotten_writes(peer)) {
            plan_.reasons.push_back(
                cat(peer.name,
                    " is ignored: the binary log of ",
                    self_.name,
                    " is incomplete, so transactions fetched from ",
                    peer.name,
                    " would be applied twice"));
        } else if (
            peer.quarantined && !has_last_writes(peer) && !has_missing_opening(peer) &&
            !shows_later_writer(peer, view_)) {
            plan_.reasons.push_back(cat(peer.name, " is quarantined and is ignored"));
        } else if (
            differs_by_own_writes_only(peer, self_) &&
            (!was_writer_last(peer) || was_closed_meanwhile(peer))) {
            plan_.reasons.push_back(
                cat(peer.name,
                    peer.is_master ? " was not the writer" : " is not a master",
                    " and is ignored: it wrote ",
                    peer.facts->executed.beyond(self_.facts->held()),
                    " itself"));
        } else if (
            const auto* last = continued_writer();
            last != nullptr && was_passed_over(peer, *last)) {
            plan_.possible_loss.push_back(
                cat(peer.name,
                    " has ",
                    only_at(peer, *last),
                    ", which ",
                    last->name,
                    " lacked during its time as the writer"));
        } else {
            peers_.push_back(&peer);
        }
    }

    /// `self` is the last writer, and its log was reset. What the host seems to have more is in the
    /// data of `self` already, and would be executed twice.
    [[nodiscard]] bool has_only_forgotten_writes(const HostFacts& peer) const
    {
        return view_.was_writer(self_.name) && !rules_.record->broken_log.empty() &&
               peer.facts->held().beyond_is_written_by(
                   identity_in_term(*self_.facts, *rules_.record), self_.facts->held());
    }

    /// With durability=available: the last writer, if `self` goes on from where that one ended. It
    /// is `self` with its whole log, or answers and has all that `self` has.
    [[nodiscard]] const HostFacts* continued_writer() const
    {
        if (rules_.durability != Durability::available || !rules_.record ||
            is_another_promoted_since(view_)) {
            return nullptr;
        }
        if (rules_.record->writer == self_.name) {
            return rules_.has_all_it_wrote ? &self_ : nullptr;
        }
        const auto last = std::ranges::find(asked_, rules_.record->writer, &HostFacts::name);
        const bool has_all = last != asked_.end() && last->facts && only_at(self_, *last).empty();
        return has_all ? &*last : nullptr;
    }

    /// The host was away when `writer` became the last writer without what this one had received,
    /// and has got nothing of that writer since; or the host has written by itself beside that
    /// writer. Had `writer` not failed, the host would have been set apart.
    [[nodiscard]] bool was_passed_over(const HostFacts& peer, const HostFacts& writer) const
    {
        const auto& last = *writer.facts;
        return !only_at(writer, peer).empty() && !peer.facts->held().within(last.held()) &&
               (differs_by_own_writes_only(peer, writer) ||
                !peer.facts->held().beyond_has_writes_of(
                    identity_in_term(last, *rules_.record),
                    rules_.record->opened.with_gap_before(last.executed)));
    }

    /// A quarantined host was compared with a writer, and what it has more was decided about when
    /// that one took over. So it has no writes of the last writer that `self` lacks; if it does, it
    /// was compared with a host that never was the writer.
    [[nodiscard]] bool has_last_writes(const HostFacts& host) const
    {
        const auto& record = rules_.record;
        return record &&
               (record->writer == host.name ||
                (record->identity.server_id != 0 &&
                 host.facts->held().beyond_has_writes_of(record->identity, self_.facts->held())));
    }

    /// The host has just what the last writer had when it opened, and `self` has less. Such a host
    /// only waits for a writer to be compared with.
    [[nodiscard]] bool has_missing_opening(const HostFacts& host) const
    {
        if (!rules_.record || self_.facts->held().covers(rules_.record->opened)) {
            return false;
        }
        const auto& opened = rules_.record->opened;
        return opened.within(host.facts->held()) && opened.covers(host.facts->held());
    }

    /// Clients may have been told of what this host wrote itself. Not of what a slave wrote, unless
    /// that one was the writer until it was taken out of the masters; nor of what any host but the
    /// last writer did, when it is known what that one acknowledged.
    [[nodiscard]] bool was_writer_last(const HostFacts& host) const
    {
        if (rules_.record && rules_.record->writer == host.name) {
            return true;
        }
        return host.is_master && (!rules_.record || !knows_the_last_writes(view_) ||
                                  may_have_been_later_writer(host, view_));
    }

    /// Another host was the last writer, and what this one wrote itself is in the domain of a
    /// closed server: clients of the writer never got there. MySQL does not tell that.
    [[nodiscard]] bool was_closed_meanwhile(const HostFacts& host) const
    {
        return rules_.record && rules_.record->writer != host.name &&
               host.facts->family == ServerFamily::mariadb &&
               host.facts->held().of_writers().within(self_.facts->held());
    }

    /// The last writer is there and can have its role back (was_passed_over()): `self` waits for
    /// that, and is compared with it then.
    [[nodiscard]] bool has_left_last_writer() const
    {
        return rules_.record && rules_.durability == Durability::available &&
               std::ranges::any_of(peers_, [this](const HostFacts* peer) {
                   return peer->name == rules_.record->writer && peer->is_master &&
                          any_divergence({&self_, peer});
               });
    }

    /// What a host can pass on: relay log only if it is being applied.
    [[nodiscard]] Transactions can_give(const HostFacts& host) const
    {
        const auto& facts = *host.facts;
        if (!purged_before(host, self_.facts->held()).empty()) {
            return {};
        }
        return facts.link && facts.link->applier_running ? facts.held() : facts.executed;
    }

    [[nodiscard]] std::vector<const HostFacts*> with_self() const
    {
        std::vector<const HostFacts*> hosts{&self_};
        hosts.append_range(peers_);
        return hosts;
    }

    /// How hosts differ among themselves does not matter where `self` has all that they have.
    [[nodiscard]] std::vector<const HostFacts*> self_and_those_ahead() const
    {
        auto hosts = with_self();
        std::erase_if(hosts, [this](const HostFacts* host) {
            return host != &self_ && only_at(*host, self_).empty();
        });
        return hosts;
    }

    /// What a relay log may hold besides counts only as long as the last writes are not known.
    [[nodiscard]] std::optional<std::string> unread_that_matters() const
    {
        if (knows_the_last_writes(view_)) {
            return std::nullopt;
        }
        // Nothing is fetched from a host that is no source, and the proof knows it as a witness.
        auto sources = asked_;
        std::erase_if(sources, [this](const HostFacts& peer) {
            return peer.facts && !why_no_source(peer, view_).empty();
        });
        return self_.unread ? unread_host({self_}) : unread_host(sources);
    }

    [[nodiscard]] std::optional<std::string> applying_that_matters() const
    {
        return knows_the_last_writes(view_) ? std::nullopt : applying_host(asked_);
    }

    [[nodiscard]] bool source_lives() const
    {
        return std::ranges::any_of(
            peers_, [&](const HostFacts* peer) { return self_.replicates_from(*peer); });
    }

    /// Without GTID nothing tells what the relay log holds; a living source has it all.
    [[nodiscard]] std::optional<std::string> unknown_relay_log() const
    {
        const auto& link = self_.facts->link;
        if (!link || link->uses_gtid || link->relay_log_read || source_lives()) {
            return std::nullopt;
        }
        return cat(
            self_.name,
            " replicates from ",
            link->source_host,
            " by binlog position, so its relay log may hold unknown transactions; apply the relay "
            "log (START SLAVE SQL_THREAD), then RESET SLAVE ALL and promote");
    }

    /// No other source can be set before the server has forgotten this one (error 1201), not for
    /// the ring either, later on.
    void leave_lost_relay_log()
    {
        const auto& link = self_.facts->link;
        if (link && link->relay_log_lost) {
            plan_.steps.emplace_back(StopReplication{});
            plan_.steps.emplace_back(ForgetSource{});
            plan_.reasons.push_back(
                cat("the server of ",
                    self_.name,
                    " cannot open its relay log, so the relay log is discarded"));
        }
    }

    /// Relay log is applied before anything stops or changes: MariaDB drops it then. It drops it
    /// just as well when replication starts that stood still; then another host must have it.
    void apply_received()
    {
        const auto pending = self_.facts->unapplied();
        have_ = self_.facts->held();
        if (pending.empty()) {
            return;
        }
        const auto& link = *self_.facts->link;
        if (link.applier_errno != 0) {
            have_ = self_.facts->executed; // it gets no further; refused, or accepted
            return;
        }
        if (is_delayed()) {
            plan_.steps.emplace_back(ApplyDelayedRelayLog{});
            plan_.steps.emplace_back(WaitUntilApplied{pending, "the relay log"});
            plan_.reasons.push_back(
                cat("received transactions are applied first, without the replication delay of ",
                    link.delay_seconds,
                    " seconds"));
            return;
        }
        if (!link.stands_still()) {
            start_applier();
            plan_.steps.emplace_back(WaitUntilApplied{pending, "the relay log"});
            plan_.reasons.emplace_back("received transactions are applied first");
            return;
        }
        const auto has_it = [&](const HostFacts* peer) { return can_give(*peer).covers(pending); };
        if (std::ranges::any_of(peers_, has_it)) {
            have_ = self_.facts->executed;
            plan_.reasons.emplace_back(
                "replication is stopped; the unapplied transactions of the "
                "relay log are fetched again");
        } else if (link.first_unapplied) {
            plan_.steps.emplace_back(ApplyKeptRelayLog{*link.first_unapplied});
            plan_.steps.emplace_back(WaitUntilApplied{pending, "the relay log"});
            plan_.reasons.emplace_back(
                "the relay log is applied, because no other host has its transactions");
        } else {
            verdict_.refuse(
                cat("only the relay log of ",
                    self_.name,
                    " holds the transactions up to ",
                    pending.to_text(),
                    ", and starting replication would delete that relay log; apply it by hand: "
                    "CHANGE MASTER TO MASTER_USE_GTID=no, RELAY_LOG_FILE=..., RELAY_LOG_POS=... "
                    "(Relay_Log_File and Relay_Log_Pos of SHOW SLAVE STATUS); START SLAVE "
                    "SQL_THREAD; then CHANGE MASTER TO MASTER_USE_GTID=slave_pos and promote"));
        }
    }

    [[nodiscard]] bool has_delay() const
    {
        const auto& link = self_.facts->link;
        return link && link->delay_seconds > 0;
    }

    /// Its applier would be waited for in vain.
    [[nodiscard]] bool is_delayed() const
    {
        return has_delay() && !self_.facts->link->stands_still();
    }

    void start_applier()
    {
        if (!self_.facts->link->applier_running && !applier_started_) {
            plan_.steps.emplace_back(StartApplier{});
            applier_started_ = true;
        }
    }

    /// What a host holds, without what only it ever wrote for itself: a FLUSH on a slave is no
    /// reason to fetch anything, and nobody but that slave could give it.
    [[nodiscard]] Transactions replicated(const HostFacts& host) const
    {
        const auto& facts = *host.facts;
        const auto held =
            view_.was_writer(host.name) ? facts.held() : facts.held().without(facts.fed_in);
        return was_writer_last(host) ? held
                                     : held.ahead_of(facts.executed.written_by(facts.identity));
    }

    void fetch_missing()
    {
        auto goal = have_;
        for (const auto* peer : peers_) {
            goal = goal.merged_with(replicated(*peer));
        }
        goal = goal.ahead_of(have_);
        if (goal.empty() || verdict_.refusal) {
            return;
        }
        if (const auto own = skipped_as_own(*self_.facts, goal, rules_.record); !own.empty()) {
            verdict_.refuse(
                cat(self_.name,
                    " has lost transactions of its own that another host has: ",
                    own.to_text(),
                    "; replication does not bring them back; let the other master take over, then "
                    "mmm_clone ",
                    self_.name));
            return;
        }
        const auto* source = best_source(goal);
        if (!can_give(*source).covers(goal)) {
            const auto& holder = holder_of(goal);
            verdict_.refuse(no_source(goal, holder), plan_salvage(holder).has_value());
            return;
        }
        const auto missing = have_.missing_up_to(goal);
        const auto& theirs = *source->facts;
        const bool is_source_behind = theirs.family == ServerFamily::mariadb &&
                                      !theirs.executed.covers(have_.of_writers()) &&
                                      theirs.held().covers(have_.of_writers());
        have_ = have_.merged_with(goal);
        plan_.reasons.push_back(
            cat(source->name,
                " is ",
                missing,
                missing == 1 ? " transaction ahead (" : " transactions ahead (",
                goal.to_text(),
                ")"));
        if (!is_fetching_from(*source)) {
            stop_replication();
            if (is_source_behind) {
                plan_.steps.emplace_back(WaitUntilSourceApplied{goal, source->name});
            }
            plan_.steps.emplace_back(
                ReplicateFrom{
                    .host = source->name,
                    .address = source->address,
                    .at_once = has_delay(),
                    .left_out = left_out(*source->facts, goal),
                    .known_own = known_own(*self_.facts, *source->facts)});
            stopped_ = false;
        } else {
            start_applier();
        }
        source_ = source;
        plan_.steps.emplace_back(WaitUntilApplied{goal, source->name});
    }

    [[nodiscard]] bool is_fetching_from(const HostFacts& source) const
    {
        return !is_delayed() && self_.replicates_from(source) && self_.facts->link->uses_gtid &&
               self_.facts->link->receiver == Receiver::running && !self_.facts->link->has_limit;
    }

    /// The host that can give most of it, the current source first.
    [[nodiscard]] const HostFacts* best_source(const Transactions& goal) const
    {
        const auto better = [&](const HostFacts* one, const HostFacts* other) {
            const auto one_lacks = can_give(*one).missing_up_to(goal);
            const auto other_lacks = can_give(*other).missing_up_to(goal);
            return one_lacks < other_lacks ||
                   (one_lacks == other_lacks && self_.replicates_from(*one) &&
                    !self_.replicates_from(*other));
        };
        return *std::ranges::min_element(peers_, better);
    }

    /// As no two hosts diverge, one of them holds it all.
    [[nodiscard]] const HostFacts& holder_of(const Transactions& goal) const
    {
        const auto lacks = [&](const HostFacts* peer) {
            return peer->facts->held().missing_up_to(goal);
        };
        return **std::ranges::min_element(peers_, {}, lacks);
    }

    /// The host has purged its binary log, or does not get on with its relay log.
    [[nodiscard]] std::string no_source(const Transactions& goal, const HostFacts& holder) const
    {
        if (const auto purged = purged_before(holder, self_.facts->held()); !purged.empty()) {
            return cat(
                self_.name,
                " lacks ",
                purged.to_text(),
                ", which ",
                holder.name,
                " has in its data and not in its binary log (the log was purged, or a dump has set "
                "GTID_PURGED); mmm_clone ",
                self_.name,
                " while ",
                holder.name,
                " is the writer");
        }
        return cat(
            holder.name,
            " received transactions up to ",
            goal.to_text(),
            " that ",
            self_.name,
            " lacks, but its replication SQL thread is stopped; let ",
            holder.name,
            " apply its relay log before you start anything else on it, then promote");
    }

    void prove()
    {
        const auto proof = prove_completeness(view_, have_);
        plan_.reasons.append_range(proof.reasons);
        for (const auto& gap : proof.gaps) {
            verdict_.add(gap);
        }
        verdict_.check_semi_sync();
    }

    /// A former writer that has followed nobody yet still wants each commit acknowledged, those of
    /// its applier as well, and no replica is connected to it.
    void apply_without_acknowledgement()
    {
        const bool applies = std::ranges::any_of(plan_.steps, [](const Step& step) {
            return std::holds_alternative<WaitUntilApplied>(step) ||
                   std::holds_alternative<DrainRelayLog>(step);
        });
        if (applies && self_.facts->semi_sync.source_enabled) {
            plan_.steps.insert(plan_.steps.begin(), StopAcknowledgement{});
        }
    }

    /// MySQL gives the numbers that are free, whatever comes behind them.
    [[nodiscard]] bool leaves_out_numbers() const
    {
        return (rules_.has_lost_own || have_.highest_billion() < rules_.highest_billion) &&
               self_.facts->family == ServerFamily::mariadb;
    }

    /// A link to a host that does not answer, or that is no master, ends here: what a dead writer
    /// kept to itself must not flow in when it returns. Nor must what somebody writes on a
    /// read-only master: the writer's monitor sets that link up again, with a limit
    /// (following/ring_limit.h).
    void leave_source()
    {
        const auto is_living_master = [&](const HostFacts* peer) {
            const bool is_source =
                source_ != nullptr ? peer == source_ : self_.replicates_from(*peer);
            return is_source && peer->is_master;
        };
        if (std::ranges::any_of(peers_, is_living_master) && !leaves_out_numbers() &&
            !needs_ring_limit(*self_.facts, rules_.durability)) {
            return;
        }
        stop_replication();
    }

    /// What still comes in until the receiver has stopped is applied as well.
    void stop_replication()
    {
        const auto& link = self_.facts->link;
        if (source_ == nullptr && link && !link->stands_still() && !is_delayed()) {
            start_applier();
            plan_.steps.emplace_back(DrainRelayLog{});
        }
        if (source_ != nullptr || (link && !link->relay_log_lost)) {
            plan_.steps.emplace_back(StopReplication{});
            stopped_ = true;
        }
    }

    const PromotionView& view_;
    const HostFacts& self_;
    const std::vector<HostFacts>& asked_;
    const PromotionRules& rules_;
    std::vector<const HostFacts*> peers_;
    Transactions have_; ///< what self has once its own relay log is applied
    const HostFacts* source_ = nullptr;
    bool applier_started_ = false;
    bool stopped_ = false;
    Verdict verdict_;
    Plan& plan_ = verdict_.plan;
};

} // namespace

Decision plan_promotion_by_gtid(const PromotionView& view)
{
    return PromotionPlanner(view).make();
}

} // namespace mmm::model

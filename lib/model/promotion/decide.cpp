// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/decide.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/promotion/catch_up.h"
#include "lib/model/promotion/obstacles.h"
#include "lib/model/promotion/witnesses.h"
#include "lib/model/writer/writer_plans.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// A host that was asked has not told all, begins to apply what the candidate lacks, or was opened
/// by hand, which its own monitor ends. Not so a host whose server does not run: the cluster starts
/// that server only when the promotion has ended. A demoted server that does not answer has ended,
/// too: else the server would be closed, and would answer.
bool may_learn_more(const PromotionInputs& inputs, const ClusterTransition& transition)
{
    const auto may_tell_more = [&](const HostFacts& peer) {
        const bool ends = contains(transition.stop, peer.name) ||
                          (contains(transition.demote, peer.name) && !peer.facts);
        const bool runs = !ends || contains(transition.start, peer.name);
        return runs && !is_outside(peer.name) &&
               (!peer.facts || peer.unread || !peer.facts->read_only);
    };
    const auto is_about_to_apply = [&](const HostFacts& peer) {
        return peer.facts && plan_salvage(peer) &&
               !inputs.self.facts->held().covers(peer.facts->unapplied());
    };
    return applying_host(inputs.peers) || std::ranges::any_of(inputs.peers, may_tell_more) ||
           std::ranges::any_of(inputs.peers, is_about_to_apply);
}

/// The last writer had applied its relay log before it opened, so that a relay log which its server
/// cannot open holds nothing that clients were told of. A writer whose term is not on record may
/// have sent more; when every host answers, that writer has such transactions in its own log.
HostFacts without_relay_log_of_last_writer(HostFacts host, const PromotionView& view)
{
    const auto answers = [&](const std::string& name) { return view.answer_of(name) != nullptr; };
    if (host.facts && view.was_writer(host.name) && !view.is_cut_over() &&
        (!view.rules.late || std::ranges::all_of(view.rules.hosts, answers))) {
        host.unread = false;
    }
    return host;
}

} // namespace

Decision plan_promotion(
    const HostFacts& self, const std::vector<HostFacts>& peers, const PromotionRules& rules)
{
    if (!self.is_master) {
        return Refusal{
            cat(self.name,
                " is not one of the masters and never becomes the writer; to change that, add it "
                "to the parameter masters")};
    }
    // No waiting: Pacemaker cannot probe or demote that host until this promotion has ended.
    if (!rules.possible_writer.empty()) {
        return Refusal{rules.possible_writer};
    }
    if (auto open = open_host(self, peers)) {
        return Refusal{.reason = std::move(*open), .may_pass = true};
    }
    const auto whole_rules = with_witnesses_of_term({self, peers, rules});
    const PromotionView observed{self, peers, whole_rules};
    const auto candidate = without_relay_log_of_last_writer(self, observed);
    std::vector<HostFacts> others;
    others.reserve(peers.size());
    for (const auto& peer : peers) {
        others.push_back(without_relay_log_of_last_writer(peer, observed));
    }
    const PromotionView view{candidate, others, whole_rules};
    return self.facts->uses_gtid ? plan_promotion_by_gtid(view) : plan_promotion_by_place(view);
}

void doubt_those_with_less(std::map<std::string, Transactions>& most, PromotionInputs& inputs)
{
    const auto look = [&](const HostFacts& host) {
        if (!host.facts || !host.facts->link || !host.facts->semi_sync.replica_enabled) {
            return;
        }
        const auto held = host.facts->held().of_writers().without(host.facts->fed_in);
        auto& before = most[host.name];
        if (!held.covers(before)) {
            inputs.rules.unproven.try_emplace(host.name, before);
        }
        before = before.merged_with(held);
    };
    look(inputs.self);
    std::ranges::for_each(inputs.peers, look);
}

PromotionChoice decide_promotion(
    const PromotionInputs& inputs,
    const ClusterTransition& transition,
    bool may_wait,
    std::int64_t now)
{
    using Next = PromotionChoice::Next;
    auto decision = inputs.unread_memory.empty()
                        ? plan_promotion(inputs.self, inputs.peers, inputs.rules)
                        : Refusal{.reason = inputs.unread_memory, .may_pass = true};
    const auto* plan = std::get_if<Plan>(&decision);
    if (plan != nullptr && (inputs.is_complete || !plan->may_lose())) {
        return {Next::open, std::move(decision)};
    }
    const bool is_all_read = inputs.unread_memory.empty();
    if (!inputs.is_complete && is_all_read) {
        return {Next::ask_more, std::move(decision)};
    }
    // To wait for a host that may just be starting is cheaper than to fail, which restarts the
    // candidate's server.
    const bool may_pass = std::get<Refusal>(decision).may_pass &&
                          (!is_all_read || may_learn_more(inputs, transition));
    if (may_wait && may_pass) {
        return {Next::wait, std::move(decision)};
    }
    // Beside a writer that goes on writing there is always something to apply.
    auto work = inputs.rules.possible_writer.empty() ? find_unapplied(*inputs.self.facts, now)
                                                     : std::nullopt;
    return {work ? Next::put_off : Next::refuse, std::move(decision), std::move(work)};
}

bool needs_unread_relay_log(const PromotionInputs& inputs, const PromotionChoice& choice)
{
    const auto* plan = std::get_if<Plan>(&choice.decision);
    const bool loses_nothing = plan != nullptr && !plan->may_lose() && inputs.self.facts->uses_gtid;
    return !loses_nothing && std::ranges::any_of(inputs.peers, &HostFacts::unread);
}

bool is_last_writer_worth_waiting_for(const PromotionInputs& inputs, const Plan& plan)
{
    const auto& rules = inputs.rules;
    return plan.is_loss_known && rules.record && rules.record->writer != inputs.self.name &&
           !rules.closed && rules.loss_accepted.empty();
}

bool lacks_replica(const PromotionInputs& inputs)
{
    return std::ranges::none_of(inputs.peers, [](const HostFacts& peer) {
        return peer.facts && peer.bystander.empty() && !is_outside(peer.name);
    });
}

Decision decide_opening(const PromotionInputs& inputs, Plan plan, const OpeningFacts& facts)
{
    if (facts.may_last_writer_return && is_last_writer_worth_waiting_for(inputs, plan)) {
        return Refusal{
            cat(inputs.self.name,
                " would lose committed transactions, so the server of ",
                inputs.rules.record->writer,
                " has ",
                last_writers_chance / std::chrono::seconds(1),
                " s to come back first (",
                plan.possible_loss.front(),
                "); to promote now and accept the loss: mmm_control promote --accept-loss ",
                inputs.self.name)};
    }
    const PromotionView view{inputs.self, inputs.peers, inputs.rules};
    if (facts.continues_alone && lacks_replica(inputs) &&
        commits_need_replica(view.opening_durability()) &&
        std::ranges::contains(plan.steps, Step(OpenForWrites{}))) {
        std::erase(plan.steps, Step(RequireAcknowledgement{Durability::lossless}));
        plan.opens_alone = true;
    }
    return plan;
}

std::vector<std::string>
absent_hosts(const PromotionInputs& inputs, const ClusterTransition& transition)
{
    auto absent = inputs.rules.hosts;
    std::erase_if(absent, [&](const std::string& host) {
        const auto asked = std::ranges::find(inputs.peers, host, &HostFacts::name);
        const bool has_ended = contains(transition.stop, host) && !contains(transition.start, host);
        return host == inputs.self.name ||
               (asked != inputs.peers.end() && (asked->facts || !has_ended));
    });
    return absent;
}

Durability durability_of_new_term(const PromotionInputs& inputs)
{
    const auto& last = inputs.rules.record;
    const auto& self = *inputs.self.facts;
    const bool has_promised = last && last->durability == Durability::lossless;
    const bool commits_wait =
        self.semi_sync.source_active &&
        acknowledgement_is_as_wanted(self.semi_sync, Durability::lossless, {});
    const PromotionView view{inputs.self, inputs.peers, inputs.rules};
    return self.read_only || has_promised || commits_wait ? view.opening_durability()
                                                          : Durability::available;
}

std::vector<KnownReplica> replicas_of_new_term(const PromotionInputs& inputs)
{
    const PromotionView view{inputs.self, inputs.peers, inputs.rules};
    std::vector<KnownReplica> replicas;
    for (const auto& host : inputs.rules.hosts) {
        if (view.is_lossless() && host != inputs.self.name && !is_outside(host)) {
            const auto* answer = view.answer_of(host);
            replicas.push_back(
                answer == nullptr
                    ? KnownReplica{host}
                    : KnownReplica{host, answer->facts->identity, answer->bystander.empty()});
        }
    }
    return replicas;
}

} // namespace mmm::model

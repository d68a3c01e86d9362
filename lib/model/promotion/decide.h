// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether and how a host becomes the writer. Pure.
#pragma once

#include "lib/model/host/host_progress.h"
#include "lib/model/promotion/promotion_view.h"
#include "lib/model/writer/plan.h"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// Returns the steps that make `self` the writer. `self` first fetches the transactions of all
/// reachable hosts, and becomes writable last. Refuses if another host is writable, if replication
/// on `self` is broken, if hosts have diverged, or if a host's transactions cannot be fetched. With
/// durability=lossless it also refuses without proof that nothing is missing. An operator can
/// override all refusals but the first. Read the peers after the old writer was made read-only, and
/// `self` after the peers.
Decision plan_promotion(
    const HostFacts& self, const std::vector<HostFacts>& peers, const PromotionRules& rules = {});

/// What a promotion has gathered so far.
struct PromotionInputs {
    HostFacts self;
    std::vector<HostFacts> peers;
    PromotionRules rules;
    /// True if the cluster's records of unreachable hosts have been requested, too.
    bool is_complete = false;
    /// Why one of the cluster's records could not be read; empty if all were read. No plan is made
    /// after such an error, because the unread record may contain a decisive warning.
    std::string unread_memory = {};
    std::uint64_t next_move = 1; ///< the number of the term that the promotion begins
};

/// The hosts whose servers the cluster demotes, stops and starts together with the promotion.
struct ClusterTransition {
    std::vector<std::string> demote;
    std::vector<std::string> stop;
    std::vector<std::string> start;
};

struct PromotionChoice {
    enum class Next {
        open,     ///< carry the plan out
        ask_more, ///< complete the inputs, and decide again
        wait,     ///< collect the inputs again in a moment
        put_off,  ///< postpone: the candidate still applies `work`; a restart would start over
        refuse
    };

    Next next = Next::refuse;
    Decision decision;
    std::optional<HostProgress> work = std::nullopt;
};

/// A host that holds less than at an earlier look has dropped its relay log while the promotion
/// waited. `most` has what each host has held at most.
void doubt_those_with_less(std::map<std::string, Transactions>& most, PromotionInputs& inputs);

/// `may_wait`: the promotion has time left to wait. `now` is in seconds since the epoch.
PromotionChoice decide_promotion(
    const PromotionInputs& inputs,
    const ClusterTransition& transition,
    bool may_wait,
    std::int64_t now);

/// True if the choice was made without another host's relay log, and could be better with it.
bool needs_unread_relay_log(const PromotionInputs& inputs, const PromotionChoice& choice);

/// For durability=available: true if `plan` gives up writes that the last writer is known to have,
/// and that writer was not demoted cleanly. If its host is up, its server may be back soon.
bool is_last_writer_worth_waiting_for(const PromotionInputs& inputs, const Plan& plan);

/// True if no reachable host could acknowledge the commits of the next writer.
bool lacks_replica(const PromotionInputs& inputs);

/// The last writer's server gets this time to come back, once for each term.
constexpr std::chrono::milliseconds last_writers_chance{60000};

/// Each costs a call of a tool, so the agent reads it only where the two functions above are true.
struct OpeningFacts {
    /// The last writer's node is in the cluster, and last_writers_chance has not passed.
    bool may_last_writer_return = false;
    bool continues_alone = false; ///< without_replica=continue is in force
};

/// The last word on a plan, for the agent and the forecast: a refusal while the last writer may
/// come back with writes that the plan gives up; otherwise the plan, which may now need no replica.
Decision decide_opening(const PromotionInputs& inputs, Plan plan, const OpeningFacts& facts);

/// The hosts that can acknowledge nothing before the cluster starts them again.
std::vector<std::string>
absent_hosts(const PromotionInputs& inputs, const ClusterTransition& transition);

/// WriterRecord::durability of the term that the promotion begins. A server that is writable
/// already may be confirming commits without a replica, whatever the parameter says by now. Unless
/// its commits wait for one, it promises no more than its last term did; amend_term() adds the
/// promise later.
Durability durability_of_new_term(const PromotionInputs& inputs);

/// WriterRecord::replicas of the term that the promotion begins.
std::vector<KnownReplica> replicas_of_new_term(const PromotionInputs& inputs);

} // namespace mmm::model

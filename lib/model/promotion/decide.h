// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether and how a host becomes the writer. Pure.
#pragma once

#include "lib/model/host/host_progress.h"
#include "lib/model/promotion/promotion_view.h"
#include "lib/model/writer/plan.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// What `self` must do to become the writer. It first gets everything that any host that answers
/// holds, and opens last. Refuses while another host is open for writes, when its own replication
/// is broken, when hosts have diverged, when what somebody holds cannot be got, and, with
/// durability=lossless, when it cannot be proved that nothing is missing. The operator's word lifts
/// all of these but the first. Read the peers after the old writer was closed, and `self` after
/// them.
Decision plan_promotion(
    const HostFacts& self, const std::vector<HostFacts>& peers, const PromotionRules& rules = {});

/// What a promotion has gathered so far.
struct PromotionInputs {
    HostFacts self;
    std::vector<HostFacts> peers;
    PromotionRules rules;
    /// What the cluster remembers of silent hosts has been asked for, too.
    bool is_complete = false;
    /// Why something that the cluster remembers could not be read; empty when all was.
    /// Nothing is planned then: what is unknown may be the very doubt that counts.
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
        wait,     ///< gather anew in a moment
        put_off,  ///< the candidate still applies `work`; a restart would begin that anew
        refuse
    };

    Next next = Next::refuse;
    Decision decision;
    std::optional<HostProgress> work = std::nullopt;
};

/// `may_wait`: the promotion has time left to wait. `now` is in seconds since the epoch.
PromotionChoice decide_promotion(
    const PromotionInputs& inputs,
    const ClusterTransition& transition,
    bool may_wait,
    std::int64_t now);

/// With durability=available: `plan` gives up writes that the last writer is known to have, and
/// that writer was not closed in good order. If its host lives, its server may be back soon.
bool is_last_writer_worth_waiting_for(const PromotionInputs& inputs, const Plan& plan);

/// No host that answers could acknowledge the commits of the next writer.
bool lacks_replica(const PromotionInputs& inputs);

/// The same promotion for a writer that goes on without a replica.
Plan opening_alone(Plan plan);

/// The hosts that can acknowledge nothing before the cluster starts them again.
std::vector<std::string>
absent_hosts(const PromotionInputs& inputs, const ClusterTransition& transition);

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// without_replica=continue: when a writer commits without a replica, and when it ends that. Pure.
//
// No promotion may take a replica for complete while the writer is alone. So the order is fixed:
//   1. the writer's term says "alone", and every host that could be promoted is sure to read that;
//   2. commits stop waiting;
//   3. a replica has nearly caught up, and commits wait again;
//   4. that replica has all that was written before, and the term loses its "alone" (survey.h).
// The writer may be killed between any two steps: the record is never too optimistic.
//
// A quorum device keeps no configuration. So the one node that stays of two has the only copy of
// the record. It waits until the other node is fenced, and a node that has joined anew does not
// trust its own configuration before it has met the other one (PromotionRules::unheard_node).
#pragma once

#include "lib/model/writer/host_facts.h"

#include <chrono>
#include <vector>

namespace mmm::model {

/// A replica that works acknowledges one commit or another in this time.
constexpr std::chrono::milliseconds usual_acknowledgement{500};

/// For how long commits may go unacknowledged before the writer goes on alone. A member that
/// receives may only be busy with a large transaction, and one that answers may connect next.
std::chrono::milliseconds
patience_with_members(const HostFacts& writer, const std::vector<HostFacts>& members);

/// A member that acknowledges has all that the writer had `earlier`: commits would not wait long.
bool has_member_caught_up(
    const HostFacts& writer, const std::vector<HostFacts>& members, const Transactions& earlier);

/// Another node of the cluster, after this one has changed the configuration.
enum class NodeStanding {
    joined, ///< it has answered since, so it has the change
    down,   ///< it is fenced, or has left in good order
    unknown
};

/// More than half of all nodes, this one included, have the same configuration.
bool is_majority(const std::vector<NodeStanding>& others);

/// No host can be promoted without the change.
bool is_record_safe(const std::vector<NodeStanding>& others);

} // namespace mmm::model

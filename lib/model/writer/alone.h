// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// without_replica=continue: when a writer starts and stops committing without a replica. Such a
// writer is called "alone". Pure.
//
// While the writer is alone, no promotion may assume that a replica is complete. The order is:
//   1. the term is marked "alone", and every promotable host is certain to see the mark;
//   2. commits stop waiting;
//   3. a replica has nearly caught up, and commits wait again;
//   4. that replica has all earlier transactions, and the mark is removed (survey.h).
// The writer may be killed between any two steps: the record is never too optimistic.
//
// A quorum device stores no configuration, so the surviving node of two has the only copy of the
// record. That node therefore waits until the other node is fenced. A node that rejoins does not
// trust its own configuration until it has met the other node (PromotionRules::unheard_node).
// Nor do any nodes that have all been stopped: they may have started on a saved configuration.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"

#include <chrono>
#include <vector>

namespace mmm::model {

/// A working replica acknowledges at least one commit within this time.
constexpr std::chrono::milliseconds usual_acknowledgement{500};

/// Returns how long commits may go unacknowledged before the writer continues alone. A connected
/// replica may just be busy with a large transaction, and a reachable host may be about to connect.
std::chrono::milliseconds
patience_with_members(const HostFacts& writer, const std::vector<HostFacts>& members);

/// True if a semi-sync replica in the cluster has the writer's `earlier` GTID set, so commits would
/// not wait long.
bool has_member_caught_up(
    const HostFacts& writer, const std::vector<HostFacts>& members, const Transactions& earlier);

/// True if the record lets commits return without a replica. With `wanted` lossless only the mark
/// "alone" does, because the survey may restore the term's durability at any time.
bool admits_one_copy(const WriterRecord& term, Durability wanted);

/// The status of another node after this node has changed the cluster's configuration.
enum class NodeStanding {
    joined, ///< it has answered since, so it has the change
    down,   ///< it is fenced, or has left cleanly
    unknown
};

/// True if more than half of all nodes, including this one, have the same configuration.
bool is_majority(const std::vector<NodeStanding>& others);

/// True if no host can be promoted without seeing the change.
bool is_record_safe(const std::vector<NodeStanding>& others);

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a host follows the writer by GTID, and the writer the other master. Pure.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"
#include "lib/model/writer/plan.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// The replica can get another source while its applier runs (MoveReceiver).
bool can_move_receiver(const ServerFacts& facts);

/// What a restarted `self` does with relay log that it has not applied, while nobody is the writer:
/// whoever is promoted can fetch only what is applied. Nothing to do when replication runs, has
/// failed, or is delayed on purpose. Read `self` with its relay log.
std::optional<Plan> plan_salvage(const HostFacts& self);

/// A plan to follow, for a host that was the writer: its commits wait for nobody any more. That is
/// not done when it is demoted, for MySQL takes up to a second for it.
Plan as_a_replica(Plan plan, const ServerFacts& self);

/// How far `source` knows what `self` wrote by itself while it was closed: as
/// ReplicateFrom::known_own wants it.
Transactions known_own(const ServerFacts& self, const ServerFacts& source);

/// The same plan for a host of which the source has `known` (known_own()).
Plan behind_known(Plan plan, const Transactions& known);

/// Why `self` can never have the data of the open `writer`: it has lost transactions that it wrote
/// after its `own` last opening, and the writer has them. MySQL passes over all that comes with its
/// own server_id. A server that has lost some has got a new UUID since.
std::optional<std::string> lacks_own_writes(
    const HostFacts& self, const HostFacts& writer, const std::optional<WriterRecord>& own);

/// Nothing while `writer` can be followed.
std::optional<std::string> why_nobody_follows(const HostFacts& writer);

/// Whether the transactions in a relay log that the writer lacks are known to be unacknowledged.
enum class Unacknowledged { maybe_not, certainly };

/// What `self` must do to follow `writer`. Read `self` before `writer`: a replica that keeps up
/// could otherwise look as if it were ahead. Only a writer that is open tells what `self` has too
/// much: others are not followed.
Decision plan_follow(
    const HostFacts& self,
    const HostFacts& writer,
    Unacknowledged received = Unacknowledged::maybe_not);

/// What a replica of a writer that is gone does before `next`, which is being promoted, opens: the
/// first commits then need not wait until it follows. No steps unless all that it holds is applied
/// here and there, so that nothing depends on what either is about to do.
Plan plan_turn(const HostFacts& self, const HostFacts& next);

/// What the writer does to replicate from the other master (MMM's ring), which spares the next
/// planned move all re-pointing. Does nothing until the other master follows us cleanly.
Plan plan_ring(const HostFacts& self, const std::vector<HostFacts>& peers);

} // namespace mmm::model

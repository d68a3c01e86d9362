// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a host replicates from the writer by GTID, and the writer from the other master. Pure.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"
#include "lib/model/writer/plan.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// True if the replica can change its source while its applier runs (MoveReceiver).
bool can_move_receiver(const ServerFacts& facts);

/// Plans how a restarted `self` applies its remaining relay log while there is no writer. A
/// candidate can fetch only applied transactions. Empty if replication runs, has failed, or is
/// delayed on purpose. The facts of `self` must include its relay log.
std::optional<Plan> plan_salvage(const HostFacts& self);

/// Adapts a plan to follow for a former writer: its commits stop waiting for a replica. The
/// demotion does not do this, because it takes MySQL up to a second.
Plan as_a_replica(Plan plan, const ServerFacts& self);

/// Returns the value for ReplicateFrom::known_own: how much `source` has of the transactions that
/// originated on `self` while it was read-only.
Transactions known_own(const ServerFacts& self, const ServerFacts& source);

/// Returns `plan` with `known` as the `known_own` of its ReplicateFrom steps.
Plan behind_known(Plan plan, const Transactions& known);

/// Returns those of `theirs` that `self` has written, has lost, and cannot fetch: MySQL skips all
/// events with its own server_id. `own` is a term in which the server may have had another UUID.
Transactions skipped_as_own(
    const ServerFacts& self, const Transactions& theirs, const std::optional<WriterRecord>& own);

/// Returns why `self` needs new data, if the writer has transactions that are skipped_as_own().
std::optional<std::string> lacks_own_writes(
    const HostFacts& self, const HostFacts& writer, const std::optional<WriterRecord>& own);

/// Returns why no host can replicate from `writer`; empty if hosts can.
std::optional<std::string> why_nobody_follows(const HostFacts& writer);

/// Whether the transactions in a relay log that the writer lacks are known to be unacknowledged.
enum class Unacknowledged { maybe_not, certainly };

/// Returns the steps that make `self` replicate from `writer`. Read `self` before `writer`, or an
/// up-to-date replica could seem to be ahead. A read-only writer is not followed: only a writable
/// one shows which transactions of `self` are errant.
Decision plan_follow(
    const HostFacts& self,
    const HostFacts& writer,
    Unacknowledged received = Unacknowledged::maybe_not);

/// Plans how a replica of a lost writer switches to the candidate `next` before `next` becomes
/// writable. The first commits then need not wait for the replica to connect. The plan is empty
/// unless both hosts have applied all transactions of `self`, so that nothing depends on what
/// either does next.
Plan plan_turn(const HostFacts& self, const HostFacts& next);

/// For a writer whose link to the other master needs a limit (ring_limit.h).
struct RingOffers {
    std::map<std::string, std::string, std::less<>> by_host;
    bool have_changed = false; ///< since the link was started
};

/// Returns the steps that make the writer replicate from the other master (MMM's ring). The plan is
/// empty until the other master replicates cleanly from the writer. With `offers`, a link to a
/// master gets a limit, or is stopped.
Plan plan_ring(
    const HostFacts& self,
    const std::vector<HostFacts>& peers,
    const std::optional<RingOffers>& offers = std::nullopt);

/// ReplicateFrom::left_out, for a host that fetches `goal` from a source that may be read-only.
Transactions left_out(const ServerFacts& source, const Transactions& goal);

} // namespace mmm::model

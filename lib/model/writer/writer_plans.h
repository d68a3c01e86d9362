// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The decisions around the writer: how a host becomes it, how others follow it. Pure.
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/model/writer/plan.h"
#include "lib/model/writer/writer_record.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// A host with what its server says; `facts` is missing when it could not be read, `error` says
/// why.
struct HostFacts {
    std::string name;
    std::string address;
    bool is_master = false;
    /// It holds transactions nobody decided about yet, and takes no part in decisions.
    bool quarantined = false;
    std::optional<ServerFacts> facts;
    std::string error;
    /// Its server lives and turned the agent away: a fault of the set-up that hides what it holds.
    bool denied = false;
    /// Its server lives, and its relay log could not be read, for its length perhaps: what it holds
    /// beyond what is executed is unknown.
    bool unread = false;

    /// Only of a host whose facts are known.
    [[nodiscard]] bool replicates_from(const HostFacts& source) const
    {
        return facts->link && facts->link->source_host == source.address;
    }
};

/// What else a promotion goes by: the profile, what the cluster remembers, the operator's word.
struct PromotionRules {
    Durability durability = Durability::available;
    /// The last move; none before the first one.
    std::optional<WriterRecord> record;
    /// What the last writer had when it was closed; none when it was not closed in good order, or
    /// has been started again since.
    std::optional<Transactions> closed;
    /// `self` is the last writer, and nothing that it wrote as such was taken back or got lost.
    bool has_all_it_wrote = false;
    /// `self` wrote transactions as the writer that its log does not have any more.
    bool has_lost_own = false;
    /// The last writer's host has lost its power, and the server had not synced all it committed.
    bool writer_lost_end = false;
    /// Whom the cluster was about to promote after that, as `self` was told: it may have been the
    /// writer for a moment, and lost before it could say so. Empty when there was none.
    std::string promoted_since;
    /// Every host of the database, whether it runs or not.
    std::vector<std::string> hosts;
    /// The last move that made a master the writer, by that host's own word. It is told before any
    /// client gets there, and missing when the host has lost its power since.
    std::map<std::string, std::uint64_t, std::less<>> own_moves;
    /// What hosts that have left had at most when they left.
    std::map<std::string, Transactions, std::less<>> departed;
    /// The scheduled events ("schema.name") that the last writer ran; none when nobody knows, and
    /// then those stay enabled that are.
    std::optional<std::vector<std::string>> events;
    /// Without GTID: where `self` goes on in the log of the host that is ahead of it, or why that
    /// is not certain; none when no host is.
    std::optional<Result<LogPlace>> catch_up;
    /// By which replicas name the last writer; with GTID only when that is the host to be promoted.
    std::string last_writer_address;
    /// By which replicas name each other master; only when `self` is the last writer.
    std::map<std::string, std::string, std::less<>> other_masters;
    /// Who accepted that transactions may be lost, and when; empty when nobody did.
    std::string loss_accepted;
};

/// What `self` must do to become the writer. It first gets everything that any host that answers
/// holds, and opens last. Refuses while another host is open for writes, when its own replication
/// is broken, when hosts have diverged, when what somebody holds cannot be got, and, with
/// durability=lossless, when it cannot be proved that nothing is missing. The operator's word lifts
/// all of these but the first. Read the peers after the old writer was closed, and `self` after
/// them.
Decision plan_promotion(
    const HostFacts& self, const std::vector<HostFacts>& peers, const PromotionRules& rules = {});

/// The same for a server that is open already: the promotion runs again, or an administrator has
/// opened it by hand in the middle of a failover. Then nobody acknowledges what it commits.
Plan leave_open(const HostFacts& self, Durability durability);

/// What a restarted `self` does with relay log that it has not applied, while nobody is the writer:
/// whoever is promoted can fetch only what is applied. Nothing to do when replication runs, has
/// failed, or is delayed on purpose. Read `self` with its relay log.
std::optional<Plan> plan_salvage(const HostFacts& self);

/// What the writer `self` does to give the role up to `candidate` (empty: to nobody yet).
Plan plan_demotion(const ServerFacts& self, const std::string& candidate);

/// What to do with clients that are in the way of closing a writer.
enum class InTheWay {
    end_sessions,
    /// Commits wait for a replica that does not come. Ending their sessions, or the waiting, would
    /// commit what no other host has; a server that ends at once acknowledges nothing more.
    end_server
};

/// By two looks at the server, the second a while after the first: commits that wait for a replica
/// which acknowledges are no hindrance, and under load there are always some.
InTheWay judge_blocked_closing(const ServerFacts& first, const ServerFacts& second);

/// A plan to follow, for a host that was the writer: its commits wait for nobody any more. That is
/// not done when it is demoted, for MySQL takes up to a second for it.
Plan as_a_replica(Plan plan, const ServerFacts& self);

/// Longer than any writer lives: "for ever" where a server wants a number of milliseconds.
constexpr std::uint64_t acknowledgement_forever_ms = 4294967295;

/// The writer's semi-sync is set as the profile wants it, or it has none. While commits wait it is
/// taken as it is.
bool acknowledgement_is_as_wanted(
    const SemiSync& semi_sync, Durability durability, std::chrono::milliseconds timeout);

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

/// Nothing while `writer` answers and is open.
std::optional<std::string> why_nobody_follows(const HostFacts& writer);

/// What `self` must do to follow `writer`. Read `self` before `writer`: a replica that keeps up
/// could otherwise look as if it were ahead. Only a writer that is open tells what `self` has too
/// much: others are not followed.
Decision plan_follow(const HostFacts& self, const HostFacts& writer);

/// What a replica of a writer that is gone does before `next`, which is being promoted, opens: the
/// first commits then need not wait until it follows. No steps unless all that it holds is applied
/// here and there, so that nothing depends on what either is about to do.
Plan plan_turn(const HostFacts& self, const HostFacts& next);

/// What the writer does to replicate from the other master (MMM's ring), which spares the next
/// planned move all re-pointing. Does nothing until the other master follows us cleanly.
Plan plan_ring(const HostFacts& self, const std::vector<HostFacts>& peers);

} // namespace mmm::model

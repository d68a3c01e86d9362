// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/follow_by_gtid.h"

#include "lib/base/cat.h"
#include "lib/model/following/following.h"
#include "lib/model/following/lost_by_writer.h"
#include "lib/model/following/repair.h"
#include "lib/model/following/ring_limit.h"
#include "lib/model/server/privileges.h"
#include "lib/model/server/server_version.h"

#include <algorithm>

namespace mmm::model {

namespace {

constexpr int refused_by_source = 1236;

/// Why `self` may not follow at all now, whatever it holds.
std::optional<std::string> reason_not_to_follow(const HostFacts& self, const HostFacts& writer)
{
    if (auto reason = why_nobody_follows(writer)) {
        return reason;
    }
    if (!self.facts->read_only) {
        return cat(
            self.name,
            " is writable, so it is not made a replica; demote it before it replicates from ",
            writer.name);
    }
    if (auto same = same_identity({&self, &writer})) {
        return same;
    }
    const auto& link = self.facts->link;
    // A restart may have ended the agent while it applied a relay log, which it does by position.
    if (link && !link->uses_gtid && !link->relay_log_read && !self.replicates_from(writer)) {
        return cat(
            self.name,
            " replicates from ",
            link->source_host,
            " by binlog position, so its relay log may hold unknown transactions; apply the relay "
            "log (START SLAVE SQL_THREAD), then RESET SLAVE ALL");
    }
    if (link && link->relay_log_lost && !self.replicates_from(writer)) {
        return cat(
            "the server of ",
            self.name,
            " cannot open its relay log from ",
            link->source_host,
            ", which may hold unapplied transactions; save what you need of the relay log files, "
            "then RESET SLAVE ALL");
    }
    return std::nullopt;
}

/// A source of MariaDB refuses a replica that goes on behind a transaction which the source has not
/// got. That may be what the replica wrote by itself while it was closed, when the source has an
/// earlier one of these: the ring brings it there.
bool waits_for_ring(const HostFacts& replica, const HostFacts& source)
{
    const auto& facts = *replica.facts;
    return facts.family == ServerFamily::mariadb &&
           facts.link->receiver_errno == refused_by_source &&
           !source.facts->executed.covers(facts.executed.written_by(facts.identity));
}

/// The ring brings what a closed server of MariaDB wrote by itself one transaction after the other,
/// and while the writer has some of them only, it refuses that server. When nobody else can
/// acknowledge the first one, the next never comes.
bool would_wait_for_ever(const HostFacts& writer, const HostFacts& replica)
{
    const auto& semi_sync = writer.facts->semi_sync;
    const unsigned connected = replica.facts->link->running() ? 1 : 0;
    return writer.facts->family == ServerFamily::mariadb && semi_sync.waits_alone &&
           !semi_sync.gives_up() && semi_sync.replicas <= connected &&
           replica.facts->executed.count_beyond(writer.facts->executed) > 1;
}

/// The writer's position in the ring stands still while the other master is away. After a clone,
/// the binary log of that master begins later, and MariaDB refuses the position. The ring then
/// resumes at that master's position. Empty if that could make the writer execute anything twice:
/// the writer skips only its own transactions.
Transactions later_start_of_ring(const HostFacts& writer, const HostFacts& other)
{
    const auto& facts = *writer.facts;
    if (facts.family != ServerFamily::mariadb || !writer.replicates_from(other) ||
        facts.link->receiver_errno != refused_by_source) {
        return {};
    }
    const auto without_feeds = [&](const Transactions& executed) {
        return executed.of_writers().without(facts.fed_in).without(other.facts->fed_in);
    };
    const auto ours = without_feeds(facts.executed);
    const auto theirs = without_feeds(other.facts->executed);
    return theirs.covers(ours) || ours.beyond_is_written_by(facts.identity, theirs)
               ? theirs
               : Transactions();
}

/// Waiting commits count too: the host that has them may be the replica that the writer waits for.
bool is_known_to(const HostFacts& writer, const Transactions& has)
{
    return has.within(writer.facts->logged());
}

/// `self` may not replicate until somebody decided about the `count` transactions `extra`, which it
/// has and the writer lacks.
Refusal set_apart(
    const HostFacts& self,
    const HostFacts& writer,
    const std::string& extra,
    std::uint64_t count,
    std::string_view verb,
    std::string_view now)
{
    return {
        .reason =
            cat(self.name,
                " ",
                verb,
                " transactions that the writer ",
                writer.name,
                " lacks: ",
                extra,
                "; ",
                now,
                "; to see them: mmm_control quarantine ",
                self.name),
        .quarantine = true,
        .extra = extra,
        .extra_count = count};
}

Refusal set_apart(
    const HostFacts& self,
    const HostFacts& writer,
    const Transactions& has,
    std::string_view verb,
    std::string_view now)
{
    const auto known = writer.facts->logged();
    return set_apart(self, writer, has.beyond(known), has.count_beyond(known), verb, now);
}

/// Somebody has stopped it, perhaps while it tried to reach a source that was down. What it has
/// received stays then: clients may have been told of that, and when the writer is lost before this
/// host has fetched it again, nobody has it.
bool only_receiver_stands_still(const ReplicationLink& link)
{
    constexpr int cannot_connect = 2003;
    constexpr int connection_lost = 2013;
    const auto error = link.receiver_errno;
    return link.applier_running && link.receiver == Receiver::stopped &&
           (error == 0 || error == cannot_connect || error == connection_lost);
}

/// The commits of a new writer then do not wait for whatever holds the applier up.
std::optional<Step> move_of_receiver(const HostFacts& self, const HostFacts& source)
{
    return can_move_receiver(*self.facts) && !self.replicates_from(source)
               ? std::optional<Step>(MoveReceiver{source.name, source.address})
               : std::nullopt;
}

} // namespace

bool can_move_receiver(const ServerFacts& facts)
{
    return facts.family == ServerFamily::mysql &&
           version_has(facts.version, Capability::receiver_changes_alone) && facts.link &&
           facts.link->uses_gtid && facts.link->applier_running;
}

std::optional<Plan> plan_salvage(const HostFacts& self)
{
    const auto& link = self.facts->link;
    const auto pending = self.facts->unapplied();
    if (!link || !link->stands_still() || !link->first_unapplied || link->applier_errno != 0 ||
        link->delay_seconds > 0 || pending.empty()) {
        return std::nullopt;
    }
    return Plan{
        {ApplyKeptRelayLog{*link->first_unapplied},
         WaitUntilApplied{pending, "the relay log"},
         StopReplication{},
         ForgetSource{}},
        {cat(
            "there is no writer, and other hosts can fetch only applied transactions from ",
            self.name)},
        {}};
}

Plan as_a_replica(Plan plan, const ServerFacts& self)
{
    if (self.semi_sync.source_enabled) {
        plan.steps.insert(plan.steps.begin(), StopAcknowledgement{});
    }
    return plan;
}

Transactions known_own(const ServerFacts& self, const ServerFacts& source)
{
    const auto known = source.executed.written_by(self.identity);
    const bool knows_some = self.family == ServerFamily::mariadb && !known.empty() &&
                            !known.covers(self.executed.written_by(self.identity));
    return knows_some ? known : Transactions();
}

Plan behind_known(Plan plan, const Transactions& known)
{
    for (auto& step : plan.steps) {
        if (auto* replicate = std::get_if<ReplicateFrom>(&step)) {
            replicate->known_own = known;
        }
    }
    return plan;
}

Transactions skipped_as_own(
    const ServerFacts& self, const Transactions& theirs, const std::optional<WriterRecord>& own)
{
    if (self.family != ServerFamily::mysql) {
        return {};
    }
    auto written = theirs.written_by(self.identity);
    if (own && own->identity.server_id == self.identity.server_id) {
        written = written.merged_with(theirs.written_by(own->identity));
    }
    return written.ahead_of(self.held().merged_with(self.committing));
}

std::optional<std::string> lacks_own_writes(
    const HostFacts& self, const HostFacts& writer, const std::optional<WriterRecord>& own)
{
    const auto& facts = *self.facts;
    if (!facts.read_only || !writer.can_be_followed()) {
        return std::nullopt;
    }
    const auto lost = skipped_as_own(facts, writer.facts->executed, own).to_text();
    if (lost.empty()) {
        return std::nullopt;
    }
    return cat(
        self.name,
        " has lost transactions of its own that the writer ",
        writer.name,
        " has: ",
        lost,
        "; replication does not bring them back; mmm_clone ",
        self.name);
}

std::optional<std::string> why_nobody_follows(const HostFacts& writer)
{
    if (!writer.facts) {
        return cat("could not reach the server of the writer ", writer.name, ": ", writer.error);
    }
    if (!writer.can_be_followed()) {
        return cat(writer.name, " is not writable, so no host is made its replica");
    }
    return std::nullopt;
}

Decision plan_follow(const HostFacts& self, const HostFacts& writer, Unacknowledged received)
{
    if (auto reason = reason_not_to_follow(self, writer)) {
        return Refusal{std::move(*reason)};
    }
    // What a site's own channel feeds into this host is the site's affair.
    const auto executed = self.facts->executed.without(self.facts->fed_in);
    const auto held = self.facts->held().without(self.facts->fed_in);
    if (!is_known_to(writer, executed)) {
        return set_apart(
            self, writer, executed, "has", "they are kept on this host and not replicated");
    }
    // The link of a former writer still has its limit, and is set up anew.
    const bool linked =
        self.replicates_from(writer) && self.facts->link->uses_gtid && !self.facts->link->has_limit;
    if (linked && self.facts->link->running()) {
        return Plan{{}, {cat(self.name, " already replicates from ", writer.name)}, {}};
    }
    if (const auto lost = linked ? lost_by_source(*self.facts->link) : ""; !lost.empty()) {
        return set_apart(
            self,
            writer,
            lost,
            1,
            "has",
            "they are kept on this host, and the writer refuses it as a replica");
    }
    if (linked && self.facts->link->receiver != Receiver::stopped &&
        !self.facts->link->applier_running && !stops_at_copy_of_feed(*self.facts) &&
        diagnose(*self.facts).repair != Repair::fetch_again) {
        return Plan{{StartApplier{}}, {}, {}};
    }
    if (!is_known_to(writer, held) && received != Unacknowledged::certainly) {
        return set_apart(
            self, writer, held, "received", "its relay log is kept and replication stays stopped");
    }
    if (linked && only_receiver_stands_still(*self.facts->link)) {
        return Plan{{StartReplication{}}, {}, {}};
    }
    if (const auto move = move_of_receiver(self, writer); move && is_known_to(writer, held)) {
        return Plan{{*move}, {}, {}};
    }
    Plan plan;
    if (self.facts->link) {
        plan.steps.emplace_back(StopReplication{});
    }
    if (self.facts->link && self.facts->link->relay_log_lost) {
        plan.steps.emplace_back(ForgetSource{});
        plan.reasons.push_back(
            cat("the server of ",
                self.name,
                " cannot open its relay log; those transactions are fetched again from ",
                writer.name));
    }
    plan.steps.emplace_back(ReplicateFrom{writer.name, writer.address});
    return plan;
}

Plan plan_turn(const HostFacts& self, const HostFacts& next)
{
    if (!self.facts || !next.facts || !self.facts->link ||
        (self.replicates_from(next) && !self.facts->link->has_limit)) {
        return {};
    }
    const auto& ours = *self.facts;
    const auto& theirs = *next.facts;
    // Without GTID, as when it applies a kept relay log, a link does not tell all that it holds.
    const bool are_ready = ours.link->uses_gtid && ours.uses_gtid && theirs.uses_gtid &&
                           ours.read_only && theirs.read_only && ours.link->applier_running &&
                           !ours.link->relay_log_lost && !ours.link->relay_log_emptied &&
                           why_no_source(ours).empty() && !same_identity({&self, &next});
    // What else it has must be of the writer: it may be set apart for the rest, and not open.
    const bool has_only_writers = theirs.executed.within(ours.executed) ||
                                  (!ours.link->has_limit && theirs.executed.beyond_is_written_by(
                                                                ours.link->source, ours.executed));
    if (!are_ready || !has_only_writers || !ours.held().within(ours.executed) ||
        !ours.executed.within(theirs.executed)) {
        return {};
    }
    const auto move = move_of_receiver(self, next);
    // A former writer's SQL thread would wait for the replicas that have just left it.
    return as_a_replica(
        {move ? std::vector{*move}
              : std::vector<Step>{StopReplication{}, ReplicateFrom{next.name, next.address}},
         {cat(next.name, " has all transactions of ", self.name)},
         {}},
        ours);
}

Plan plan_ring(
    const HostFacts& self,
    const std::vector<HostFacts>& peers,
    const std::optional<RingOffers>& offers)
{
    const auto& link = self.facts->link;
    for (const auto& peer : peers) {
        const bool clean_follower = peer.is_master && peer.facts && !peer.quarantined &&
                                    peer.facts->read_only && peer.replicates_from(self) &&
                                    (peer.facts->link->running() || waits_for_ring(peer, self)) &&
                                    peer.facts->executed.of_writers()
                                        .without(peer.facts->fed_in)
                                        .within(self.facts->executed);
        const bool runs = self.replicates_from(peer) && link->running();
        if (!clean_follower || (!runs && would_wait_for_ever(self, peer))) {
            continue;
        }
        // To stop the applier in a commit that waits for a replica would confirm that commit.
        const bool has_news = offers && offers->have_changed && self.facts->unapplied().empty();
        if (runs && link->has_limit == offers.has_value() && !has_news) {
            return {};
        }
        Plan plan;
        if (link) {
            plan.steps.emplace_back(StopReplication{});
        }
        ReplicateFrom replicate{peer.name, peer.address, false};
        if (offers) {
            const auto offer = offers->by_host.find(peer.name);
            replicate.limit = ring_limit(
                *self.facts, *peer.facts, offer == offers->by_host.end() ? "" : offer->second);
        }
        plan.steps.emplace_back(std::move(replicate));
        plan.reasons.push_back(cat(
            "the other master ",
            peer.name,
            peer.facts->link->running()
                ? " replicates from the writer and has not diverged"
                : " can replicate once the writer has fetched that master's local transactions"));
        return behind_known(std::move(plan), later_start_of_ring(self, peer));
    }
    const auto is_source = [&](const HostFacts& peer) {
        return peer.is_master && self.replicates_from(peer);
    };
    if (offers && link && !link->stands_still() && !link->has_limit &&
        std::ranges::any_of(peers, is_source)) {
        return {
            {StopReplication{}},
            {"a write on the other master must not reach the writer, so the ring is stopped"},
            {}};
    }
    return {};
}

Transactions left_out(const ServerFacts& source, const Transactions& goal)
{
    return source.read_only && source.family == ServerFamily::mariadb
               ? source.executed.written_by(source.identity).ahead_of(goal)
               : Transactions();
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/chores.h"

#include "lib/base/cat.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/following/follow_source.h"
#include "lib/model/following/following.h"

namespace mmm::model {

namespace {

/// The writer may have got since what the host was quarantined for: over the ring, say.
Reconciliation reconcile_quarantine(const ReplicaSituation& at)
{
    if (is_outside(at.role.writer) && is_unfilled(*at.self.facts)) {
        return {};
    }
    if (!at.writer) {
        return {at.may_compare_quarantine ? Chore::ask_writer : Chore::nothing};
    }
    const auto& writer = at.writer->facts;
    const auto& self = *at.self.facts;
    const bool lasts = !at.writer->can_be_followed() ||
                       !self.held().without(self.fed_in).within(writer->logged()) ||
                       lacks_own_writes(at.self, *at.writer, at.own_term);
    return {lasts ? Chore::nothing : Chore::follow};
}

/// Replication points at a source outside. After a failover there the receiver reconnects by
/// itself, to a server that may lack what this host has got.
Reconciliation reconcile_with_source(const ReplicaSituation& at)
{
    const auto& self = *at.self.facts;
    if (self.link->receiver == Receiver::running &&
        server_name(self.link->source) != at.role.followed_server) {
        return {Chore::follow};
    }
    if (self.semi_sync.replica_enabled && self.link->running()) {
        return {Chore::restart_receiver};
    }
    return {is_refused(self) && at.may_renew_login ? Chore::renew_login : Chore::nothing};
}

Reconciliation reconcile_applier(const ReplicaSituation& at)
{
    const auto& self = *at.self.facts;
    const auto repair = diagnose(self, at.has_fetched_again).repair;
    if (!at.may_repair || (repair != Repair::apply_again && repair != Repair::fetch_again)) {
        return {};
    }
    return {
        Chore::repair,
        cat("the replication SQL thread has stopped with error ",
            self.link->applier_errno,
            repair == Repair::apply_again ? ": starting it again"
                                          : ": the relay log is damaged, and is fetched again")};
}

/// Replication points at the writer. Clients' commits may wait for this very replica.
Reconciliation reconcile_receiver(const ReplicaSituation& at)
{
    const auto& self = *at.self.facts;
    const auto& role = at.role;
    if (is_outside(role.writer)) {
        return reconcile_with_source(at);
    }
    if (!role.bystander.empty()) {
        const bool owes_bound = !role.has_told_bound && !at.is_unproven;
        // With both threads off, MariaDB would drop the relay log.
        if ((self.semi_sync.replica_enabled || owes_bound) && self.link->running()) {
            return {Chore::stop_acknowledging};
        }
    } else if (role.has_told_bound) {
        return {Chore::take_back_bound};
    } else if (receives_silently(self) && !role.cannot_keep_notes) {
        return {
            Chore::restart_receiver,
            "the replica sends no semi-sync acknowledgements: restarting its replication I/O "
            "thread"};
    }
    if (self.semi_sync.has_other_receivers && self.semi_sync.replica_enabled) {
        return {Chore::restart_receiver};
    }
    if (finds_no_place(self)) {
        return {
            Chore::make_room,
            cat("all connections of the server of ",
                role.writer,
                " are in use: freeing one for replication; if this happens often, raise "
                "max_connections on that server")};
    }
    return {is_refused(self) && at.may_renew_login ? Chore::renew_login : Chore::nothing};
}

} // namespace

Reconciliation plan_reconcile(const ReplicaSituation& situation)
{
    const auto& role = situation.role;
    const auto& self = situation.self;
    if (role.writer.empty() || role.writer == self.name) {
        return {};
    }
    if (situation.is_news) {
        return {Chore::follow};
    }
    if (role.quarantine) {
        return reconcile_quarantine(situation);
    }
    // First, because the host cannot follow without its notes, and its old link may run on.
    if (const auto& link = self.facts->link; role.cannot_keep_notes &&
                                             self.facts->semi_sync.replica_enabled && link &&
                                             link->running()) {
        return {Chore::restart_receiver};
    }
    switch (judge_following(*self.facts, {role.writer, role.followed, role.followed_address})) {
    case Following::as_set:
        if (auto repair = reconcile_applier(situation); repair.chore != Chore::nothing) {
            return repair;
        }
        return situation.has_new_own_writes || (situation.needs_goal && self.facts->link->running())
                   ? Reconciliation{Chore::follow}
                   : reconcile_receiver(situation);
    case Following::lost:
        return {Chore::follow};
    case Following::elsewhere:
        return {
            Chore::follow,
            cat(self.name,
                " replicates from ",
                self.facts->link->source_host,
                ", which is not the writer ",
                role.writer,
                ": the source was changed outside the cluster")};
    case Following::stopped_by_hand:
        break;
    }
    if (!role.bystander.empty() || is_outside(role.writer)) {
        return {}; // no commit waits for this host
    }
    if (!situation.writer) {
        return {Chore::ask_writer};
    }
    return may_stay_stopped(*situation.writer) && !situation.is_writer_stuck
               ? Reconciliation{}
               : Reconciliation{
                     Chore::follow,
                     cat("replication was stopped by hand, and clients' commits on ",
                         role.writer,
                         " wait for this replica: starting replication again")};
}

std::optional<Defect> find_defect(const ReplicaSituation& situation)
{
    if (situation.role.quarantine) {
        return Defect{Defect::Kind::quarantine, "it is quarantined"};
    }
    if (situation.has_damage) {
        return Defect{Defect::Kind::damage, "InnoDB reports damaged data"};
    }
    return diagnose(*situation.self.facts, situation.has_fetched_again).defect;
}

std::string why_bystander(const HostFacts& host, const std::string& log_fault)
{
    if (host.is_master) {
        return {};
    }
    if (!host.bystander.empty()) {
        return host.bystander;
    }
    auto why = why_no_source(*host.facts);
    return why.empty() ? log_fault : why;
}

bool has_dropped_relay_log(const ServerFacts& self, const WriterRecord& term)
{
    return self.read_only && self.link && self.link->relay_log_emptied &&
           self.link->source.server_id == term.identity.server_id && term.identity.server_id != 0;
}

} // namespace mmm::model

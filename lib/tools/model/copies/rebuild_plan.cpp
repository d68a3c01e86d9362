// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/rebuild_plan.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/following/stopped_replicas.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <algorithm>

namespace mmm::clone {

namespace {

using model::Advice;
using model::advise;
using model::to_run;
using Hindrance = std::optional<Advice>;

Advice for_a_person(std::string cause, const std::string& host)
{
    return {std::move(cause), advise("if its data may go: {}", to_run("mmm_clone {}", host))};
}

Hindrance in_the_cluster(const RebuildSituation& at)
{
    const auto& name = at.self.name;
    if (const auto possible = check_target(at.cluster, at.roles, {.to = name}); !possible) {
        return Advice{possible.error().message, to_run("mmm_control why")};
    }
    const bool is_joining =
        !at.cluster.configuration.permanent(name, model::attribute_name("mmm-joining")).empty();
    if (at.roles.mode != model::MonitorMode::active || is_joining ||
        at.roles.find_host(name)->state == model::HostState::admin_offline ||
        std::ranges::any_of(at.roles.hosts, &model::Host::maintenance) ||
        !at.roles.unmanaged.empty()) {
        return Advice{
            "an operator is at work (maintenance, standby, set_offline, or a mode other than "
            "ACTIVE)",
            advise("finish that work, or {}", to_run("mmm_clone {}", name))};
    }
    if (at.notes.was_just_rebuilt(at.now)) {
        return Advice{
            "it was rebuilt less than a day ago",
            advise("find out why it broke again, then {}", to_run("mmm_clone {}", name))};
    }
    return std::nullopt;
}

Hindrance on_the_disk(const RebuildSituation& at)
{
    const auto next = advise(
        "mount the disk; if the data belongs where it is now: {}",
        to_run("mmm_clone {}", at.self.name));
    if (!at.missing_mount.empty()) {
        return Advice{cat(at.missing_mount, " is in /etc/fstab, but is not mounted"), next};
    }
    if (at.notes.data_place.empty()) {
        return Advice{
            "its server has never run here, so it is unknown which disk the data belongs on", next};
    }
    if (at.notes.data_place != at.data_place) {
        return Advice{
            cat("its data was in ", at.notes.data_place, ", and would now be in ", at.data_place),
            next};
    }
    if (!at.old_data.empty()) {
        return Advice{
            cat("older data is still in ", at.old_data),
            advise("if that is not needed, on that host: {}", to_run("mmm_restore --remove-old"))};
    }
    return std::nullopt;
}

/// The broken host may then have the better copy.
std::string doubt_about_writer(const RebuildSituation& at)
{
    const auto* writer = at.roles.find_host(at.writer.name);
    if (writer == nullptr || !at.writer.can_be_followed() || !at.term ||
        at.term->writer != writer->name ||
        std::ranges::count_if(at.roles.hosts, &model::Host::promoted) != 1) {
        return "no host is confirmed as the writer";
    }
    const auto& comparison = at.roles.find_host(at.self.name)->comparison;
    if (!at.term->broken_log.empty() || (comparison && comparison->has_reused_gtids)) {
        return "the writer's binary log was reset, or leaves changes out";
    }
    if (std::ranges::contains(writer->doubts, model::Trouble::damage, &model::Doubt::trouble)) {
        return "the writer reports damaged data too";
    }
    if (writer->crash || writer->is_known_to_differ() ||
        std::ranges::any_of(
            at.roles.hosts, [](const model::Host& host) { return host.ring_write.has_value(); })) {
        return "the writer's data has to be compared first";
    }
    return {};
}

Hindrance at_the_writer(const RebuildSituation& at)
{
    if (auto doubt = doubt_about_writer(at); !doubt.empty()) {
        return for_a_person(std::move(doubt), at.self.name);
    }
    const auto& own = at.self.facts;
    const bool acknowledges = own && own->link && own->link->receiver != model::Receiver::stopped &&
                              own->semi_sync.replica_enabled;
    // The writer counts the connection of a lost replica for minutes.
    const bool has_other = at.writer.facts->semi_sync.replicas > 1 &&
                           std::ranges::any_of(at.roles.hosts, [&](const model::Host& host) {
                               return host.name != at.self.name && host.reachable && host.running &&
                                      !host.promoted && host.bystander.empty();
                           });
    if (acknowledges && !has_other && !at.is_place_purged) {
        return Advice{
            "it is the last replica that acknowledges the writer's commits",
            advise(
                "bring another replica back; or, when writes may pause: {}",
                to_run("mmm_clone {}", at.self.name))};
    }
    return std::nullopt;
}

model::Transactions held_by_host(const RebuildSituation& at)
{
    return at.self.facts ? at.self.facts->held() : at.last_log.value_or({}).after;
}

/// With what read-only servers have logged without changing data.
model::Transactions known_to_writer(const RebuildSituation& at)
{
    const auto& harmless = at.notes.harmless;
    const auto known = at.writer.facts->logged().merged_with(harmless.fetched);
    return known.covers(harmless.own_after) ? known.merged_with(harmless.own) : known;
}

/// The host crashed as the writer, and its successor has proved that it has all confirmed commits.
/// What else the host has is in the one file that it was writing.
bool has_only_unconfirmed(const RebuildSituation& at)
{
    const auto& own = at.notes.term;
    const auto known = known_to_writer(at);
    return own.is_last && own.record && own.record->durability == model::Durability::lossless &&
           at.term->move == own.move + 1 && at.term->former == at.self.name &&
           at.term->is_proved() && at.crashed_log && at.crashed_log->before.within(known) &&
           held_by_host(at).within(known.merged_with(at.crashed_log->after));
}

/// GTIDs do not show all that a failover has left behind: not the relay log of a server that is
/// down, nor the numbers that MariaDB's next writer has left out.
bool may_hold_lost_writes(const RebuildSituation& at)
{
    const auto& term = *at.term;
    const auto held = held_by_host(at).of_writers();
    const auto opened = term.opened.with_gap_before(at.writer.facts->executed).of_writers();
    const bool has_followed = held.covers(opened) && !opened.covers(held);
    const bool is_just_behind = at.self.facts && term.opened.covers(held);
    const bool was_nothing_lost = term.possible_loss.empty() && term.accepted_loss.empty() &&
                                  at.last_known_move + 1 >= term.move;
    return !has_followed && !is_just_behind && !was_nothing_lost;
}

std::string what_may_be_lost(const RebuildSituation& at)
{
    const auto& own = at.self.facts;
    if (!at.writer.facts->uses_gtid) {
        return "without GTIDs it is unknown whether it has transactions that the writer lacks";
    }
    if (at.is_bystander || (own && !own->fed_in.empty())) {
        return "it is a bystander or has a second source, so its data may differ on purpose";
    }
    if (at.self.unread || (own && !own->read_only)) {
        return "its server does not tell for certain which transactions it has";
    }
    if (!own && !at.last_log) {
        return cat("it is unknown which transactions it has (", at.last_log.error().message, ")");
    }
    if (has_more_than_writer(at)) {
        return has_only_unconfirmed(at) ? "" : "it has transactions that the writer lacks";
    }
    if (at.self.quarantined &&
        !(own && model::lacks_own_writes(at.self, at.writer, at.notes.term.record))) {
        return "it may have transactions that the writer lacks";
    }
    return may_hold_lost_writes(at) ? "it may have transactions that a failover has left behind"
                                    : "";
}

Hindrance in_the_data(const RebuildSituation& at)
{
    auto loss = at.is_empty ? "" : what_may_be_lost(at);
    return loss.empty() ? Hindrance() : for_a_person(std::move(loss), at.self.name);
}

Hindrance at_the_other_replicas(const RebuildSituation& at)
{
    const auto& own = at.self.facts;
    const auto has_applied_it = [&](const OtherReplica& other) {
        return model::has_got_past(other.host, *own, *at.writer.facts) && other.before_log &&
               own->executed.covers(other.before_log->of_writers());
    };
    if (!own || at.self.quarantined || !model::has_failed_applier(*own) ||
        model::has_stopped_at_definition(*own) || // see in_an_administrators_work()
        std::ranges::any_of(at.replicas, has_applied_it)) {
        return std::nullopt;
    }
    return Advice{
        "no other replica has applied that transaction, so the writer's data may be the wrong one",
        to_run("mmm_control compare {}", at.self.name)};
}

Hindrance in_an_administrators_work(const RebuildSituation& at)
{
    const auto& own = at.self.facts;
    if (!own || at.self.quarantined) {
        return std::nullopt;
    }
    if (model::has_stopped_at_definition(*own)) {
        return for_a_person(
            "a definition or an account differs, and somebody may have changed it on purpose",
            at.self.name);
    }
    if (!at.own_databases.empty()) {
        return for_a_person(
            "it has a database that the writer lacks, perhaps on purpose", at.self.name);
    }
    if (own->link && !own->link->applier_running && own->link->applier_errno == 0 &&
        !at.is_place_purged) {
        return for_a_person(
            "its SQL thread was stopped without an error, perhaps on purpose", at.self.name);
    }
    return std::nullopt;
}

} // namespace

std::optional<Advice> obstacle_to_rebuild(const RebuildSituation& at)
{
    // Each relies on those before it.
    for (const auto look :
         {in_the_cluster,
          on_the_disk,
          at_the_writer,
          in_the_data,
          at_the_other_replicas,
          in_an_administrators_work}) {
        if (auto found = look(at)) {
            return found;
        }
    }
    return std::nullopt;
}

std::optional<Advice> other_rebuild(const model::ClusterView& cluster, const std::string& host)
{
    for (const auto& resource : cluster.configuration.resources) {
        const auto* target = cluster.status.find_node(model::value_of(resource.parameters, "to"));
        if (resource.agent == "ocf:mmm:transfer" && target != nullptr && target->online &&
            target->name != host) {
            return Advice{
                cat(target->name, " is getting new data first"),
                cat("wait; if no copy is running: pcs resource delete ", resource.id)};
        }
    }
    return std::nullopt;
}

std::optional<Advice> obstacle_in_plan(const ClonePlan& plan)
{
    if (!plan.free || !plan.has_room) {
        return Advice{
            "its disk is not known to have room for the old data and the new",
            advise("free disk space, or {}", model::mention("mmm_clone --discard {}", plan.to))};
    }
    if (plan.holds_server || !plan.writes_wait.empty()) {
        return Advice{
            plan.writes_wait.empty() ? cat("the copy would stop the server of ", plan.from)
                                     : cat("writes would wait ", plan.writes_wait),
            advise("at a quiet time: {}", to_run("mmm_clone {}", plan.to))};
    }
    return std::nullopt;
}

bool has_more_than_writer(const RebuildSituation& at)
{
    return !held_by_host(at).within(known_to_writer(at));
}

bool is_repaired(const model::Defect& defect, const RebuildSituation& at)
{
    using enum model::Defect::Kind;
    const auto& own = at.self.facts;
    return (defect.kind == xa_differs || defect.kind == rows_differ ||
            defect.kind == rows_in_the_way) &&
           own && own->link && own->link->applier_running;
}

bool is_only_logged(const model::Defect& defect, const RebuildSituation& at)
{
    return defect.kind == model::Defect::Kind::damage && !defect.has_ended_server &&
           !(at.self.facts && model::diagnose(*at.self.facts).defect);
}

std::vector<std::string> suspected_table(const std::string& file)
{
    const auto parts = split(file, "/");
    if (!file.ends_with(".ibd") || parts.size() < 2) {
        return {};
    }
    // A partition's file is "orders#P#p0.ibd".
    return {parts[parts.size() - 2], parts.back().substr(0, parts.back().find_first_of("#."))};
}

} // namespace mmm::clone

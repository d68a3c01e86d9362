// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/findings/ordered_work.h"

#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/restart_plan.h"

#include <algorithm>

namespace mmm::model {

namespace {

bool has_failed_action(const Observation& seen, const std::string& host)
{
    return std::ranges::any_of(seen.cluster.status.failures, [&](const FailedAction& each) {
        return each.node == host && each.resource == seen.roles.database;
    });
}

bool is_being_restarted(const Observation& seen, const Host& host)
{
    const auto mark = restart_mark_of(seen.cluster, seen.roles, host.name);
    // Pacemaker forgets a failed start after some seconds.
    const bool has_failed_start = mark && mark->phase == RestartMark::Phase::starting &&
                                  host.progress &&
                                  host.progress->work == HostProgress::Work::pausing;
    return mark && mark->goes_well(seen.taken_at) && !host.promoted && !has_failed_start &&
           !has_failed_action(seen, host.name) && host.why() != HostReason::failed_applier;
}

/// A server that stays down was stopped by "restart --pause".
std::string restart_in_words(const Observation& seen, const Host& host)
{
    constexpr std::int64_t usual_stop = 30;
    const auto mark = restart_mark_of(seen.cluster, seen.roles, host.name);
    const bool is_paused = mark && mark->phase == RestartMark::Phase::stopping && !host.running &&
                           seen.taken_at - mark->at > usual_stop;
    return is_paused
               ? formatted(" {0} is paused; to start it, run mmm_control restart {0}.", host.name)
               : formatted(" {} is being restarted.", host.name);
}

/// By the servers' own word. Pacemaker shows no writer while the old one serves until the candidate
/// has caught up.
const HostFacts* serving_writer(const Observation& seen)
{
    const auto is_open = [](const HostFacts& each) { return each.facts && !each.facts->read_only; };
    if (std::ranges::count_if(seen.servers, is_open) != 1) {
        return nullptr;
    }
    const auto& open = *std::ranges::find_if(seen.servers, is_open);
    const bool has_addresses = std::ranges::all_of(seen.roles.roles, [&](const ClusterRole& role) {
        return !role.follows_promoted || role.addresses.empty() || role.is_on(open.name);
    });
    const bool commits =
        seen.cluster.status.attribute(open.name, attribute_name("waiting", seen.roles.database))
            .empty();
    return has_addresses && commits ? &open : nullptr;
}

void excuse_host(Assessment& made, const std::string& host)
{
    for (auto& each : made.findings) {
        const bool is_of_host = each.host == host || each.code.starts_with("failover") ||
                                each.code == "address_down" || each.code == "one_copy";
        if (is_of_host && each.weight < Weight::critical &&
            (each.is_ordered || comes_with_planned_work(each) || each.code == "host_offline")) {
            // What another problem does to a failover is still reported with that problem.
            each.weight = Weight::note;
        }
    }
}

void excuse_switchover(const Observation& seen, Assessment& made)
{
    const auto next = ordered_writer(seen);
    const auto* writer = serving_writer(seen);
    if (next.empty() || seen.is_at_work != true || writer == nullptr ||
        std::ranges::any_of(seen.roles.hosts, [&](const Host& host) {
            return !host.running || has_failed_action(seen, host.name);
        })) {
        return;
    }
    for (auto& each : made.findings) {
        if (comes_with_planned_work(each) && each.code != "replication_lag") {
            each.weight = Weight::note;
        }
    }
    if (!std::ranges::contains(made.findings, Weight::critical, &Finding::weight)) {
        made.verdict = cat(writer->name, " is the writer. A switchover to ", next, " is running.");
        made.is_maintenance = true;
    }
}

} // namespace

std::string ordered_writer(const Observation& seen)
{
    for (const auto& each : seen.cluster.configuration.locations) {
        if (each.limited && each.id.starts_with("cli-prefer-") &&
            seen.roles.definition.is_named(each.resource)) {
            return each.node;
        }
    }
    return {};
}

bool comes_with_planned_work(const Finding& finding)
{
    return contains(
        {"no_writer",
         "second_writer",
         "writer_read_only",
         "writer_address",
         "address_down",
         "reader_missing",
         "server_down",
         "server_silent",
         "host_busy",
         "host_not_online",
         "not_promotable",
         "replication_stopped",
         "replication_lag",
         "restart_unfinished",
         "one_copy",
         "failover_stops",
         "failover_loses",
         "failover_unknown"},
        finding.code);
}

void excuse_ordered_work(const Observation& seen, Assessment& made)
{
    excuse_switchover(seen, made);
    if (std::ranges::contains(made.findings, Weight::critical, &Finding::weight)) {
        return;
    }
    for (const auto& host : seen.roles.hosts) {
        if (is_being_restarted(seen, host)) {
            excuse_host(made, host.name);
            made.verdict += restart_in_words(seen, host);
            made.is_maintenance = true;
        }
    }
    for (auto& each : made.findings) {
        if (each.is_ordered && each.is_problem() && made.failover == Outcome::survives) {
            each.weight = Weight::note;
        }
    }
}

} // namespace mmm::model

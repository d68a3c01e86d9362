// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/monitoring/status_view.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/monitoring/recent_failover.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

/// "MariaDB 10.11.6" for "10.11.6-MariaDB-log".
std::optional<std::string> status_version(const std::string& reported_version)
{
    const auto series = series_of_version(reported_version);
    if (!series) {
        return reported_version.empty() ? std::nullopt : std::optional(reported_version);
    }
    return cat(
        series->family == ServerFamily::mysql ? "MySQL " : "MariaDB ",
        reported_version.substr(0, reported_version.find('-')));
}

void fill_replication(StatusRow& row, const ClusterSnapshot& seen)
{
    const auto link = std::ranges::find(seen.links, row.host.name, &SnapshotLink::host);
    if (link == seen.links.end()) {
        row.source = "";
        row.replicating = row.acknowledging = false;
        return;
    }
    row.source = link->source;
    row.replicating = link->link.running();
    row.lag_seconds = link->link.running() ? link->link.lag_seconds : std::nullopt;
    // The replica's setting takes effect only when the replica connects, so the writer's count
    // of semi-sync replicas is checked too.
    const auto* source = seen.server(link->source);
    row.acknowledging =
        !row.host.promoted && link->source == seen.roles.writer() &&
        link->link.receiver == Receiver::running && row.server->semi_sync.replica_enabled &&
        row.host.bystander.empty() &&
        (source == nullptr || !source->facts || source->facts->semi_sync.replicas > 0);
}

StatusRow status_row(const ClusterSnapshot& seen, const SnapshotHost& each)
{
    const auto& host = each.host;
    StatusRow row{each};
    row.role = host.mode == HostMode::master ? StatusRole::candidate : StatusRole::replica;
    row.role = host.promoted ? StatusRole::writer : row.role;
    const auto version = attribute_name("version", seen.roles.database);
    const auto reported =
        host.running && host.reachable ? seen.cluster.status.attribute(host.name, version) : "";
    row.version = status_version(row.server ? row.server->version : reported);
    if (!reported.empty()) { // an agent that reports no version reports no settings either
        row.pending_restart = waiting_on(seen.cluster, seen.roles, host);
    }
    row.addresses = roles_on(seen.roles, host.name);
    if (row.server) {
        fill_replication(row, seen);
        row.level = StatusLevel::ok;
    }
    for (const auto& finding : seen.assessment.findings) {
        if (finding.host == host.name && finding.subject != "cluster" &&
            finding.weight > Weight::advice) {
            row.level = std::max(row.level, level_of(finding.weight));
        }
    }
    return row;
}

StatusFact votes_fact(const ClusterSnapshot& seen)
{
    StatusFact fact{"Votes"};
    if (const auto& votes = seen.votes) {
        fact.text = cat(votes->present(), " of ", votes->expected, " present, ");
        fact.text += cat(votes->needed, " needed for quorum");
        if (votes->device > 0) {
            fact.text +=
                cat("; the quorum device ", votes->has_device_vote() ? "votes" : "does not vote");
        }
        fact.level = votes->present() < votes->expected ? StatusLevel::warning : StatusLevel::ok;
    } else {
        fact = {"Votes", cat("unknown: ", votes.error().message), StatusLevel::unknown};
    }
    return seen.cluster.status.quorate
               ? fact
               : StatusFact{"Votes", cat("NO QUORUM; ", fact.text), StatusLevel::critical};
}

/// "M1, M2" and the words that follow, for each set of hosts that have the same words.
std::vector<std::string>
name_hosts_together(const std::map<std::string, std::vector<std::string>>& hosts_by_words)
{
    std::vector<std::string> parts;
    parts.reserve(hosts_by_words.size());
    for (const auto& [words, hosts] : hosts_by_words) {
        parts.push_back(cat(join(hosts, ", "), words));
    }
    std::ranges::sort(parts);
    return parts;
}

/// Pacemaker forgets its history of fencing when all nodes stop.
std::string
fencing_of_hosts(const ClusterFencing& fencing, const ClusterStatus& status, LocalTime local_time)
{
    std::map<std::string, std::vector<std::string>> hosts_by_words;
    for (const auto& way : fencing.ways) {
        const auto& host = way.first;
        const auto last = std::ranges::find_if(status.fencing, [&](const FencingEvent& each) {
            return each.node == host && each.success && each.completed && !each.is_by_hand;
        });
        const auto device =
            cat(way.second, contains(fencing.on_own_power, host) ? " (shares its power)" : "");
        hosts_by_words
            [last == status.fencing.end()
                 ? formatted(" would be fenced by {}", device)
                 : formatted(" was fenced by {} at {}", device, local_time(*last->completed))]
                .push_back(host);
    }
    return join(name_hosts_together(hosts_by_words), "; ");
}

std::pair<StatusFencing, std::string>
fencing_in_words(const ClusterView& cluster, LocalTime local_time)
{
    const auto fencing = view_fencing(cluster);
    if (!fencing.enabled) {
        return {StatusFencing::off, "off (stonith-enabled=false)"};
    }
    if (!fencing.configured) {
        return {StatusFencing::not_configured, "no device is configured"};
    }
    if (!fencing.works()) {
        return {StatusFencing::faulty, "not ready; see the warnings"};
    }
    return {StatusFencing::ready, fencing_of_hosts(fencing, cluster.status, local_time)};
}

StatusFact durability_fact(const MmmView& roles)
{
    const auto* label = "Durability";
    if (roles.without_replica.durability == Durability::available) {
        return {
            label,
            "available: a failover may lose the last commits; to lose none, set it to lossless"};
    }
    return {
        label,
        roles.without_replica.is_still_available
            ? "not yet lossless: a failover that cannot be verified waits for an operator"
            : "lossless"};
}

StatusFact backup_fact(const StatusView& view, LocalTime local_time)
{
    const auto* label = "Last backup";
    if (view.backup_age_seconds) {
        const auto until = view.seen.cluster_backups().restorable_until;
        return {
            label,
            cat(age_in_words(*view.backup_age_seconds),
                until > 0 ? cat("; a restore can reach ", local_time(until)) : "")};
    }
    if (view.seen.backups.backed_up_at) {
        return {label, "none: mmm_backup has never succeeded on this host", StatusLevel::warning};
    }
    return {label, "none recorded by mmm_backup", StatusLevel::unknown};
}

/// With dates and not ages, because another host's clock may have given the times.
StatusFact comparison_fact(const MmmView& roles, LocalTime local_time)
{
    StatusFact fact{.label = "Data compared"};
    std::map<std::string, std::vector<std::string>> hosts_by_words;
    std::vector<std::string> never;
    for (const auto& host : roles.hosts) {
        if (!host.comparison) {
            if (!host.promoted) {
                never.push_back(host.name);
            }
            continue;
        }
        const auto& last = *host.comparison;
        std::string_view relation = " equal to ";
        if (last.result == DataResult::differs) {
            relation = " DIFFERS from ";
            fact.level = StatusLevel::warning;
        } else if (last.result == DataResult::incomplete) {
            relation =
                last.is_inherited ? " not yet found equal to " : " only partly compared with ";
            fact.level = std::max(fact.level, StatusLevel::unknown);
        }
        hosts_by_words[cat(relation, last.reference, ", ", local_time(last.at))].push_back(
            host.name);
    }
    auto words = name_hosts_together(hosts_by_words);
    if (words.empty() || !never.empty()) {
        words.push_back(
            cat(words.empty() ? "" : cat(join(never, ", "), " "), "never (mmm_control compare)"));
        fact.level = std::max(fact.level, StatusLevel::unknown);
    }
    fact.text = join(words, "; ");
    return fact;
}

} // namespace

StatusView make_status_view(const ClusterSnapshot& seen, LocalTime local_time)
{
    StatusView view{seen};
    if (!seen.reachable) {
        return view;
    }
    for (const auto& host : seen.hosts) {
        view.rows.push_back(status_row(seen, host));
    }
    if (const auto taken = seen.cluster_backups().backed_up_at; taken > 0) {
        view.backup_age_seconds = std::max<std::int64_t>(seen.taken_at - taken, 0);
    }
    const auto [fencing, words] = fencing_in_words(seen.cluster, local_time);
    view.fencing = fencing;
    view.facts = {
        votes_fact(seen),
        {"Fencing",
         words,
         fencing == StatusFencing::ready ? StatusLevel::ok : StatusLevel::warning},
        durability_fact(seen.roles),
        backup_fact(view, local_time),
        comparison_fact(seen.roles, local_time)};
    return view;
}

} // namespace mmm::model

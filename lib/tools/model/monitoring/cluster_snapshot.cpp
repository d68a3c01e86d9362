// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/monitoring/cluster_snapshot.h"

#include "lib/model/host/host_state.h"
#include "lib/tools/model/control/prospects.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

std::string name_of_source(const MmmView& roles, const ReplicationLink& link)
{
    const auto found = std::ranges::find(roles.hosts, link.source_host, &Host::address);
    return found == roles.hosts.end() ? link.source_host : found->name;
}

void add_host(ClusterSnapshot& snapshot, const Host& host)
{
    SnapshotHost seen{
        .host = host,
        .quarantined = host.why() == HostReason::quarantine,
        .answers = std::nullopt,
        .server = std::nullopt};
    if (const auto* asked = snapshot.server(host.name)) {
        seen.answers = asked->facts.has_value();
        seen.server = asked->facts;
    }
    if (seen.server && seen.server->link) {
        const auto& link = *seen.server->link;
        snapshot.links.push_back({host.name, name_of_source(snapshot.roles, link), link});
    }
    for (const auto& [name, check] : shown_checks(host)) {
        snapshot.checks.push_back({host.name, name, check});
    }
    if (host.promoted && seen.answers != false && host.why() != HostReason::kept_out) {
        snapshot.commit_wait_seconds = snapshot.commit_wait_seconds.value_or(0);
    }
    if (host.commit_wait) { // at least one second, whatever the two hosts' clocks say
        snapshot.commit_wait_seconds =
            std::max<std::int64_t>(snapshot.taken_at - host.commit_wait->since, 1);
        snapshot.commit_wait_cause =
            make_reason(HostReason::stuck_commits, describe(*host.commit_wait)).text;
    }
    snapshot.hosts.push_back(std::move(seen));
}

void add_history(ClusterSnapshot& snapshot, const std::vector<HistoryEntry>& history)
{
    auto& totals = snapshot.totals;
    std::uint64_t left_out = 0;
    for (const auto& entry : history) {
        if (const auto* move = std::get_if<MoveEntry>(&entry)) {
            if (move->has_changed_nothing()) {
                ++left_out;
                continue;
            }
            totals.moves = std::max(totals.moves, move->number - std::min(move->number, left_out));
            snapshot.moves.push_back(*move);
        } else if (const auto* loss = std::get_if<LossEntry>(&entry)) {
            const bool back = loss->fate == LossEntry::Fate::rolled_back;
            (back ? totals.rolled_back : totals.quarantined) += loss->count;
        }
    }
}

} // namespace

ClusterSnapshot
make_snapshot(Observation seen, const std::vector<HistoryEntry>& history, LocalTime local_time)
{
    ClusterSnapshot snapshot;
    static_cast<Observation&>(snapshot) = std::move(seen);
    snapshot.assessment = assess(snapshot, local_time);
    snapshot.reachable = snapshot.unread.empty();
    snapshot.next_writer = next_writer(snapshot.cluster, snapshot.roles);
    for (const auto& host : snapshot.roles.hosts) {
        add_host(snapshot, host);
    }
    add_history(snapshot, history);
    return snapshot;
}

} // namespace mmm::model

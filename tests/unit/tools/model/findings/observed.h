// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Findings and snapshots of a cluster that a test has made up.
#pragma once

#include "lib/tools/model/monitoring/cluster_snapshot.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// By host; empty for a server that does not answer.
using ServersSeen = std::map<std::string, std::optional<ServerFacts>>;

inline std::string time_as_number(std::int64_t seconds)
{
    return cat("T", seconds);
}

/// What "why" says, without its complaints that only Pacemaker was asked.
inline std::vector<Finding> findings_of(const ClusterView& view, std::string_view host = {})
{
    auto findings = assess(view, *view_roles(view, {}), time_as_number).about(host);
    std::erase_if(findings, [](const Finding& each) { return each.weight == Weight::unknown; });
    return findings;
}

inline std::vector<std::string> shown_warnings(const ClusterView& view)
{
    return warnings_of_show(view, *view_roles(view, {}));
}

inline ClusterSnapshot a_snapshot(
    const ClusterView& view,
    const ServersSeen& servers,
    const std::vector<HistoryEntry>& history,
    std::int64_t time)
{
    Observation seen;
    seen.taken_at = time;
    seen.cluster = view;
    seen.roles = *view_roles(view, {});
    for (const auto& [name, facts] : servers) {
        seen.servers.emplace_back().name = name;
        seen.servers.back().facts = facts;
    }
    return make_snapshot(seen, history, time_as_number);
}

inline ClusterSnapshot unreachable_snapshot(
    const std::string& resource,
    const std::string& error,
    const std::vector<HistoryEntry>& history,
    std::int64_t time)
{
    Observation seen;
    seen.taken_at = time;
    seen.roles.database = resource;
    seen.unread = error;
    return make_snapshot(seen, history, time_as_number);
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/cluster/cluster_fencing.h"

#include "lib/base/text.h"
#include "lib/model/cluster/watchdog.h"

#include <algorithm>

namespace mmm::model {

namespace {

bool is_device(const ResourceDefinition& definition)
{
    return definition.agent.starts_with("stonith:");
}

/// A device that names no hosts is asked by the cluster which ones it knows.
bool covers(const ResourceDefinition& device, const std::string& host)
{
    const auto list = value_of(device.parameters, "pcmk_host_list");
    const auto map = value_of(device.parameters, "pcmk_host_map"); // "M1:1;M2:2"
    if (list.empty() && map.empty()) {
        return true;
    }
    const auto names = split(list, " ,;\t");
    return std::ranges::find(names, host) != names.end() ||
           std::ranges::any_of(split(map, " ,;\t"), [&](const std::string& entry) {
               return entry.starts_with(host) && entry.substr(host.size()).starts_with(':');
           });
}

bool runs(const ClusterStatus& status, const std::string& device)
{
    return std::ranges::any_of(status.instances, [&](const ResourceInstance& each) {
        return each.id == device && each.role != InstanceRole::stopped;
    });
}

std::vector<std::string> member_names(const ClusterStatus& status)
{
    std::vector<std::string> names;
    for (const auto& node : status.nodes) {
        if (node.member) {
            names.push_back(node.name);
        }
    }
    std::ranges::sort(names);
    return names;
}

bool was_not_fenced(const ClusterStatus& status, const std::string& host)
{
    const auto last = std::ranges::find(status.fencing, host, &FencingEvent::node);
    return last != status.fencing.end() && !last->success;
}

} // namespace

ClusterFencing view_fencing(const ClusterView& view)
{
    const auto& configuration = view.configuration;
    const bool by_watchdog = fences_by_watchdog(configuration.properties);
    ClusterFencing fencing{
        .enabled = view.status.stonith_enabled,
        .configured = by_watchdog || std::ranges::any_of(configuration.resources, is_device)};
    for (const auto& device : configuration.resources) {
        // Without quorum nothing starts, and that is told by itself.
        if (is_device(device) && view.status.quorate && !runs(view.status, device.id)) {
            fencing.stopped.push_back(device.id);
        }
    }
    // A lost node that only votes holds the cluster up as well, until it is fenced.
    for (const auto& node : member_names(view.status)) {
        const bool is_covered =
            by_watchdog || std::ranges::any_of(configuration.resources, [&](const auto& device) {
                return is_device(device) && covers(device, node);
            });
        if (fencing.configured && !is_covered) {
            fencing.uncovered.push_back(node);
        }
        if (was_not_fenced(view.status, node)) {
            fencing.failed.push_back(node);
        }
    }
    return fencing;
}

bool starts_databases(const ClusterView& view, const MmmView& roles)
{
    const auto& properties = view.configuration.properties;
    const bool is_stopped = to_lower(value_of(roles.definition.meta, "target-role")) == "stopped";
    const bool may_act =
        view.status.quorate || value_of(properties, "no-quorum-policy") == "ignore";
    const auto fencing = view_fencing(view);
    return may_act && !is_stopped && roles.mode != MonitorMode::passive &&
           (fencing.configured || !fencing.enabled) &&
           !parse_boolean(value_of(properties, "stop-all-resources")).value_or(false);
}

} // namespace mmm::model

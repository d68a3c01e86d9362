// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// If a host loses power just after fencing another, Pacemaker 2.1.5 can later record that fencing
// as failed ("Requested item has expired"). `pcs stonith history cleanup HOST` clears the warning.
#include "lib/model/cluster/cluster_fencing.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/fence_devices.h"
#include "lib/model/cluster/lease_fencing.h"
#include "lib/model/cluster/watchdog.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// Nothing if the fencer was asked, and did not know the device.
std::optional<bool>
covers(const ClusterView& view, const ResourceDefinition& device, const std::string& node)
{
    const auto named = names_node(device, node);
    const auto& answers = view.status.fence_targets;
    if (named || !answers) {
        return named.value_or(true);
    }
    const auto answer = answers->find(device.id);
    return answer == answers->end() ? std::nullopt : std::optional(contains(answer->second, node));
}

/// How Pacemaker would try to fence one node.
struct FencingWays {
    /// The levels that can switch it off. Without configured levels each device is one.
    std::vector<std::vector<const ResourceDefinition*>> levels;
    bool has_watchdog = false;
};

FencingWays ways_to_fence(const ClusterView& view, const std::string& node)
{
    const auto& configuration = view.configuration;
    FencingWays ways{{}, fences_by_watchdog(configuration.properties)};
    auto levels = levels_of(configuration, node);
    const bool has_levels = !levels.empty();
    // The fencer passes over a lost node's watchdog unless that is the last level.
    ways.has_watchdog &= !has_levels || contains(levels.back().devices, watchdog_device);
    std::map<std::string, const ResourceDefinition*> fit;
    for (const auto& device : configuration.resources) {
        const bool is_useless =
            is_lease_device(device) &&
            (!obstacle_to_lease(configuration).empty() ||
             !resource_needing_power_fencing(view, *view.status.find_node(node)).empty());
        if (is_fence_device(device) && !is_useless && covers(view, device, node) != false) {
            fit[device.id] = &device;
        } else if (device.agent == "stonith:fence_watchdog") {
            ways.has_watchdog = false;
        }
        if (!has_levels) {
            levels.push_back({.devices = {device.id}});
        }
    }
    for (const auto& level : levels) {
        std::vector<const ResourceDefinition*> devices;
        for (const auto& id : level.devices) {
            devices.push_back(fit[id]);
        }
        if (!std::ranges::contains(devices, nullptr) &&
            std::ranges::any_of(devices, [](const auto* each) { return can_switch_off(*each); })) {
            ways.levels.push_back(std::move(devices));
        }
    }
    return ways;
}

/// `machines` collects, for each fixed machine, the nodes for which it is switched off, with the
/// device.
void add_ways(
    const ClusterView& view,
    const std::string& node,
    std::map<std::string, NameValues>& machines,
    ClusterFencing& fencing)
{
    const auto ways = ways_to_fence(view, node);
    std::vector<std::string> words;
    bool is_checked = ways.has_watchdog;
    bool outlives_host = ways.has_watchdog;
    for (const auto& level : ways.levels) {
        std::vector<std::string> ids;
        for (const auto* device : level) {
            ids.push_back(device->id);
            machines[fixed_machine(*device)][node] = device->id;
        }
        words.push_back(join(ids, " with "));
        is_checked |= std::ranges::all_of(
            level, [&](const auto* each) { return covers(view, *each, node).has_value(); });
        outlives_host |=
            std::ranges::none_of(level, [](const auto* each) { return is_controller(*each); });
    }
    if (ways.has_watchdog) {
        words.emplace_back(watchdog_device);
    }
    fencing.ways[node] = join(words, " or else ");
    const auto is_lease = [](const auto& level) { return is_lease_device(*level.front()); };
    const bool has_order = !levels_of(view.configuration, node).empty() || words.size() == 1;
    if (has_order && !ways.levels.empty() && is_lease(ways.levels.front())) {
        fencing.by_lease.push_back(node);
        if (words.size() == 1) {
            fencing.only_by_lease.push_back(node);
        }
    }
    if (words.empty()) {
        fencing.uncovered.push_back(node);
    } else if (!is_checked) {
        fencing.unchecked.push_back(node);
    } else if (!outlives_host) {
        fencing.on_own_power.push_back(node);
    }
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
        .configured = by_watchdog || std::ranges::any_of(configuration.resources, is_fence_device)};
    for (const auto& device : configuration.resources) {
        // Without quorum nothing starts, and that is told by itself.
        if (is_fence_device(device) && view.status.quorate && !runs(view.status, device.id)) {
            fencing.stopped.push_back(device.id);
        }
    }
    std::map<std::string, NameValues> machines;
    // A lost node that only votes holds the cluster up as well, until it is fenced.
    for (const auto& node : member_names(view.status)) {
        if (fencing.configured) {
            add_ways(view, node, machines, fencing);
        }
        // The lease has no device that could be broken. It declines for a node that has recovered.
        const bool is_obsolete =
            contains(fencing.only_by_lease, node) && !view.status.find_node(node)->unclean;
        if (was_not_fenced(view.status, node) && !is_obsolete) {
            fencing.failed.push_back(node);
        }
    }
    for (const auto& [machine, devices] : machines) {
        if (!machine.empty() && devices.size() > 1) {
            fencing.misdirected.insert(devices.begin(), devices.end());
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

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/fencing_devices.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/fence_devices.h"
#include "lib/model/cluster/lease_fencing.h"
#include "lib/model/cluster/setting_advice.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/model/configuration/configuration_in_effect.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

constexpr std::string_view lease_device = "mmm-lease";
constexpr std::string_view own_levels = "mmm-level-";

void add_fencing_step(const std::string& what, std::vector<std::string> argv, HostChange& change)
{
    change.lines.push_back(cat("+ ", what));
    change.before.push_back({cat("add the ", what), {std::move(argv)}});
}

/// The agent itself has to give up soon. With a short pcmk_reboot_timeout, Pacemaker before 2.1.6
/// would leave the watchdog no time either.
model::NameValues parameters_before_watchdog(const model::ResourceDefinition& device)
{
    model::NameValues wanted{{"pcmk_reboot_retries", "1"}, {"pcmk_off_retries", "1"}};
    if (model::waits_for_ever(device)) {
        wanted["disable_timeout"] = "false";
    }
    if (model::is_controller(device)) {
        wanted["power_timeout"] = "8";
    }
    return wanted;
}

void complete_device(const model::ResourceDefinition& device, bool has_watchdog, HostChange& change)
{
    const auto set = [&](std::string_view name, std::string_view value, std::string_view option) {
        add_fencing_step(
            cat("setting of ", device.id, ": ", name, "=", value),
            split(
                cat("crm_resource --resource ",
                    device.id,
                    option,
                    " --set-parameter ",
                    name,
                    " --parameter-value ",
                    value)),
            change);
    };
    for (const auto& setting : model::device_settings) {
        if (model::value_of(device.meta, setting.name).empty()) {
            set(setting.name, setting.value, " --meta");
        }
    }
    for (const auto& [name, value] : parameters_before_watchdog(device)) {
        if (has_watchdog && model::can_switch_off(device) && !device.parameters.contains(name)) {
            set(name, value, "");
        }
    }
}

std::vector<std::string>
devices_for(const model::ClusterConfiguration& configuration, const std::string& node)
{
    std::vector<std::string> ids;
    for (const auto& device : configuration.resources) {
        if (model::can_switch_off(device) && !model::is_lease_device(device) &&
            model::names_node(device, node) != false) {
            ids.push_back(device.id);
        }
    }
    return ids;
}

/// It is tried once, so that the next level need not wait.
void add_lease_device(HostChange& change)
{
    const auto pair = [](std::string_view name, std::string_view value) {
        return cat(
            "<nvpair id='", lease_device, "-", name, "' name='", name, "' value='", value, "'/>");
    };
    auto xml =
        cat("<primitive id='",
            lease_device,
            "' class='stonith' type='fence_mmm_lease'>",
            "<instance_attributes id='",
            lease_device,
            "-parameters'>",
            pair("pcmk_host_check", "none"),
            pair("pcmk_reboot_retries", "1"),
            pair("pcmk_off_retries", "1"),
            "</instance_attributes><meta_attributes id='",
            lease_device,
            "-meta'>");
    for (const auto& setting : model::device_settings) {
        xml += pair(setting.name, setting.value);
    }
    add_fencing_step(
        cat("fencing device ", lease_device, ": fences a lost host without a power switch"),
        {"cibadmin",
         "--create",
         "--scope",
         "resources",
         "--xml-text",
         cat(xml, "</meta_attributes></primitive>")},
        change);
}

/// True if the node has no levels, or only ours, which lack one of the `devices`.
bool needs_levels(
    const std::vector<model::FencingLevel>& levels, const std::vector<std::string>& devices)
{
    const bool are_ours = std::ranges::all_of(levels, [&](const model::FencingLevel& level) {
        return level.id.starts_with(own_levels) && level.devices.size() == 1 &&
               contains(devices, level.devices.front());
    });
    return devices.size() > 1 && are_ours && levels.size() < devices.size();
}

/// In one step: a first level alone would take the watchdog away.
void add_levels(
    const std::string& node, const std::vector<std::string>& devices, HostChange& change)
{
    std::string xml = "<configuration><fencing-topology>";
    for (std::size_t i = 0; i < devices.size(); ++i) {
        xml +=
            cat("<fencing-level id='",
                own_levels,
                node,
                "-",
                i + 1,
                "' target='",
                node,
                "' index='",
                i + 1,
                "' devices='",
                devices[i],
                "'/>");
    }
    add_fencing_step(
        cat("fencing levels of ", node, ": ", join(devices, ", then ")),
        {"cibadmin", "--modify", "--xml-text", cat(xml, "</fencing-topology></configuration>")},
        change);
}

} // namespace

model::NameValues properties_of(const model::ClusterDescription& description)
{
    return {description.properties.begin(), description.properties.end()};
}

bool has_fencing(const model::ClusterDescription& current)
{
    return model::fences_by_watchdog(properties_of(current)) ||
           std::ranges::any_of(current.resources, [](const auto& resource) {
               return resource.agent.starts_with("stonith:") &&
                      resource.agent != model::lease_agent;
           });
}

bool wants_lease_fencing(
    const model::MmmConfig& config, const model::ClusterDescription& current, bool fencing_later)
{
    const auto configuration = model::in_effect(current);
    const auto wish = config.top.text("fence_by_lease");
    if (!wish.empty() || !model::why_no_lease_fencing(config).empty()) {
        return wish == "yes";
    }
    // Any enabled resource may come to run on any host, as on one that Pacemaker has never seen.
    const model::ClusterNode any_host{.name = {}, .unclean = true, .attributes = {}};
    return std::ranges::any_of(configuration.resources, model::is_lease_device) ||
           (model::obstacle_to_lease(configuration).empty() &&
            model::resource_needing_power_fencing({{}, configuration}, any_host).empty() &&
            (model::watchdog_of(config) || (!has_fencing(current) && !fencing_later)));
}

std::vector<std::string>
missing_devices(const model::MmmConfig& config, const model::ClusterDescription& current)
{
    std::vector<std::string> missing;
    const auto configuration = model::in_effect(current);
    const bool keeps_lease = std::ranges::any_of(configuration.resources, model::is_lease_device) &&
                             wants_lease_fencing(config, current, false);
    if (model::fences_by_watchdog(properties_of(current)) || keeps_lease) {
        return missing;
    }
    for (const auto& node : model::nodes_of(config)) {
        if (devices_for(configuration, node.name).empty()) {
            missing.push_back(model::way_to_fence(node.name));
        }
    }
    return missing;
}

void plan_fencing(
    const model::MmmConfig& config,
    const model::ClusterDescription& current,
    bool fencing_later,
    HostChange& change)
{
    const auto configuration = model::in_effect(current);
    const bool has_watchdog = model::watchdog_of(config).has_value();
    const bool has_lease = wants_lease_fencing(config, current, fencing_later);
    std::string lease;
    std::vector<std::string> removed;
    for (const auto& device : configuration.resources) {
        if (model::is_lease_device(device) && !has_lease) {
            removed.push_back(device.id);
            change.lines.push_back(cat("- fencing device ", device.id));
            change.before.push_back(
                {cat("remove the fencing device ", device.id),
                 {{"pcs", "stonith", "delete", device.id}}});
        } else if (model::is_fence_device(device)) {
            complete_device(device, has_watchdog, change);
            lease = model::is_lease_device(device) ? device.id : lease;
        }
    }
    if (has_lease && lease.empty()) {
        lease = lease_device;
        add_lease_device(change);
    }
    for (const auto& node : model::nodes_of(config)) {
        auto devices = devices_for(configuration, node.name);
        if (has_lease) {
            devices.insert(devices.begin(), lease);
        }
        if (has_watchdog) {
            devices.emplace_back(model::watchdog_device);
        }
        auto levels = model::levels_of(configuration, node.name);
        std::erase_if(levels, [&](const auto& level) { return level.devices == removed; });
        if ((has_lease || has_watchdog) && needs_levels(levels, devices)) {
            add_levels(node.name, devices, change);
        }
    }
}

} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A promotion can wait for a fencing device that Pacemaker is starting on another node. A shorter
// start timeout of the device limits the delay.
#include "lib/model/cluster/fence_devices.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <regex.h>

#include <algorithm>

namespace mmm::model {

namespace {

/// `families` are beginnings of names, without "fence_".
bool is_agent_of(const ResourceDefinition& device, std::string_view families)
{
    return std::ranges::any_of(split(families), [&](const std::string& name) {
        return device.agent.starts_with(cat("stonith:fence_", name));
    });
}

bool matches_node_pattern(const std::string& pattern, const std::string& node)
{
    regex_t compiled{};
    if (pattern.empty() || ::regcomp(&compiled, pattern.c_str(), REG_EXTENDED | REG_NOSUB) != 0) {
        return false;
    }
    const bool is_match = ::regexec(&compiled, node.c_str(), 0, nullptr, 0) == 0;
    ::regfree(&compiled);
    return is_match;
}

} // namespace

bool is_fence_device(const ResourceDefinition& resource)
{
    return resource.agent.starts_with("stonith:");
}

bool can_switch_off(const ResourceDefinition& device)
{
    return is_fence_device(device) && !is_agent_of(device, "kdump watchdog heuristics");
}

bool is_controller(const ResourceDefinition& device)
{
    return is_agent_of(device, "ipmilan idrac ilo imm redfish amt rsa rsb") &&
           !is_agent_of(device, "ilo_moonshot");
}

bool waits_for_ever(const ResourceDefinition& device)
{
    const bool has_option =
        is_controller(device) ||
        is_agent_of(device, "apc eaton wti virsh vmware pve rhevm aws azure gce");
    return has_option && value_of(device.parameters, "pcmk_reboot_action") != "off" &&
           parse_boolean(value_of(device.parameters, "disable_timeout")).value_or(true);
}

std::optional<bool> names_node(const ResourceDefinition& device, const std::string& node)
{
    const auto check = to_lower(value_of(device.parameters, "pcmk_host_check"));
    auto names = split(to_lower(value_of(device.parameters, "pcmk_host_list")), " ,;\t\n");
    for (const auto& entry :
         split(to_lower(value_of(device.parameters, "pcmk_host_map")), " ;\t\n")) {
        names.push_back(entry.substr(0, entry.find_first_of(":=")));
    }
    if (check == "static-list" || (check.empty() && !names.empty())) {
        return contains(names, to_lower(node));
    }
    // A controller cannot list hosts. It answers the question for any node's status.
    return check == "none" || is_controller(device) ? std::optional(true) : std::nullopt;
}

std::string fixed_machine(const ResourceDefinition& device)
{
    const auto values = [&](std::string_view names) {
        std::string text;
        for (const auto& name : split(names)) {
            text += value_of(device.parameters, name);
        }
        return text;
    };
    const auto address = values("ip ipaddr");
    const auto plug = values("plug port");
    const bool is_fixed =
        (!plug.empty() && plug != "dynamic") || (is_controller(device) && !address.empty());
    return is_fixed ? cat(address,
                          " ",
                          values("ipport target systems_uri switch region zone"),
                          " ",
                          plug)
                    : "";
}

std::vector<FencingLevel>
levels_of(const ClusterConfiguration& configuration, const std::string& node)
{
    auto levels = configuration.fencing_levels;
    const auto is_named = [&](const FencingLevel& level) {
        return to_lower(level.node) == to_lower(node);
    };
    const bool has_own = std::ranges::any_of(levels, is_named);
    std::erase_if(levels, [&](const FencingLevel& level) {
        const bool has_attribute = !level.attribute.empty() &&
                                   configuration.permanent(node, level.attribute) == level.value;
        return has_own ? !is_named(level)
                       : !has_attribute && !matches_node_pattern(level.pattern, node);
    });
    std::ranges::stable_sort(levels, {}, &FencingLevel::index);
    return levels;
}

std::string way_to_fence(std::string_view node)
{
    return cat(
        "pcs stonith create power-",
        node,
        " fence_ipmilan ip=ADDRESS username=USER password=PASSWORD lanplus=1 disable_timeout=false "
        "pcmk_host_list=",
        node);
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/fencing_devices.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"

#include <algorithm>

namespace mmm::config_tool {

model::NameValues properties_of(const model::ClusterDescription& description)
{
    return {description.properties.begin(), description.properties.end()};
}

bool has_fencing(const model::ClusterDescription& current)
{
    return model::fences_by_watchdog(properties_of(current)) ||
           std::ranges::any_of(current.resources, [](const auto& resource) {
               return resource.agent.starts_with("stonith:");
           });
}

std::vector<std::string>
missing_devices(const model::MmmConfig& config, const model::ClusterDescription& current)
{
    std::vector<std::string> missing;
    if (model::fences_by_watchdog(properties_of(current))) {
        return missing;
    }
    for (const auto& node : model::nodes_of(config)) {
        const bool has_device = std::ranges::any_of(current.resources, [&](const auto& resource) {
            const auto* hosts = model::find_pair(resource.parameters, "pcmk_host_list");
            const auto names = hosts == nullptr ? std::vector<std::string>() : split(*hosts, " ,");
            // A device without a list is asked for its hosts by the cluster.
            return resource.agent.starts_with("stonith:") &&
                   (hosts == nullptr || std::ranges::find(names, node.name) != names.end());
        });
        if (!has_device) {
            // Without disable_timeout=false the agent waits for ever for a dead host to power on.
            missing.push_back(
                cat("pcs stonith create power-",
                    node.name,
                    " fence_ipmilan ip=ADDRESS username=USER password=PASSWORD "
                    "disable_timeout=false pcmk_host_list=",
                    node.name));
        }
    }
    return missing;
}

} // namespace mmm::config_tool

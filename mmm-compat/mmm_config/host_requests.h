// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Has Pacemaker run a piece of mmm_config's work on each host, by a temporary resource.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "mmm-compat/mmm_config/config_cluster.h"

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

struct HostRequest {
    std::string_view name; ///< with which the resource's id begins
    std::string_view work;
    /// The resource gets its parameters, among which the caller may put further ones.
    model::ResourceDefinition database;
    std::vector<std::string> hosts;
    std::chrono::minutes limit;
};

/// Changes the CIB from `cib` to `changed` with the request, in one step, and waits for all hosts.
/// Errors: refused, with the reason of each host that has failed.
Result<> send_request(
    ConfigCluster& cluster,
    const HostRequest& request,
    const std::string& cib,
    const std::string& changed);

/// Removes the resources of this run, and of interrupted ones.
Result<> drop_requests(ConfigCluster& cluster);

} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads our resources from the cluster configuration, value by value, because the agents have no
// XML library.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::mysql {

/// Parses the path of one of our resources, with its clone if it has one:
/// "/cib/configuration/resources/clone[@id='reader-clone']/primitive[@id='reader']". Empty for any
/// other text. Pure.
std::optional<model::ResourceDefinition> parse_resource_path(std::string_view path);

/// Reads our agents' resources and the cluster properties, as far as model::setting_advice() needs
/// them. Meta attributes have their effective values. Errors: those of Pacemaker's tools.
Result<model::ClusterConfiguration> read_cluster_settings(Deadline deadline);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Parses the CIB into a ClusterDescription.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/configuration/cluster_description.h"

#include <string>
#include <string_view>

namespace mmm::cluster {

/// Reads what "cibadmin --query" printed, with or without a scope around the configuration.
/// Attributes that depend on a rule are left out. Errors: malformed_input when it is not XML or
/// holds no configuration.
Result<model::ClusterDescription> describe_cib(std::string_view xml);

/// Like describe_cib(), but returns the effective configuration (model::in_effect()).
Result<model::ClusterConfiguration> parse_cib(std::string_view xml);

} // namespace mmm::cluster

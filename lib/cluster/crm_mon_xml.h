// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Parses crm_mon's XML. The format is versioned and only grows from Pacemaker 2.0.3 to 3.0
// (/usr/share/pacemaker/api/crm_mon-*.rng).
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"

#include <string_view>

namespace mmm::cluster {

class XmlElement;

/// Parses the output of "crm_mon --output-as=xml --inactive". Fields that a version omits keep
/// their defaults. Errors: malformed_input when it is not XML or not crm_mon's.
Result<model::ClusterStatus> parse_crm_mon(std::string_view xml);

/// Returns the instances in a <resources> element. crm_simulate writes the same format.
std::vector<model::ResourceInstance> read_instances(const XmlElement& resources);

} // namespace mmm::cluster

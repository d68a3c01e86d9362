// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The changes needed to make a cluster's configuration match a description. Pure.
#pragma once

#include "lib/model/configuration/cluster_description.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct ClusterDifference {
    /// One line for each change, for an operator: "+ ", "- " or "~ " in front.
    std::vector<std::string> lines;
    /// Properties with their new values.
    OrderedPairs properties;
    /// The resources in their final form: new ones, and changed ones with their other settings
    /// kept.
    std::vector<ResourceSpec> resources;
    std::vector<ConstraintSpec> constraints;      ///< to be added
    std::vector<std::string> removed_constraints; ///< ids
    /// What is kept although the description lacks it, and other remarks for the operator.
    std::vector<std::string> notes;
    /// Why the configuration cannot be changed automatically. If there are any, apply nothing.
    std::vector<std::string> obstacles;

    [[nodiscard]] bool empty() const { return lines.empty(); }
};

/// `ours` are the database parameters that the description controls; those that it does not set go
/// back to their defaults. All other settings of these and other resources are kept. A constraint
/// is removed only if it contradicts the description, or an earlier description must have created
/// it.
ClusterDifference compare(
    const ClusterDescription& current,
    const ClusterDescription& wanted,
    const std::vector<std::string_view>& ours);

} // namespace mmm::model

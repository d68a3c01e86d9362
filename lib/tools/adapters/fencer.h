// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pacemaker's fencer, by stonith_admin.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"

namespace mmm::cluster {

/// By device: the nodes that this node's fencer would fence with it. `tools` is the program's
/// directory.
Result<std::map<std::string, std::vector<std::string>>> read_fence_targets(
    const std::string& tools, const std::vector<model::ClusterNode>& nodes, Deadline deadline);

} // namespace mmm::cluster

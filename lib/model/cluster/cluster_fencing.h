// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the cluster can make sure that a host is off, as far as that shows before it has to.
// Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"

#include <string>
#include <vector>

namespace mmm::model {

struct ClusterFencing {
    bool enabled = true;                     ///< stonith-enabled
    bool configured = false;                 ///< there is a device, or a watchdog
    std::vector<std::string> stopped = {};   ///< devices that do not run
    std::vector<std::string> uncovered = {}; ///< hosts that no device names
    std::vector<std::string> failed = {}; ///< hosts that could not be fenced when it was last tried

    [[nodiscard]] bool works() const
    {
        return enabled && configured && stopped.empty() && uncovered.empty() && failed.empty();
    }
};

ClusterFencing view_fencing(const ClusterView& view);

/// The cluster as a whole starts databases: it has quorum and can fence, and nobody has told it to
/// leave them.
bool starts_databases(const ClusterView& view, const MmmView& roles);

} // namespace mmm::model

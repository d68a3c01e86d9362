// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the cluster can fence its hosts, as far as that can be seen in advance. Pure.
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
    std::vector<std::string> failed = {};    ///< hosts whose last fencing attempt failed

    [[nodiscard]] bool works() const
    {
        return enabled && configured && stopped.empty() && uncovered.empty() && failed.empty();
    }
};

ClusterFencing view_fencing(const ClusterView& view);

/// True if the cluster would start databases: it has quorum, has fencing configured or disabled,
/// and has not been told to stop them or leave them unmanaged.
bool starts_databases(const ClusterView& view, const MmmView& roles);

} // namespace mmm::model

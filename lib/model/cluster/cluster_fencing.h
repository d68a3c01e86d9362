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
    std::vector<std::string> uncovered = {}; ///< hosts that no device or level can fence
    std::vector<std::string> failed = {};    ///< hosts whose last fencing attempt failed
    std::vector<std::string> unchecked = {}; ///< hosts for which the fencer has confirmed no device
    std::vector<std::string> on_own_power = {}; ///< hosts that only their own controller can fence
    /// By host: a device of that host whose one machine also stands for another host.
    NameValues misdirected = {};
    NameValues ways = {};                        ///< by host: "power-M1 or else watchdog"
    std::vector<std::string> by_lease = {};      ///< hosts for which the lease is tried first
    std::vector<std::string> only_by_lease = {}; ///< those of them that have nothing behind it

    [[nodiscard]] bool works() const
    {
        return enabled && configured && stopped.empty() && uncovered.empty() && failed.empty() &&
               unchecked.empty() && misdirected.empty();
    }
};

ClusterFencing view_fencing(const ClusterView& view);

/// True if the cluster would start databases: it has quorum, has fencing configured or disabled,
/// and has not been told to stop them or leave them unmanaged.
bool starts_databases(const ClusterView& view, const MmmView& roles);

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pacemaker ends a failure when failure-timeout has passed between the failed host's clock and that
// of the DC. If the first is ahead, the failure lasts for that much longer. This measures by
// one clock. Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// Seconds of an interval as Pacemaker reads it: "5s", "2min", "PT5S"; nothing for anything else.
std::optional<std::int64_t> parse_interval(std::string_view text);

/// True if Pacemaker should monitor the host's server, but has the record of a degraded result. It
/// takes that for a monitor that runs, and so starts none after a maintenance (seen with 2.1.5).
bool may_lack_monitor(const ClusterStatus& status, const MmmView& roles, const std::string& host);

class FailureExpiry {
public:
    /// The hosts with failures that should have expired since an earlier
    /// call.
    std::vector<std::string>
    overdue_hosts(const ClusterStatus& status, const MmmView& roles, std::int64_t uptime_ms);

private:
    std::map<std::string, std::int64_t> first_seen_ms_; ///< by host and its failures
};

} // namespace mmm::model

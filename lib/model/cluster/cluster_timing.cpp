// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// `corosync-cmapctl -m stats -C schedmiss` clears the record of stalls, and with it the warning
// host_stalls.
#include "lib/model/cluster/cluster_timing.h"

#include "lib/base/cat.h"

#include <algorithm>

namespace mmm::model {

ClusterTiming timing_for(std::chrono::seconds silence)
{
    using namespace std::chrono_literals;
    // After a stall a host's links need two pings to come up. Pings are a quarter of the token
    // apart, rounded up to 200 ms, so a token of 750 ms halves what 1000 ms would take.
    const std::chrono::milliseconds stall = silence;
    const auto token = std::max(750ms, stall / 4);
    const auto links_come_up = std::max(500ms, stall / 6);
    const auto device_timeout = std::max(silence, usual_silence);
    const auto twice_and_more = 2 * device_timeout + 4s;
    return {
        .token = token,
        .consensus = stall + links_come_up - token,
        .lease = twice_and_more,
        .device_timeout = device_timeout,
        .device_sync = twice_and_more,
        .watchdog = device_timeout + 2s,
        .watchdog_with_device = twice_and_more + 5s};
}

std::optional<Doubt> doubt_of_stalls(
    const std::vector<Stall>& stalls, std::chrono::milliseconds limit, std::int64_t now_ms)
{
    std::chrono::milliseconds longest{0};
    for (const auto& stall : stalls) {
        if (std::chrono::milliseconds(now_ms - stall.at_ms) < std::chrono::days(1)) {
            longest = std::max(longest, stall.length);
        }
    }
    if (3 * longest < 2 * limit) {
        return std::nullopt;
    }
    const auto advised =
        std::min(std::chrono::ceil<std::chrono::seconds>(2 * longest), longest_silence);
    return Doubt{
        Trouble::stall,
        cat("the host stood still for ",
            longest.count(),
            " ms within the last day, and is fenced after about ",
            limit.count(),
            " ms"),
        cat("remove the cause (snapshots, live migration, swapping), or set \"max_silence ",
            advised.count(),
            "\" in cluster.conf and run mmm_config apply")};
}

} // namespace mmm::model

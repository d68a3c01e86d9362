// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The times that follow from how long a host may be silent ("max_silence" in cluster.conf). Pure.
#pragma once

#include "lib/model/host/doubts.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

namespace mmm::model {

constexpr std::chrono::seconds usual_silence{3};
constexpr std::chrono::seconds shortest_silence{2};
/// A longer one would need more than the longest lease.
constexpr std::chrono::seconds longest_silence{25};

struct ClusterTiming {
    /// Corosync misses a host after `token`, and waits `consensus` for it. A host that is back by
    /// then stays a member.
    std::chrono::milliseconds token;
    std::chrono::milliseconds consensus;
    std::chrono::seconds lease;
    /// How long corosync-qnetd waits for a silent host. The vote for the other one comes no sooner.
    std::chrono::milliseconds device_timeout;
    /// How long Corosync waits for the device's vote after a host has come or gone.
    std::chrono::milliseconds device_sync;
    std::chrono::seconds watchdog;
    std::chrono::seconds watchdog_with_device;
};

ClusterTiming timing_for(std::chrono::seconds silence);

/// A time in which Corosync got no processor.
struct Stall {
    std::int64_t at_ms = 0; ///< since the epoch
    std::chrono::milliseconds length{0};
};

/// About the longest stall of the last day, if it came near `limit`, the sum of token and
/// consensus.
std::optional<Doubt> doubt_of_stalls(
    const std::vector<Stall>& stalls, std::chrono::milliseconds limit, std::int64_t now_ms);

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a description says of timing, a third vote and fencing by watchdog, and what is wrong with
// that. Pure.
#pragma once

#include "lib/model/cluster/cluster_timing.h"
#include "lib/tools/model/mmm_files/mmm_config.h"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// The usual times without the directive max_silence, which leaves Corosync and the lease alone.
ClusterTiming timing_of(const MmmConfig& config);

/// A machine that has a vote and no database.
struct ThirdVote {
    enum class Kind {
        quorum_device, ///< runs corosync-qnetd, and is no node
        voter          ///< a node of the cluster
    };

    Kind kind = Kind::quorum_device;
    std::string name;
    std::string address;
};

/// Nothing also for a directive that is wrong.
std::optional<ThirdVote> third_vote_of(const MmmConfig& config);

struct NamedNode {
    std::string name;
    std::string address;
};

/// The hosts, and behind them a voter.
std::vector<NamedNode> nodes_of(const MmmConfig& config);

struct WatchdogWish {
    std::string device;
    std::chrono::seconds timeout;

    /// How long the cluster waits before it takes a lost host for reset, as sbd(8) advises.
    [[nodiscard]] std::chrono::seconds wait() const { return 2 * timeout; }
};

std::optional<WatchdogWish> watchdog_of(const MmmConfig& config);

/// Empty if the description allows fencing by the lease.
std::string why_no_lease_fencing(const MmmConfig& config);

std::vector<std::string> vote_and_fencing_faults(const MmmConfig& config);

} // namespace mmm::model

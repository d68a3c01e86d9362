// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes snapshots for the monitoring programs, which ask the servers with the monitoring account.
#pragma once

#include "lib/tools/model/monitoring/cluster_snapshot.h"
#include "lib/tools/observe/observer.h"

#include <chrono>
#include <map>
#include <string>

namespace mmm::monitoring {

/// Pacemaker's tools take seconds on a busy host. The whole snapshot must still be ready before the
/// status page (8 s) or Prometheus (10 s) gives up.
constexpr std::chrono::milliseconds usual_pacemaker_timeout{5000};

/// A snapshot takes at most 2 s more than `pacemaker_timeout`, however the cluster and the servers
/// are. MMM_PACEMAKER_TOOLS, MMM_HISTORY_DIRECTORY, MMM_COROSYNC_FILE and MMM_MONITOR_FILE in the
/// environment give other paths.
class SnapshotReader {
public:
    /// `resource` is the database or its clone; empty for the only one. `memo_file`: see Observer.
    SnapshotReader(
        std::string resource,
        std::chrono::seconds max_age,
        std::string memo_file = {},
        std::chrono::milliseconds pacemaker_timeout = usual_pacemaker_timeout);

    /// The last snapshot, or a new one if that is older than max_age. Failures are part of the
    /// snapshot, and are logged when they change.
    const model::ClusterSnapshot& get();

    [[nodiscard]] const Observer& observer() const { return observer_; }

    /// Changes with each new snapshot.
    [[nodiscard]] unsigned generation() const { return generation_; }

private:
    Result<> observe(model::Observation& seen);
    void tell_once(const std::string& about, const std::string& what);

    std::string resource_;
    std::chrono::seconds max_age_;
    std::chrono::milliseconds pacemaker_timeout_;
    std::string tools_;
    Observer observer_;
    model::ClusterSnapshot snapshot_;
    Deadline fresh_until_ = Deadline::after({});
    unsigned generation_ = 0;
    std::map<std::string, std::string> told_;
};

} // namespace mmm::monitoring

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the cluster configuration says about leaving the server alone. It says whether the cluster,
// this node or the resource is in maintenance, where manual work on the server is no failure. It
// has an operator's order for this host, and says whether anything must stop without quorum. This
// is read in advance: a failure report has no time to ask, and the cluster may be gone by then.
#pragma once

#include "lib/model/writer/host_lease.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <optional>

namespace mmm::mond {

/// Reads the configuration, so only for a child. True in maintenance and for an unmanaged resource.
bool is_server_left_alone(const ocf::Call& call);

/// Reads the configuration too. Returns nothing if it is unreadable.
std::optional<model::LeasePolicy> read_lease_policy(const ocf::Call& call);

class ClusterPolicy {
public:
    struct Changes {
        std::function<void()> managed_again; ///< the resource was unmanaged until now
        std::function<void()> ordered;       ///< an operator's order for this host has changed
        std::function<void()> read;          ///< the configuration was read
    };

    ClusterPolicy(EventLoop& loop, const ocf::Call& call, Changes changes);

    /// Reads the configuration now, and after each change.
    void start();

    /// True if the cluster or this node was in maintenance when last read. False while unknown.
    [[nodiscard]] bool in_force() const { return in_force_; }

    /// True if the resource is unmanaged, or is itself in maintenance.
    [[nodiscard]] bool unmanaged() const { return unmanaged_; }

    /// True if no-quorum-policy stops the resources or ends the node.
    [[nodiscard]] bool stops_without_quorum() const { return stops_without_quorum_; }

    /// Returns nothing before the first reading.
    [[nodiscard]] std::optional<model::LeasePolicy> lease() const { return lease_; }

private:
    void start_later();
    void seen(const Message& message);

    const ocf::Call& call_;
    Changes changes_;
    ChildTask task_;
    Timer again_;
    bool in_force_ = false;
    bool unmanaged_ = false;
    bool stops_without_quorum_ = true;
    std::optional<model::LeasePolicy> lease_;
};

} // namespace mmm::mond

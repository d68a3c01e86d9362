// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps the child process running that renews the kernel's part of the lease (lease_rounds.h), in a
// cluster that fences by it.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/cluster_policy.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mond/shared_memory.h"
#include "ocf-agent/runtime/agent.h"

#include <atomic>

namespace mmm::mond {

class LeaseRenewal {
public:
    LeaseRenewal(
        EventLoop& loop,
        const ocf::Call& call,
        const mysql::Settings& settings,
        const ClusterPolicy& policy);

    void start() { look(); }

private:
    void look();

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    const ClusterPolicy& policy_;
    SharedMemory<std::atomic<bool>> is_wanted_ = share_memory<std::atomic<bool>>();
    ChildTask task_;
    Timer next_;
};

/// Renews the lease while the server starts, until the agent replaces this process by the daemon.
/// Returns if the cluster wants no lease, or if the start has left no server.
void keep_lease_of_start(const ocf::Call& call);

} // namespace mmm::mond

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

    /// Passes the present policy on to the child.
    void share_policy();

    void set_has_pacemaker(bool has_pacemaker);

    /// In maintenance no monitor starts the daemon again, so this waits until the lease is given
    /// up.
    void finish(Deadline deadline);

private:
    void look();
    void renew_in_child();

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    const ClusterPolicy& policy_;
    using SharedPolicy = std::atomic<model::LeasePolicy>;
    static_assert(SharedPolicy::is_always_lock_free);
    SharedMemory<SharedPolicy> shared_ = share_memory<SharedPolicy>();
    bool has_pacemaker_ = true;
    ChildTask task_;
    Timer next_;
};

/// Renews the lease while the server starts or stops, until the agent ends this process. Returns if
/// the cluster wants no lease, or if the action has left no server.
void keep_lease_of_start(const ocf::Call& call);

} // namespace mmm::mond

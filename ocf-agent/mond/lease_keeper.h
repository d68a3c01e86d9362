// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes a writer read-only when it has lost contact with the cluster.
// lib/model/writer/writer_lease.h decides, and a child process acts. A server that is not read-only
// in time is killed.
#pragma once

#include "lib/model/writer/writer_lease.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/cluster_policy.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mond/manager_watch.h"
#include "ocf-agent/mond/quorum_watch.h"
#include "ocf-agent/runtime/agent.h"

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace mmm::mond {

class LeaseKeeper {
public:
    struct Server {
        std::function<bool()> runs;
        EventLoop::Handler kill;
    };

    LeaseKeeper(
        EventLoop& loop,
        const ocf::Call& call,
        const mysql::Settings& settings,
        const ClusterPolicy& policy,
        Server server);

    void start();

    /// True if the server is writable, or a running action may make it writable. The daemon must
    /// then stay, to be able to make it read-only. It also stays to renew the kernel's lease.
    [[nodiscard]] bool is_needed() const;

    /// Returns how long the server may stay writable without another sign of the cluster; zero if
    /// it holds no lease. Empty where leases do not apply: with lease=0, without a cluster, and in
    /// maintenance.
    std::optional<std::chrono::milliseconds> time_left();

private:
    void look();
    [[nodiscard]] bool guards() const;
    void grant();
    void end_lease();
    void judge();
    void close(const std::string& why);
    void closed(const Message& message);
    void kill(const std::string& why);

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    const ClusterPolicy& policy_;
    Server server_;
    QuorumWatch quorum_;
    ManagerWatch manager_;
    ChildTask closing_;
    Timer next_;
    Timer patience_;
    std::optional<model::WriterLease> lease_;
    bool is_started_ = false;
};

} // namespace mmm::mond

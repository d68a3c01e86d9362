// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_mond on a simulated host. The parts that judge the host, report a failure, keep the lease and
// guard commits are the real ones, joined as ocf-agent/mond/daemon.cpp joins them.
#pragma once

#include "ocf-agent/mond/cluster_policy.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mond/failure_report.h"
#include "ocf-agent/mond/judging.h"
#include "ocf-agent/mond/lease_keeper.h"
#include "ocf-agent/mond/server_life.h"
#include "ocf-agent/mond/writer_task.h"
#include "ocf-agent/mysql/memory/lost_hosts.h"
#include "ocf-agent/runtime/agent.h"

namespace simulation {

struct Host;

/// To destroy it is to kill the daemon, with its children.
class Mond {
public:
    /// `call` is that of the action which starts the daemon.
    Mond(Host& host, const mmm::ocf::Call& call);

    /// False once the daemon has begun to end.
    [[nodiscard]] bool runs() const { return loop_.runs(); }

    /// SIGTERM: the program that calls this waits for the daemon's children.
    void finish();

    // What the kernel and Corosync tell the daemon

    void server_ended();
    void executor_ended();
    void configuration_changed();
    /// The daemon of that host has left with its host, or has joined.
    void neighbour_changed(const Host& other, bool is_lost);

private:
    void begin();
    void look_for_server();
    void soon(mmm::mond::Timer& timer, mmm::mond::EventLoop::Handler handler);
    void end_without_lease();

    Host& host_;
    const mmm::ocf::Call call_;
    const mmm::mysql::Settings& settings_;
    mmm::mond::EventLoop loop_;
    mmm::mond::ServerLife life_;
    mmm::mond::ClusterPolicy policy_;
    mmm::mond::FailureReport report_;
    mmm::mond::Judging judging_;
    mmm::mond::LeaseKeeper lease_;
    mmm::mond::WriterTask alone_;
    mmm::mond::WriterTask commit_guard_;
    mmm::mond::ChildTask renewal_;
    mmm::mond::ChildTask record_;
    mmm::mond::Timer server_look_;
    mmm::mond::Timer executor_look_;
    mmm::mond::Timer configuration_look_;
    mmm::mysql::LostHosts lost_;
};

} // namespace simulation

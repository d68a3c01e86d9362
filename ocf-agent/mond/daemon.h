// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The daemon as a whole: what it watches, and how it reacts.
#pragma once

#include "lib/base/fd.h"
#include "lib/base/process_lock.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/child_keeper.h"
#include "ocf-agent/mond/client_share.h"
#include "ocf-agent/mond/cluster_policy.h"
#include "ocf-agent/mond/disk_watch.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mond/failure_report.h"
#include "ocf-agent/mond/health_reporter.h"
#include "ocf-agent/mond/judging.h"
#include "ocf-agent/mond/lease_keeper.h"
#include "ocf-agent/mond/lease_renewal.h"
#include "ocf-agent/mond/ping_watch.h"
#include "ocf-agent/mond/server_life.h"
#include "ocf-agent/mond/server_ping.h"
#include "ocf-agent/mond/server_watch.h"
#include "ocf-agent/mond/writer_task.h"
#include "ocf-agent/runtime/agent.h"

#include <sys/types.h>

#include <string>

namespace mmm::mond {

class Daemon {
public:
    Daemon(ocf::Call call, ProcessLock lock);

    /// Runs until the daemon is asked to stop, its lock is void, or Pacemaker's executor is gone.
    /// Returns the exit status.
    int run();

private:
    void server_found(pid_t server);
    void server_ended();
    void server_answered();
    void log_found(const std::string& directory);
    void disk_failed(const std::string& why);
    void server_was_silent(mysql::Hang hang, const std::string& reason);
    [[nodiscard]] bool is_writer() const;
    void report(Failure failure);
    void judge();
    void keep_ping_word();
    void watch_executor();
    void watch_executor(pid_t pid);
    void executor_ended();
    void check_lock();

    const ocf::Call call_;
    const mysql::Settings settings_;
    const ProcessLock lock_;
    EventLoop loop_;
    ServerLife life_;
    FailureReport report_;
    ServerPing server_ping_;
    ServerWatch server_;
    DiskWatch data_disk_;
    /// Used only if the binary log is on a separate disk.
    DiskWatch log_disk_;
    PingWatch ping_;
    Judging judging_;
    ClusterPolicy policy_;
    LeaseKeeper lease_;
    LeaseRenewal renewal_;
    WriterTask alone_;
    WriterTask commit_guard_;
    HealthReporter health_;
    ClientShare clients_;
    ChildKeeper broker_;
    ChildKeeper monitor_helper_;
    ChildKeeper client_view_;
    ChildKeeper client_tries_;
    ChildKeeper addresses_;
    bool is_supervised_ = false; ///< the server last found runs under mysqld_safe
    bool has_told_of_staying_ = false;
    Timer lock_check_;
    Timer ping_word_;
    Timer executor_gone_;
    Fd executor_;
};

/// The whole program: reads the environment, takes the resource's lock, runs.
/// With `only_lease` it does nothing but renew the lease of a server that starts.
int run_daemon(bool only_lease);

} // namespace mmm::mond

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps the report for load balancers fresh (lib/model/host/health.h). mmm_health reads the file,
// so no request of a client ever reaches this daemon.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/model/host/health.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mond/lease_keeper.h"
#include "ocf-agent/mond/server_life.h"
#include "ocf-agent/runtime/agent.h"

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>

namespace mmm::mond {

class HealthReporter {
public:
    HealthReporter(
        EventLoop& loop,
        const ocf::Call& call,
        const mysql::Settings& settings,
        const ServerLife& life,
        LeaseKeeper& lease);
    HealthReporter(const HealthReporter&) = delete;
    HealthReporter& operator=(const HealthReporter&) = delete;
    HealthReporter(HealthReporter&&) = delete;
    HealthReporter& operator=(HealthReporter&&) = delete;
    ~HealthReporter();

    /// Call this after the first search for the server: a server that runs now was started before
    /// this daemon.
    void start();

    /// Reports at once if the server has ended, has fallen silent or answers again.
    void notice_server();

private:
    void watch_mark();
    void mark_changed();
    void report_again();
    void report();
    [[nodiscard]] model::ServerSign server_sign() const;
    void note_times(std::int64_t now_ms);
    void look();

    EventLoop& loop_;
    const ocf::Call& call_;
    const mysql::Settings& settings_;
    const ServerLife& life_;
    LeaseKeeper& lease_;
    Timer next_;
    ChildTask looking_;
    Fd notices_;
    std::optional<pid_t> server_;
    std::int64_t server_since_ms_ = 0;
    std::optional<std::int64_t> opened_at_ms_;
    model::ServerSign told_ = model::ServerSign::stopped;
    Deadline next_look_ = Deadline::after({});
    std::string trouble_;
};

} // namespace mmm::mond

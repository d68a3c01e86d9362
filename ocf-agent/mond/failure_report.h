// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reports to the cluster that the server has failed. A child process does it, because the tool
// takes 15 ms or more and may hang.
#pragma once

#include "lib/base/deadline.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mond/server_life.h"
#include "ocf-agent/mysql/host/failed_server.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <optional>

namespace mmm::mond {

class FailureReport {
public:
    /// acts: returns whether the cluster would react to a failure now.
    FailureReport(
        EventLoop& loop,
        const ocf::Call& call,
        const mysql::Settings& settings,
        std::function<bool()> acts);

    /// Tries a few times: right after a change of the cluster's coordinator no node may be
    /// listening. Repeats the report every ten seconds. A recorded failure expires
    /// (failure-timeout), and an unchanged monitor result is not sent to the cluster twice, so the
    /// cluster would consider the server healthy again. Usually the stop that follows ends this
    /// process long before.
    void begin(const Failure& failure);

    /// Postpones the report until the cluster reacts to failures again, if the failure lasts.
    void hold(const Failure& failure);

    /// Call this when the cluster reacts to failures again. Reports a lasting failure at once.
    void remind(mysql::Urgency urgency = mysql::Urgency::now);

    /// Call this when the failure is over. Cancels a pending report.
    void drop();

    /// Waits for a report in progress.
    void finish(Deadline deadline) { task_.finish(deadline); }

private:
    void attempt();
    void repeat_later();
    void ended(const Message& message);

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    std::function<bool()> acts_;
    ChildTask task_;
    Timer again_;
    std::optional<Failure> failure_;
    mysql::Urgency urgency_ = mysql::Urgency::now;
    int attempts_left_ = 0;
    bool another_ = false;
};

} // namespace mmm::mond

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Evaluates the host's state and reports changes to the cluster right after an event, instead of at
// the next recurring monitor. Uses the monitor's function, in a child process, because that
// function queries the server and calls tools.
#pragma once

#include "lib/base/deadline.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mond {

class Judging {
public:
    Judging(EventLoop& loop, const ocf::Call& call, const mysql::Settings& settings);

    /// If an evaluation is in progress, another one follows it.
    void begin(std::optional<bool> ping_answered);

    /// Waits for the evaluation in progress, and starts no new one.
    void finish(Deadline deadline);

private:
    void ended();

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    ChildTask task_;
    std::optional<bool> ping_answered_;
    bool again_ = false;
};

} // namespace mmm::mond

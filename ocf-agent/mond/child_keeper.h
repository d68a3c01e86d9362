// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps a child process running without which the agents still work.
#pragma once

#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/event_loop.h"

#include <string>

namespace mmm::mond {

class ChildKeeper {
public:
    /// `name` is the child's name in process lists (15 bytes).
    ChildKeeper(EventLoop& loop, std::string name, ChildTask::Work work);

    /// Starts the child, and restarts it a while after it has ended.
    void start();

private:
    const std::string name_;
    const ChildTask::Work work_;
    ChildTask task_;
    Timer again_;
};

} // namespace mmm::mond

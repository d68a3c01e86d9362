// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps a child process running while this host is the writer, for checks that cannot wait for the
// next monitor.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mond {

class WriterTask {
public:
    /// Runs in the child, and is started again when it returns. It need not heed the deadline.
    using Work = void (*)(const ocf::Call& call, const mysql::Settings& settings);

    WriterTask(EventLoop& loop, const ocf::Call& call, const mysql::Settings& settings);

    /// `name` is the child's name in process lists (15 bytes).
    void start(std::string name, Work work);

private:
    void look();

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    std::string name_;
    Work work_ = nullptr;
    ChildTask task_;
    Timer next_;
};

} // namespace mmm::mond

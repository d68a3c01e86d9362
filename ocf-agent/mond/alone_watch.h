// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// without_replica=continue: while this host is the writer, a child process checks that a replica
// acknowledges its commits. The monitor does the same, but seconds later.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

class AloneWatch {
public:
    AloneWatch(EventLoop& loop, const ocf::Call& call, const mysql::Settings& settings);

    /// Does nothing unless without_replica=continue is in effect.
    void start();

private:
    void look();

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    ChildTask task_;
    Timer next_;
};

} // namespace mmm::mond

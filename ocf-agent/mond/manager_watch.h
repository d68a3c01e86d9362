// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks that Pacemaker is alive on this host. Its executor and its controller must exist and not
// be stopped. It must also have run the agent recently, or else answer a query.
#pragma once

#include "lib/base/reread_file.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/runtime/agent.h"

#include <sys/types.h>

#include <cstdint>
#include <optional>

namespace mmm::mond {

class ManagerWatch {
public:
    ManagerWatch(EventLoop& loop, const ocf::Call& call);

    /// True if Pacemaker is alive, as far as known now. Queries Pacemaker if it has not run the
    /// agent for a while; the answer counts in a later call.
    bool lives();

    void stop() { question_.end(); }

    /// Returns the process that executes agents, if it is alive.
    static std::optional<pid_t> find_executor();

private:
    [[nodiscard]] bool processes_live();
    void ask();

    const ocf::Call& call_;
    ChildTask question_;
    std::optional<RereadFile> executor_;
    std::optional<RereadFile> controller_;
    /// When Pacemaker last ran the agent. Read again only when this value is old.
    std::int64_t acted_at_ms_ = 0;
    std::int64_t answered_at_ms_ = 0;
};

} // namespace mmm::mond

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Sends the list of this server's clients to the other hosts, and stores their lists. The host that
// takes over an address of a lost host resets these connections (ocf:mmm:vip). Also records which
// hosts corosync has lost. A child process does the work, because corosync's library may hang.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/net/tcp_counters.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/runtime/agent.h"

#include <cstdint>
#include <optional>

namespace mmm::mond {

class ClientShare {
public:
    ClientShare(EventLoop& loop, const ocf::Call& call, const mysql::Settings& settings);

    void start();

private:
    void look();

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    Fd news_; ///< signals the child that a client may have connected
    ChildTask task_;
    Timer again_;
    Timer next_look_;
    net::AcceptedConnections counter_;
    std::optional<std::uint64_t> accepted_;  ///< connections accepted, as of the last signal
    Deadline renewal_ = Deadline::after({}); ///< when the list is renewed in any case
};

} // namespace mmm::mond

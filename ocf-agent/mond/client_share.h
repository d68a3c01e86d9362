// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells the other hosts who is connected to this host's server, and keeps what they tell: whoever
// takes over an address of a lost host resets these connections (ocf:mmm:vip). It also notes which
// hosts corosync has lost. A child does it, as corosync's library may hang.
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
    Fd news_; ///< tells the child that somebody may have connected
    ChildTask task_;
    Timer again_;
    Timer next_look_;
    net::AcceptedConnections counter_;
    std::optional<std::uint64_t> accepted_;  ///< by this host, when the child was told last
    Deadline renewal_ = Deadline::after({}); ///< of the list, whoever has come
};

} // namespace mmm::mond

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the server's process the same way as the agent, and notices its exit immediately.
#pragma once

#include "lib/base/fd.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/event_loop.h"

#include <sys/types.h>

#include <functional>

namespace mmm::mond {

class ServerWatch {
public:
    struct Handlers {
        std::function<void(pid_t server)> found;
        EventLoop::Handler ended;
    };

    ServerWatch(EventLoop& loop, const mysql::Settings& settings, Handlers handlers);
    ServerWatch(const ServerWatch&) = delete;
    ServerWatch& operator=(const ServerWatch&) = delete;
    ServerWatch(ServerWatch&&) = delete;
    ServerWatch& operator=(ServerWatch&&) = delete;
    ~ServerWatch();

    /// Looks for a server now, and then each check_period until there is one.
    void look();

    /// Kills the server, whatever it is doing.
    void kill();

private:
    bool attach();
    void ended();

    EventLoop& loop_;
    const mysql::Settings& settings_;
    Handlers handlers_;
    Timer again_;
    Fd process_;
};

} // namespace mmm::mond

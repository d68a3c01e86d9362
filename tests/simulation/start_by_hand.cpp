// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/start_by_hand.h"

#include "tests/simulation/world.h"

#include <algorithm>

namespace simulation {

namespace {

constexpr Time time_to_type = 200 * millisecond;

void start_server_and_replication(Host& host)
{
    auto& server = host.database;
    // What a crash recovery keeps depends on the agent's options, which are missing here.
    if (server.pid() != 0 || server.log.files().back().in_use || world().only_votes(host)) {
        return;
    }
    server.launch(false);
    while (server.pid() != 0 && !server.listens()) {
        world().scheduler.wait(time_to_type);
    }
    if (server.listens()) {
        world().story.tell(host.name, "*** the server and its replication are started by hand");
        server.semi_sync.replica_enabled = true;
        server.replica.start_by_hand();
    }
}

void shut_server_down(Host& host)
{
    host.database.end();
    while (host.database.pid() != 0) {
        world().scheduler.wait(time_to_type);
    }
}

} // namespace

void start_by_hand(Host& host, Time lasts, bool keeps_running)
{
    if (!host.powered) {
        return;
    }
    const auto until = world().scheduler.now() + lasts;
    // It ends with the host's power, and the next boot starts Pacemaker.
    world().scheduler.start("shell", &host, [&host, until, keeps_running] {
        auto& now = world();
        if (!now.pacemaker.stop_cluster_on(host)) {
            return;
        }
        start_server_and_replication(host);
        now.scheduler.wait(std::max(until - now.scheduler.now(), time_to_type));
        if (!keeps_running) {
            shut_server_down(host);
        }
        now.story.tell(host.name, "*** Pacemaker is started again");
        now.pacemaker.start_cluster_on(host);
    });
}

} // namespace simulation

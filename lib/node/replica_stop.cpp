// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/replica_stop.h"

#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/model/server/stop_hazard.h"
#include "lib/net/refused_attempts.h"
#include "lib/node/server_connections.h"

#include <chrono>
#include <cstdint>

namespace mmm::mysql {

namespace {

/// The links that the cluster sets up try again every second.
constexpr std::chrono::seconds time_to_reconnect{2};
constexpr std::chrono::milliseconds reconnect_look_interval{50};

Result<> stop_threads(db::Server& server, Threads threads)
{
    return threads == Threads::both ? server.stop_replication() : server.stop_receiver();
}

/// Afterwards the receiver has a new number, or the source is not there to take a KILL.
void let_reconnect(db::Server& server)
{
    wait_for(Deadline::after(time_to_reconnect), reconnect_look_interval, [&] {
        const auto facts = server.read_facts();
        return !facts || !model::stop_may_kill_by_old_number(*facts);
    });
}

/// Only the receiver: the applier may need minutes to stop, and others connect to the source too.
Result<> stop_receiver_without_kill(db::Server& server, const model::ReplicationLink& link)
{
    const auto address = net::parse_ip_address(link.source_host);
    Result<> stopped;
    const auto refused = address
                             ? net::with_refused_attempts(
                                   {*address, static_cast<std::uint16_t>(link.source_port)},
                                   [&] { stopped = server.stop_receiver(); })
                             : Error{Errc::unsupported, "the source is not named by its address"};
    if (refused) {
        return stopped;
    }
    log::warning(
        cat("could not keep MariaDB from killing a session on ",
            link.source_host,
            ", which matters only if that server has just restarted: ",
            refused.error().message));
    return server.stop_receiver();
}

} // namespace

Result<> stop_replica(db::Server& server, Threads threads, ServerAt place)
{
    if (place == ServerAt::other_host) {
        let_reconnect(server);
        return stop_threads(server, threads);
    }
    const auto facts = server.read_facts();
    if (!facts || !facts->link) {
        return stop_threads(server, threads);
    }
    const EndedAttempts meanwhile(facts->link->source_host, facts->link->source_port);
    if (model::stop_may_kill_by_old_number(*facts)) {
        auto stopped = stop_receiver_without_kill(server, *facts->link);
        if (!stopped || threads == Threads::receiver) {
            return stopped;
        }
    }
    return stop_threads(server, threads);
}

} // namespace mmm::mysql

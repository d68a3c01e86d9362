// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/server_connections.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/net/tcp_connections.h"

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <vector>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds attempt_limit{50};

/// Ends those that are chosen among the connections to the port, and tells of each that was.
template<class Choose, class Tell>
void end_some(unsigned port, bool with_unsent, const Choose& choose, const Tell& tell)
{
    auto connections = net::TcpConnections::open();
    if (!connections) {
        log::warning(connections.error().message);
        return;
    }
    const auto present = connections->to_port(static_cast<std::uint16_t>(port), with_unsent);
    if (!present) {
        log::warning(present.error().message);
        return;
    }
    for (const auto& connection : choose(*present)) {
        if (const auto ended = connections->end(connection); ended) {
            tell(connection);
        } else {
            log::warning(ended.error().message);
        }
    }
}

} // namespace

void end_connections_left_behind(unsigned port)
{
    end_some(port, false, net::left_behind, [](const net::TcpConnection& connection) {
        log::warning(cat("closed a stale connection from ", to_text(connection.remote)));
    });
}

Result<unsigned>
count_dead_connections(unsigned port, const std::vector<std::uint16_t>& client_ports)
{
    auto connections = net::TcpConnections::open();
    RETURN_IF_ERROR(connections);
    const auto present = connections->to_port(static_cast<std::uint16_t>(port));
    RETURN_IF_ERROR(present);
    return net::count_dead(client_ports, *present);
}

void end_all_connections(unsigned port)
{
    end_some(
        port,
        true,
        [](const std::vector<net::TcpConnection>& present) { return present; },
        [](const net::TcpConnection&) {});
}

EndedAttempts::EndedAttempts(const std::string& address, unsigned port)
{
    const auto remote = net::parse_ip_address(address);
    if (!remote) {
        return;
    }
    const net::TcpEndpoint source{*remote, static_cast<std::uint16_t>(port)};
    thread_ = std::jthread([source](const std::stop_token& stop) {
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any ended;
        while (!ended.wait_for(lock, stop, attempt_limit, [&] { return stop.stop_requested(); })) {
            auto connections = net::TcpConnections::open();
            const auto attempts = connections ? connections->attempts_to(source)
                                              : Result<std::vector<net::TcpConnection>>();
            if (!attempts) {
                return; // then the server's own time-out counts
            }
            for (const auto& attempt : *attempts) {
                static_cast<void>(connections->end(attempt));
            }
        }
    });
}

} // namespace mmm::mysql

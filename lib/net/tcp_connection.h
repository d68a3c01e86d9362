// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// This host's TCP connections as the kernel sees them, in messages of sock_diag(7). Pure.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/net/netlink_socket.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::net {

struct TcpEndpoint {
    IpAddress address;
    std::uint16_t port = 0;

    bool operator==(const TcpEndpoint&) const = default;
};

/// "192.0.2.66:57804", "[2001:db8::66]:57804".
std::string to_text(const TcpEndpoint& endpoint);

struct TcpConnection {
    TcpEndpoint local;
    TcpEndpoint remote;
    /// How often the oldest unanswered segment has been sent again.
    unsigned retransmissions = 0;
    /// The time since the peer last acknowledged anything (tcpi_last_ack_recv).
    std::chrono::milliseconds since_answer{};
    /// True if the peer sent data last, or has not received all that was sent: a query is running.
    bool is_busy = false;
    /// The kernel's unique id of this socket.
    std::array<std::uint32_t, 2> cookie{};
    /// Like is_busy, but false for a short answer that only lacks its acknowledgement.
    bool awaits_answer = false;
    /// The time since either side last sent data.
    std::chrono::milliseconds quiet{};
    /// True if data is queued that the peer has not acknowledged, although it has room for it.
    bool awaits_acknowledgement = false;
    /// The time since this side last sent data, or tried to.
    std::chrono::milliseconds since_sent{};
    /// The smoothed round-trip time.
    std::chrono::milliseconds round_trip{};

    bool operator==(const TcpConnection&) const = default;
};

/// Empty for messages that describe no connection.
std::optional<TcpConnection> parse_tcp_connection(nlmsghdr* message);

/// Requests all IPv4 and IPv6 connections to a local port that this side has not closed. Port 0
/// stands for every port. `with_unsent` adds the closed ones that may still have data to send.
Message tcp_connections_request(std::uint16_t port, bool with_unsent = false);
/// The same with the connections whose handshake is under way.
Message tcp_clients_request(std::uint16_t port);

/// Requests this side's connection attempts that have not been answered.
Message tcp_attempts_request(Family family);
/// Requests the present state of one connection.
Message tcp_connection_request(const TcpConnection& connection);
/// Requests that a connection be killed, as `ss --kill` does.
Message end_tcp_connection_request(const TcpConnection& connection);

/// Converts an IPv4-mapped address to IPv4. A dual-stack server sees IPv4 clients in IPv6 notation.
TcpEndpoint as_on_the_wire(const TcpEndpoint& endpoint);

/// Returns the connections that the remote host no longer has. Retransmissions on them went
/// unanswered for more than a second, while that host has since answered on another connection.
std::vector<TcpConnection> left_behind(const std::vector<TcpConnection>& connections);

/// Returns how many of the clients with these ports are gone, or leave what is sent to them
/// unanswered. A replica's connection always has something to answer: it gets heartbeats.
unsigned count_dead(
    const std::vector<std::uint16_t>& client_ports, const std::vector<TcpConnection>& connections);

} // namespace mmm::net

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds and kills this host's TCP connections through sock_diag(7), whichever process owns them.
#pragma once

#include "lib/base/result.h"
#include "lib/net/tcp_connection.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace mmm::net {

class TcpConnections {
public:
    static Result<TcpConnections> open();

    /// Returns the connections to this local port that this side has not closed, or with
    /// `with_unsent` has not finished sending on.
    Result<std::vector<TcpConnection>> to_port(std::uint16_t port, bool with_unsent = false);

    /// Like to_port(), with the connections whose handshake is under way.
    Result<std::vector<TcpConnection>> clients_of(std::uint16_t port);

    /// Returns the connections whose local address is one of these.
    Result<std::vector<TcpConnection>> at(const std::vector<IpAddress>& addresses);

    /// Returns this host's unanswered connection attempts to the address and port.
    Result<std::vector<TcpConnection>> attempts_to(const TcpEndpoint& remote);

    /// Returns the connection's present state; empty if the connection has ended. This takes
    /// microseconds, where a listing takes a millisecond.
    Result<std::optional<TcpConnection>> find(const TcpConnection& connection);

    /// Kills the connection. The local side sees an error at once, the peer with its next packet.
    /// Also succeeds if the connection has already ended.
    /// Errors: unsupported without the kernel's CONFIG_INET_DIAG_DESTROY, no_permission without
    /// CAP_NET_ADMIN.
    Result<> end(const TcpConnection& connection);

private:
    explicit TcpConnections(NetlinkSocket socket);

    NetlinkSocket socket_;
};

} // namespace mmm::net

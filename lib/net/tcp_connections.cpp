// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/tcp_connections.h"

#include "lib/base/cat.h"

#include <linux/netlink.h>

#include <algorithm>
#include <cerrno>
#include <utility>

namespace mmm::net {

TcpConnections::TcpConnections(NetlinkSocket socket)
    : socket_(std::move(socket))
{
}

Result<TcpConnections> TcpConnections::open()
{
    auto socket = NetlinkSocket::open(NETLINK_SOCK_DIAG);
    RETURN_IF_ERROR(socket);
    return TcpConnections(std::move(*socket));
}

Result<std::vector<TcpConnection>> TcpConnections::to_port(std::uint16_t port, bool with_unsent)
{
    auto [connections, failure] = socket_.dump<TcpConnection>(
        [=] { return tcp_connections_request(port, with_unsent); }, parse_tcp_connection);
    if (failure) {
        return failure->during("list the TCP connections");
    }
    return std::move(connections);
}

Result<std::vector<TcpConnection>> TcpConnections::clients_of(std::uint16_t port)
{
    auto [connections, failure] = socket_.dump<TcpConnection>(
        [=] { return tcp_clients_request(port); }, parse_tcp_connection);
    if (failure) {
        return failure->during("list the TCP connections");
    }
    return std::move(connections);
}

Result<std::vector<TcpConnection>> TcpConnections::at(const std::vector<IpAddress>& addresses)
{
    auto all = to_port(0);
    if (all) {
        std::erase_if(*all, [&](const TcpConnection& one) {
            return !std::ranges::contains(addresses, as_on_the_wire(one.local).address);
        });
    }
    return all;
}

Result<std::vector<TcpConnection>> TcpConnections::attempts_to(const TcpEndpoint& remote)
{
    auto [attempts, failure] = socket_.dump<TcpConnection>(
        [&] { return tcp_attempts_request(remote.address.family); }, parse_tcp_connection);
    if (failure) {
        return failure->during("list the attempts to connect");
    }
    std::erase_if(attempts, [&](const TcpConnection& one) { return one.remote != remote; });
    return std::move(attempts);
}

Result<std::optional<TcpConnection>> TcpConnections::find(const TcpConnection& connection)
{
    std::optional<TcpConnection> found;
    const auto failure =
        socket_.transact(tcp_connection_request(connection), [&](nlmsghdr* message) {
            found = parse_tcp_connection(message);
        });
    if (failure && failure->error_number != ENOENT && failure->error_number != ESTALE) {
        return failure->during(cat("read the connection from ", to_text(connection.remote)));
    }
    return found;
}

Result<> TcpConnections::end(const TcpConnection& connection)
{
    const auto failure = socket_.transact(end_tcp_connection_request(connection));
    if (!failure || failure->error_number == ENOENT) {
        return {};
    }
    auto error = failure->during(cat("end the connection from ", to_text(connection.remote)));
    if (failure->error_number == EOPNOTSUPP) {
        error.code = Errc::unsupported;
    }
    return error;
}

} // namespace mmm::net

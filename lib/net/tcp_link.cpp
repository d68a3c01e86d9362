// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/tcp_link.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/net/socket_address.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>

#include <algorithm>
#include <cstring>

namespace mmm::net {

namespace {

constexpr int one_second_ms = 1000;

std::uint16_t port_of(const SocketAddress& address)
{
    if (address.storage.ss_family == AF_INET6) {
        sockaddr_in6 in{};
        std::memcpy(&in, &address.storage, sizeof in);
        return ntohs(in.sin6_port);
    }
    sockaddr_in in{};
    std::memcpy(&in, &address.storage, sizeof in);
    return ntohs(in.sin_port);
}

Fd tcp_socket(Family family)
{
    return Fd(::socket(family == Family::ipv4 ? AF_INET : AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0));
}

/// True when it is ready before the deadline; false after a second as well.
bool is_ready(int socket, short events, Deadline deadline)
{
    pollfd polled{socket, events, 0};
    const auto left =
        static_cast<int>(std::min<long long>(deadline.remaining().count(), one_second_ms));
    return ::poll(&polled, 1, left) > 0;
}

Result<> finish_connecting(const Fd& socket, const std::string& where, Deadline deadline)
{
    while (!is_ready(socket.get(), POLLOUT, deadline)) {
        if (deadline.passed()) {
            return Error{Errc::timeout, cat("could not connect to ", where, ": no answer")};
        }
    }
    int failed = 0;
    socklen_t size = sizeof failed;
    ::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &failed, &size);
    return failed == 0 ? Result<>()
                       : Result<>(Error{
                             Errc::unreachable,
                             cat("could not connect to ", where, ": ", errno_text(failed))});
}

} // namespace

Result<TcpListener> listen_at(const IpAddress& address, std::uint16_t port)
{
    TcpListener listener{.socket = tcp_socket(address.family)};
    const int yes = 1;
    ::setsockopt(listener.socket.get(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    const auto wanted = socket_address(address, port);
    if (!listener.socket.valid() ||
        ::bind(listener.socket.get(), wanted.generic(), wanted.size) != 0 ||
        ::listen(listener.socket.get(), 1) != 0) {
        return system_error(cat("listen at ", to_text(address)));
    }
    SocketAddress bound;
    if (::getsockname(listener.socket.get(), bound.generic(), &bound.size) != 0) {
        return system_error(cat("listen at ", to_text(address)));
    }
    listener.port = port_of(bound);
    return listener;
}

Result<Fd> accept_from(
    const TcpListener& listener,
    const IpAddress& peer,
    const std::function<bool()>& stopped,
    Deadline deadline)
{
    while (!deadline.passed()) {
        if (stopped()) {
            return Error{Errc::conflict, "stopped while waiting for the other host"};
        }
        if (!is_ready(listener.socket.get(), POLLIN, deadline)) {
            continue;
        }
        SocketAddress from;
        Fd socket(::accept4(listener.socket.get(), from.generic(), &from.size, SOCK_CLOEXEC));
        if (socket.valid() && ip_address_of(from) == peer) {
            return socket;
        }
    }
    return Error{
        Errc::timeout,
        cat("no connection came from ",
            to_text(peer),
            " to port ",
            listener.port,
            "; check whether a firewall blocks that port")};
}

Result<Fd>
connect_to(const IpAddress& address, std::uint16_t port, const IpAddress& own, Deadline deadline)
{
    const auto where = cat(to_text(address), " port ", port);
    Fd socket = tcp_socket(address.family);
    const auto from = socket_address(own);
    const auto to = socket_address(address, port);
    if (!socket.valid() || ::bind(socket.get(), from.generic(), from.size) != 0) {
        return system_error(cat("connect from ", to_text(own)));
    }
    const int flags = ::fcntl(socket.get(), F_GETFL);
    ::fcntl(socket.get(), F_SETFL, flags | O_NONBLOCK);
    if (::connect(socket.get(), to.generic(), to.size) != 0 && errno != EINPROGRESS) {
        return Error{
            Errc::unreachable, cat("could not connect to ", where, ": ", errno_text(errno))};
    }
    RETURN_IF_ERROR(finish_connecting(socket, where, deadline));
    ::fcntl(socket.get(), F_SETFL, flags);
    return socket;
}

} // namespace mmm::net

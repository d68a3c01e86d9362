// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/lost_connections.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/wait.h"
#include "lib/net/icmp.h"
#include "lib/net/socket_address.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include <optional>

namespace mmm::net {

namespace {

// RFC 9293, 3.1: where the fields of the header are.
constexpr std::size_t header_size = 20;
constexpr std::size_t offset_at = 12;
constexpr std::size_t flags_at = 13;
constexpr std::size_t window_at = 14;
constexpr std::size_t checksum_at = 16;
constexpr std::uint8_t words_of_header = 5U << 4U;
constexpr std::uint8_t acknowledgement = 0x10;

/// What the kernel counts for a segment that waits until the client's neighbour is known.
constexpr int kernel_size = 1024;

/// Interfaces queue some hundred packets, and drop the others.
constexpr std::size_t burst = 100;
constexpr std::chrono::milliseconds lost_connections_pause{1};

/// Over the addresses, the protocol and the length as well.
std::uint16_t checksum_of(const Client& client, const std::vector<std::uint8_t>& segment)
{
    std::vector<std::uint8_t> covered;
    for (const auto* address : {&client.server.address, &client.client.address}) {
        covered.append_range(address->octets());
    }
    covered.insert(covered.end(), {0, IPPROTO_TCP, 0, header_size});
    covered.append_range(segment);
    return internet_checksum(covered);
}

/// A raw socket that sends from the address. It hears every TCP segment for that address, and has
/// next to no room for them, but enough for what it sends.
Result<Fd> open_socket(const IpAddress& from, Holder holder)
{
    const bool v4 = from.family == Family::ipv4;
    Fd socket(
        ::socket(
            v4 ? AF_INET : AF_INET6, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, int{IPPROTO_TCP}));
    const int least = 0;
    const int room = kernel_size * static_cast<int>(most_clients);
    const int at = checksum_at;
    const int is_foreign = holder == Holder::another_host ? 1 : 0;
    const auto address = socket_address(from);
    if (!socket.valid() ||
        ::setsockopt(socket.get(), SOL_SOCKET, SO_RCVBUF, &least, sizeof least) != 0 ||
        ::setsockopt(socket.get(), SOL_SOCKET, SO_SNDBUFFORCE, &room, sizeof room) != 0 ||
        (!v4 && ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_CHECKSUM, &at, sizeof at) != 0) ||
        (is_foreign != 0 && ::setsockopt(
                                socket.get(),
                                v4 ? int{IPPROTO_IP} : int{IPPROTO_IPV6},
                                v4 ? IP_TRANSPARENT : IPV6_TRANSPARENT,
                                &is_foreign,
                                sizeof is_foreign) != 0) ||
        ::bind(socket.get(), address.generic(), address.size) != 0) {
        return system_error(cat("send TCP segments from ", to_text(from)));
    }
    return socket;
}

} // namespace

std::vector<std::uint8_t> stray_acknowledgement(const Client& client)
{
    std::vector<std::uint8_t> segment(header_size);
    put16(segment, 0, client.server.port);
    put16(segment, 2, client.client.port);
    segment[offset_at] = words_of_header;
    segment[flags_at] = acknowledgement;
    put16(segment, window_at, 1024);
    if (client.server.address.family == Family::ipv4) {
        put16(segment, checksum_at, checksum_of(client, segment));
    }
    return segment;
}

Result<> reset_lost_connections(const std::vector<Client>& clients, Holder holder)
{
    std::optional<IpAddress> from;
    Fd socket;
    std::size_t sent = 0;
    for (const auto& client : clients) {
        if (++sent % burst == 0) {
            pause_for(lost_connections_pause);
        }
        if (from != client.server.address) {
            auto opened = open_socket(client.server.address, holder);
            RETURN_IF_ERROR(opened);
            socket = std::move(*opened);
            from = client.server.address;
        }
        const auto segment = stray_acknowledgement(client);
        const auto to = socket_address(client.client.address);
        // One that cannot be reached finds out by itself.
        static_cast<void>(
            ::sendto(socket.get(), segment.data(), segment.size(), 0, to.generic(), to.size));
    }
    return {};
}

} // namespace mmm::net

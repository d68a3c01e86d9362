// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/tcp_connection.h"

#include "lib/base/cat.h"
#include "lib/net/netlink_parts.h"

#include <linux/inet_diag.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <cstddef>
#include <cstring>

namespace mmm::net {

namespace {

/// The other side may have closed its end already: a process that waits does not see it.
constexpr std::uint32_t open_states = 1U << TCP_ESTABLISHED | 1U << TCP_CLOSE_WAIT;

constexpr std::uint32_t attempt = 1U << TCP_SYN_SENT;

/// What idiag_timer says while a segment is repeated (inet_diag, sock_diag(7)).
constexpr std::uint8_t retransmission_timer = 1;

/// After 0.2, 0.4 and 0.8 seconds at least (TCP_RTO_MIN, doubled each time).
constexpr unsigned repeated_in_vain = 3;
/// So many bytes leave without waiting for an acknowledgement (RFC 6928).
constexpr std::uint32_t first_window = 14600;

/// The offset of tcpi_snd_wnd (Linux 5.4), which the C library's tcp_info lacks.
constexpr std::size_t send_window_offset = 228;

template<std::size_t Words>
IpAddress address_of(Family family, const std::uint32_t (&words)[Words]) // NOLINT(*-avoid-c-arrays)
{
    IpAddress address{.family = family};
    std::memcpy(address.bytes.data(), &words[0], width(family) / 8);
    return address;
}

template<std::size_t Words>
void put_address(
    const IpAddress& address, std::uint32_t (&words)[Words]) // NOLINT(*-avoid-c-arrays)
{
    std::memcpy(&words[0], address.bytes.data(), width(address.family) / 8);
}

constexpr std::uint32_t details = 1U << (INET_DIAG_INFO - 1U);

/// A program that the kernel runs on each connection: only those of the local port are answered.
/// An instruction is an operation and its operand; it names how far to go on if it is true, and if
/// not. One word beyond the end means no.
std::array<inet_diag_bc_op, 4> only_port(std::uint16_t port)
{
    constexpr std::uint8_t word = sizeof(inet_diag_bc_op);
    return {{
        {.code = INET_DIAG_BC_S_GE, .yes = 2 * word, .no = 5 * word},
        {.code = 0, .yes = 0, .no = port},
        {.code = INET_DIAG_BC_S_LE, .yes = 2 * word, .no = 3 * word},
        {.code = 0, .yes = 0, .no = port == 0 ? std::uint16_t{UINT16_MAX} : port},
    }};
}

/// The older of the kernel's two requests: it answers for both families while it goes through its
/// table once. That costs a millisecond, however few connections there are.
Message request_for_port(std::uint16_t port, std::uint32_t states)
{
    inet_diag_req header{};
    header.idiag_ext = details;
    header.idiag_states = states;
    auto message = make_request(TCPDIAG_GETSOCK, NLM_F_DUMP, header);
    const auto filter = only_port(port);
    must(nla_put(message.get(), INET_DIAG_REQ_BYTECODE, sizeof(filter), filter.data()) == 0);
    return message;
}

Message request_of(Family family, std::uint32_t states)
{
    inet_diag_req_v2 header{};
    header.sdiag_family = system_family(family);
    header.sdiag_protocol = IPPROTO_TCP;
    header.idiag_ext = details;
    header.idiag_states = states;
    return make_request(SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, header);
}

inet_diag_req_v2 header_for(const TcpConnection& connection)
{
    inet_diag_req_v2 header{};
    header.sdiag_family = system_family(connection.local.address.family);
    header.sdiag_protocol = IPPROTO_TCP;
    header.idiag_states = open_states;
    header.id.idiag_sport = htons(connection.local.port);
    header.id.idiag_dport = htons(connection.remote.port);
    put_address(connection.local.address, header.id.idiag_src);
    put_address(connection.remote.address, header.id.idiag_dst);
    header.id.idiag_cookie[0] = connection.cookie[0];
    header.id.idiag_cookie[1] = connection.cookie[1];
    return header;
}

} // namespace

std::string to_text(const TcpEndpoint& endpoint)
{
    const auto address = to_text(endpoint.address);
    return endpoint.address.family == Family::ipv4 ? cat(address, ':', endpoint.port)
                                                   : cat('[', address, "]:", endpoint.port);
}

std::optional<TcpConnection> parse_tcp_connection(nlmsghdr* message)
{
    Attributes<INET_DIAG_MAX + 1> attributes{};
    const bool is_diagnosis =
        message->nlmsg_type == SOCK_DIAG_BY_FAMILY || message->nlmsg_type == TCPDIAG_GETSOCK;
    if (!is_diagnosis || !parse<inet_diag_msg>(message, attributes)) {
        return std::nullopt;
    }
    const auto& header = header_of<inet_diag_msg>(message);
    const auto info = octets_of(attributes[INET_DIAG_INFO]);
    constexpr auto needed = offsetof(tcp_info, tcpi_last_ack_recv) + sizeof(std::uint32_t);
    if ((header.idiag_family != AF_INET && header.idiag_family != AF_INET6) ||
        (info.size() < needed && header.idiag_state != TCP_SYN_RECV)) {
        return std::nullopt;
    }
    const auto family = header.idiag_family == AF_INET ? Family::ipv4 : Family::ipv6;
    TcpConnection connection;
    connection.local = {address_of(family, header.id.idiag_src), ntohs(header.id.idiag_sport)};
    connection.remote = {address_of(family, header.id.idiag_dst), ntohs(header.id.idiag_dport)};
    connection.cookie = {header.id.idiag_cookie[0], header.id.idiag_cookie[1]};
    if (header.idiag_state == TCP_SYN_RECV) {
        return connection;
    }
    if (header.idiag_timer == retransmission_timer) {
        connection.retransmissions = header.idiag_retrans;
    }
    const auto number_at = [&info](std::size_t offset) {
        std::uint32_t number = 0;
        if (offset + sizeof(number) <= info.size()) {
            std::memcpy(&number, &info[offset], sizeof(number));
        }
        return number;
    };
    const auto time_at = [&](std::size_t offset) {
        return std::chrono::milliseconds(number_at(offset));
    };
    connection.since_answer = time_at(offsetof(tcp_info, tcpi_last_ack_recv));
    const auto since_received = time_at(offsetof(tcp_info, tcpi_last_data_recv));
    const auto since_sent = time_at(offsetof(tcp_info, tcpi_last_data_sent));
    connection.quiet = std::min(since_received, since_sent);
    connection.awaits_answer = header.idiag_wqueue > first_window || header.idiag_rqueue > 0 ||
                               since_received < since_sent;
    connection.is_busy = connection.awaits_answer || header.idiag_wqueue > 0;
    // Data that this host's own firewall drops stays queued, and does not count as in flight.
    const bool has_room =
        number_at(send_window_offset) >=
        std::min(header.idiag_wqueue, number_at(offsetof(tcp_info, tcpi_snd_mss)));
    connection.awaits_acknowledgement =
        header.idiag_wqueue > 0 && (number_at(offsetof(tcp_info, tcpi_unacked)) > 0 || has_room);
    connection.since_sent = since_sent;
    connection.round_trip = std::chrono::duration_cast<std::chrono::milliseconds>(
        std::chrono::microseconds(number_at(offsetof(tcp_info, tcpi_rtt))));
    return connection;
}

Message tcp_connections_request(std::uint16_t port, bool with_unsent)
{
    constexpr std::uint32_t sending = 1U << TCP_FIN_WAIT1 | 1U << TCP_CLOSING | 1U << TCP_LAST_ACK;
    return request_for_port(port, open_states | (with_unsent ? sending : 0U));
}

Message tcp_clients_request(std::uint16_t port)
{
    return request_for_port(port, open_states | 1U << TCP_SYN_RECV);
}

Message tcp_attempts_request(Family family)
{
    return request_of(family, attempt);
}

Message tcp_connection_request(const TcpConnection& connection)
{
    auto header = header_for(connection);
    header.idiag_ext = details;
    // An acknowledgement would follow the answer, and be taken for that of the next request.
    return make_request(SOCK_DIAG_BY_FAMILY, 0, header);
}

Message end_tcp_connection_request(const TcpConnection& connection)
{
    return make_request(SOCK_DESTROY, NLM_F_ACK, header_for(connection));
}

TcpEndpoint as_on_the_wire(const TcpEndpoint& endpoint)
{
    const auto& address = endpoint.address;
    return {
        is_ipv4_mapped(address) ? *ip_address_of(address.octets().last(4)) : address,
        endpoint.port};
}

std::vector<TcpConnection> left_behind(const std::vector<TcpConnection>& connections)
{
    const auto answered_elsewhere = [&](const TcpConnection& old) {
        return std::ranges::any_of(connections, [&](const TcpConnection& other) {
            return other.remote.address == old.remote.address &&
                   other.since_answer < old.since_answer;
        });
    };
    std::vector<TcpConnection> found;
    for (const auto& connection : connections) {
        if (connection.retransmissions >= repeated_in_vain && answered_elsewhere(connection)) {
            found.push_back(connection);
        }
    }
    return found;
}

unsigned count_dead(
    const std::vector<std::uint16_t>& client_ports, const std::vector<TcpConnection>& connections)
{
    // A client that had stopped reading gets no retransmissions, only probes.
    constexpr std::chrono::seconds longest_silence{2};
    const auto is_dead = [&](std::uint16_t port) {
        return std::ranges::none_of(connections, [&](const TcpConnection& connection) {
            return connection.remote.port == port && connection.retransmissions == 0 &&
                   (!connection.is_busy || connection.since_answer < longest_silence);
        });
    };
    return static_cast<unsigned>(std::ranges::count_if(client_ports, is_dead));
}

} // namespace mmm::net

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/packet_socket.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"

#include <arpa/inet.h>
#include <linux/filter.h>
#include <linux/if_packet.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::net {

namespace {

/// Type and code of neighbour messages at their place behind an IPv6 header without extensions; all
/// other IPv6 traffic would crowd the one answer out of the socket's buffer.
constexpr std::array<sock_filter, 7> neighbour_filter{{
    {BPF_LD | BPF_B | BPF_ABS, 0, 0, 14 + 6},  // next header
    {BPF_JMP | BPF_JEQ | BPF_K, 0, 4, 58},     // ICMPv6
    {BPF_LD | BPF_B | BPF_ABS, 0, 0, 14 + 40}, // type
    {BPF_JMP | BPF_JGE | BPF_K, 0, 2, 135},    // solicitation
    {BPF_JMP | BPF_JGT | BPF_K, 1, 0, 136},    // advertisement
    {BPF_RET | BPF_K, 0, 0, 0xffff},
    {BPF_RET | BPF_K, 0, 0, 0},
}};

constexpr std::uint8_t tcp = 6;
/// More than the headers of IP and TCP ever take. The rest of a segment is cut off.
constexpr std::uint32_t longest_headers = 14 + 60 + 60;

/// Frames with this protocol, and with this address as their destination.
std::vector<sock_filter> tcp_filter(const IpAddress& address)
{
    const bool v4 = address.family == Family::ipv4;
    const std::uint32_t protocol_at = 14 + (v4 ? 9 : 6);
    const std::uint32_t destination_at = 14 + (v4 ? 16 : 24);
    std::vector<sock_filter> program{{BPF_LD | BPF_B | BPF_ABS, 0, 0, protocol_at}};
    OctetReader reader(address.octets());
    const auto words = static_cast<std::uint8_t>(address.octets().size() / 4);
    const auto to_refusal = [words](std::uint8_t done) {
        return static_cast<std::uint8_t>(2 * (words - done) + 1);
    };
    program.push_back({BPF_JMP | BPF_JEQ | BPF_K, 0, to_refusal(0), tcp});
    for (std::uint8_t word = 0; word < words; ++word) {
        program.push_back({BPF_LD | BPF_W | BPF_ABS, 0, 0, destination_at + 4U * word});
        program.push_back(
            {BPF_JMP | BPF_JEQ | BPF_K,
             0,
             to_refusal(static_cast<std::uint8_t>(word + 1)),
             reader.read32()});
    }
    program.push_back({BPF_RET | BPF_K, 0, 0, longest_headers});
    program.push_back({BPF_RET | BPF_K, 0, 0, 0});
    return program;
}

sockaddr_ll link_address(const Link& link, std::uint16_t ethertype)
{
    sockaddr_ll address{};
    address.sll_family = AF_PACKET;
    address.sll_protocol = htons(ethertype);
    address.sll_ifindex = link.index;
    return address;
}

const sockaddr* generic(const sockaddr_ll& address)
{
    return reinterpret_cast<const sockaddr*>(&address); // NOLINT(*-reinterpret-cast): POSIX
}

/// The kernel hands out frames of VLANs that the host does not know, too, on a trunk: without their
/// tags, and marked as somebody else's. An address may be in use there without harm.
bool is_for_this_link(unsigned packet_type)
{
    return packet_type != PACKET_OUTGOING && packet_type != PACKET_OTHERHOST;
}

std::uint16_t ethertype_of(Octets frame)
{
    OctetReader reader(frame);
    reader.read(12);
    return reader.read16();
}

} // namespace

PacketSocket::PacketSocket(Fd fd)
    : fd_(std::move(fd))
{
}

Result<PacketSocket> PacketSocket::for_sending()
{
    // Protocol 0: nothing is received, not even before bind().
    Fd fd(::socket(AF_PACKET, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    if (!fd.valid()) {
        return system_error("open a packet socket");
    }
    return PacketSocket(std::move(fd));
}

Result<> PacketSocket::filter(std::span<const sock_filter> instructions)
{
    std::vector<sock_filter> copy(instructions.begin(), instructions.end());
    const sock_fprog program{static_cast<unsigned short>(copy.size()), copy.data()};
    if (::setsockopt(fd_.get(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof(program)) != 0) {
        return system_error("filter what a packet socket hears");
    }
    return {};
}

Result<> PacketSocket::bind(const Link& link, std::uint16_t ethertype)
{
    const auto address = link_address(link, ethertype);
    if (::bind(fd_.get(), generic(address), sizeof(address)) != 0) {
        return system_error(cat("listen on interface \"", link.name, "\""));
    }
    return {};
}

Result<PacketSocket> PacketSocket::hearing_arp(const Link& link)
{
    auto socket = for_sending();
    RETURN_IF_ERROR(socket);
    RETURN_IF_ERROR(socket->bind(link, ethertype_arp));
    return socket;
}

Result<PacketSocket> PacketSocket::hearing_neighbours(const Link& link)
{
    auto socket = for_sending();
    RETURN_IF_ERROR(socket);
    RETURN_IF_ERROR(socket->filter(neighbour_filter));
    RETURN_IF_ERROR(socket->bind(link, ethertype_ipv6));
    return socket;
}

Result<PacketSocket>
PacketSocket::hearing_tcp_for(const IpAddress& address, const Link& link, Segments which)
{
    auto socket = for_sending();
    RETURN_IF_ERROR(socket);
    auto program = tcp_filter(address);
    if (which == Segments::connection_attempts) {
        constexpr std::uint32_t syn = 0x02;
        const std::uint32_t flags_at = 14 + (address.family == Family::ipv4 ? 20 : 40) + 13;
        program.insert(
            program.begin(),
            {{BPF_LD | BPF_B | BPF_ABS, 0, 0, flags_at},
             {BPF_JMP | BPF_JSET | BPF_K, 1, 0, syn},
             {BPF_RET | BPF_K, 0, 0, 0}});
        // They are read only at the end of a drain.
        const int room = 4 << 20;
        ::setsockopt(socket->get(), SOL_SOCKET, SO_RCVBUFFORCE, &room, sizeof(room));
    }
    RETURN_IF_ERROR(socket->filter(program));
    const auto type = address.family == Family::ipv4 ? ethertype_ipv4 : ethertype_ipv6;
    RETURN_IF_ERROR(socket->bind(link, type));
    return socket;
}

Result<> PacketSocket::join(const Link& link, const MacAddress& group)
{
    packet_mreq request{};
    request.mr_ifindex = link.index;
    request.mr_type = PACKET_MR_MULTICAST;
    request.mr_alen = static_cast<unsigned short>(group.size());
    std::ranges::copy(group, std::begin(request.mr_address));
    if (::setsockopt(fd_.get(), SOL_PACKET, PACKET_ADD_MEMBERSHIP, &request, sizeof(request)) !=
        0) {
        return system_error(cat("receive multicast on interface \"", link.name, "\""));
    }
    return {};
}

Result<> PacketSocket::send(const Link& link, const Frame& frame)
{
    const auto octets = frame.octets();
    const auto address = link_address(link, ethertype_of(octets));
    const auto sent =
        ::sendto(fd_.get(), octets.data(), octets.size(), 0, generic(address), sizeof(address));
    if (sent != static_cast<ssize_t>(octets.size())) {
        return system_error(cat("send on interface \"", link.name, "\""));
    }
    return {};
}

std::optional<std::vector<std::uint8_t>> PacketSocket::receive()
{
    std::array<std::uint8_t, 2048> buffer{};
    for (;;) {
        sockaddr_ll from{};
        socklen_t size = sizeof(from);
        const auto got = ::recvfrom(
            fd_.get(),
            buffer.data(),
            buffer.size(),
            0,
            reinterpret_cast<sockaddr*>(&from), // NOLINT(*-reinterpret-cast): POSIX
            &size);
        if (got < 0) {
            return std::nullopt;
        }
        if (is_for_this_link(from.sll_pkttype)) {
            return std::vector<std::uint8_t>(buffer.begin(), buffer.begin() + got);
        }
    }
}

} // namespace mmm::net

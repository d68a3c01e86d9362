// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/late_segment.h"

#include "lib/net/icmp.h"

#include <netinet/in.h>

#include <algorithm>

namespace mmm::net {

namespace {

// RFC 791, 3.1
constexpr std::size_t ipv4_least_header = 20;
constexpr std::size_t ipv4_length_at = 2;
constexpr std::size_t ipv4_fragment_at = 6;
constexpr std::uint8_t ipv4_no_fragment = 0x40; ///< "don't fragment" is all that may be set
constexpr std::size_t ipv4_hops_at = 8;
constexpr std::size_t ipv4_protocol_at = 9;
constexpr std::size_t ipv4_checksum_at = 10;
constexpr std::size_t ipv4_source_at = 12;

// RFC 8200, 3
constexpr std::size_t ipv6_header = 40;
constexpr std::size_t ipv6_length_at = 4;
constexpr std::size_t ipv6_next_at = 6;
constexpr std::size_t ipv6_hops_at = 7;
constexpr std::size_t ipv6_source_at = 8;

// RFC 9293, 3.1
constexpr std::size_t tcp_least_header = 20;
constexpr std::size_t tcp_offset_at = 12;
constexpr std::size_t tcp_checksum_at = 16;

/// Where the header of TCP begins; 0 when this is no whole header of IP with TCP behind it.
std::size_t begin_of_tcp(Octets packet, Family family)
{
    if (family == Family::ipv6) {
        const bool fits = packet.size() >= ipv6_header && packet[ipv6_next_at] == IPPROTO_TCP &&
                          packet[ipv6_hops_at] > 1;
        return fits ? ipv6_header : 0;
    }
    if (packet.size() < ipv4_least_header || packet[ipv4_protocol_at] != IPPROTO_TCP ||
        (packet[ipv4_fragment_at] & ~ipv4_no_fragment) != 0 || packet[ipv4_fragment_at + 1] != 0 ||
        packet[ipv4_hops_at] <= 1) {
        return 0;
    }
    return std::size_t{packet[0] & 0x0FU} * 4;
}

/// Over the addresses, the protocol and the length as well. It is always made anew: what comes from
/// a virtual machine of the same host may never have had one.
std::uint16_t tcp_checksum(Octets addresses, Octets segment)
{
    std::vector<std::uint8_t> covered(addresses.begin(), addresses.end());
    covered.insert(covered.end(), {0, IPPROTO_TCP, 0, static_cast<std::uint8_t>(segment.size())});
    covered.append_range(segment);
    return internet_checksum(covered);
}

void finish_ipv4(std::vector<std::uint8_t>& headers, std::size_t tcp)
{
    put16(headers, ipv4_length_at, static_cast<std::uint16_t>(headers.size()));
    --headers[ipv4_hops_at];
    put16(headers, ipv4_checksum_at, 0);
    put16(headers, ipv4_checksum_at, internet_checksum(Octets(headers).first(tcp)));
}

void finish_ipv6(std::vector<std::uint8_t>& headers, std::size_t tcp)
{
    put16(headers, ipv6_length_at, static_cast<std::uint16_t>(headers.size() - tcp));
    --headers[ipv6_hops_at];
}

} // namespace

std::optional<LateSegment> parse_late_segment(Octets frame)
{
    OctetReader reader(frame);
    reader.read_mac();
    LateSegment segment;
    segment.sender_mac = reader.read_mac();
    const auto ethertype = reader.read16();
    if (reader.failed() || (ethertype != ethertype_ipv4 && ethertype != ethertype_ipv6)) {
        return std::nullopt;
    }
    segment.family = ethertype == ethertype_ipv4 ? Family::ipv4 : Family::ipv6;
    const auto packet = reader.rest();
    const auto tcp = begin_of_tcp(packet, segment.family);
    if (tcp < ipv4_least_header || packet.size() < tcp + tcp_least_header) {
        return std::nullopt;
    }
    const auto size = std::size_t{packet[tcp + tcp_offset_at]} / 16 * 4;
    if (size < tcp_least_header || packet.size() < tcp + size) {
        return std::nullopt;
    }
    auto& headers = segment.headers;
    headers.assign(packet.begin(), packet.begin() + static_cast<std::ptrdiff_t>(tcp + size));
    const bool v4 = segment.family == Family::ipv4;
    const std::size_t address_size = width(segment.family) / 8;
    const auto addresses = packet.subspan(v4 ? ipv4_source_at : ipv6_source_at, 2 * address_size);
    segment.sender = *ip_address_of(addresses.first(address_size));
    segment.sender_port =
        static_cast<std::uint16_t>(packet[tcp] * 256U + packet[tcp + 1]); // NOLINT: octets
    segment.server_port = OctetReader(packet.subspan(tcp + 2)).read16();
    put16(headers, tcp + tcp_checksum_at, 0);
    put16(headers, tcp + tcp_checksum_at, tcp_checksum(addresses, Octets(headers).subspan(tcp)));
    if (v4) {
        finish_ipv4(headers, tcp);
    } else {
        finish_ipv6(headers, tcp);
    }
    return segment;
}

Frame frame_for(const LateSegment& segment, const MacAddress& own, const MacAddress& holder)
{
    const auto type = segment.family == Family::ipv4 ? ethertype_ipv4 : ethertype_ipv6;
    return Frame(holder, own, type).add(segment.headers);
}

} // namespace mmm::net

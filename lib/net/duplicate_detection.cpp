// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/duplicate_detection.h"

#include "lib/net/arp_packet.h"
#include "lib/net/ndisc_packet.h"

#include <poll.h>

#include <algorithm>

namespace mmm::net {

namespace {

constexpr int probes = 3; // PROBE_NUM of RFC 5227

/// The addresses of one family on one link; they share a socket.
struct Enquiry {
    Link link;
    std::vector<IpAddress> addresses;

    [[nodiscard]] Family family() const { return addresses.front().family; }
};

std::vector<Enquiry> group_by_link(const std::vector<AddressOnLink>& wanted)
{
    std::vector<Enquiry> enquiries;
    for (const auto& one : wanted) {
        const auto same = std::ranges::find_if(enquiries, [&](const Enquiry& enquiry) {
            return enquiry.link.index == one.link.index && enquiry.family() == one.address.family;
        });
        if (same == enquiries.end()) {
            enquiries.push_back(Enquiry{one.link, {one.address}});
        } else {
            same->addresses.push_back(one.address);
        }
    }
    return enquiries;
}

Result<PacketSocket> open_socket(const Enquiry& enquiry)
{
    if (enquiry.family() == Family::ipv4) {
        return PacketSocket::hearing_arp(enquiry.link);
    }
    auto socket = PacketSocket::hearing_neighbours(enquiry.link);
    RETURN_IF_ERROR(socket);
    auto groups = std::vector{all_nodes_address()};
    std::ranges::transform(enquiry.addresses, std::back_inserter(groups), solicited_node_address);
    for (const auto& group : groups) {
        RETURN_IF_ERROR(socket->join(enquiry.link, multicast_mac(group)));
    }
    return socket;
}

Frame question(const IpAddress& address, const MacAddress& own)
{
    return address.family == Family::ipv4 ? arp_frame(arp_probe(own, address))
                                          : duplicate_solicitation(own, address);
}

Result<> ask(PacketSocket& socket, const Enquiry& enquiry)
{
    for (const auto& address : enquiry.addresses) {
        RETURN_IF_ERROR(socket.send(enquiry.link, question(address, enquiry.link.mac)));
    }
    return {};
}

/// The MAC that claims the address in this frame.
std::optional<MacAddress> claimant(Octets frame, const IpAddress& address)
{
    if (address.family == Family::ipv4) {
        const auto packet = parse_arp_frame(frame);
        return packet && claims(*packet, address) ? std::optional(packet->sender_mac)
                                                  : std::nullopt;
    }
    const auto message = parse_neighbour_frame(frame);
    return message && claims(*message, address) ? std::optional(message->sender_mac) : std::nullopt;
}

std::optional<Duplicate>
read_answers(PacketSocket& socket, const Enquiry& enquiry, const std::vector<MacAddress>& own)
{
    while (const auto frame = socket.receive()) {
        for (const auto& address : enquiry.addresses) {
            const auto mac = claimant(*frame, address);
            if (mac && !std::ranges::contains(own, *mac)) {
                return Duplicate{address, *mac, enquiry.link};
            }
        }
    }
    return std::nullopt;
}

/// What is asked for, with the socket of each part.
struct Search {
    const std::vector<Enquiry>& enquiries;
    const std::vector<MacAddress>& own;
    std::span<PacketSocket> sockets;
};

std::optional<Duplicate> listen(const Search& search, Deadline until)
{
    std::vector<pollfd> polled;
    for (const auto& socket : search.sockets) {
        polled.push_back(pollfd{socket.get(), POLLIN, 0});
    }
    // Answers are read after the deadline too: this process may not have run meanwhile.
    do {
        ::poll(polled.data(), polled.size(), static_cast<int>(until.remaining().count()) + 1);
        for (std::size_t i = 0; i < search.sockets.size(); ++i) {
            if (auto found = read_answers(search.sockets[i], search.enquiries[i], search.own)) {
                return found;
            }
        }
    } while (!until.passed());
    return std::nullopt;
}

Result<std::optional<Duplicate>> run(const Search& search, std::chrono::milliseconds time)
{
    for (int probe = 1; probe <= probes; ++probe) {
        for (std::size_t i = 0; i < search.sockets.size(); ++i) {
            RETURN_IF_ERROR(ask(search.sockets[i], search.enquiries[i]));
        }
        if (auto duplicate = listen(search, Deadline::after(time / probes))) {
            return duplicate;
        }
    }
    return std::optional<Duplicate>{};
}

} // namespace

bool can_be_resolved(const IpAddress& address, const Link& link)
{
    return link.is_ethernet && !link.is_loopback &&
           (address.family == Family::ipv6 || !link.without_arp);
}

std::optional<MacAddress> holder_by(Octets frame, const IpAddress& address)
{
    if (address.family == Family::ipv4) {
        const auto packet = parse_arp_frame(frame);
        return packet && packet->sender_ip == address ? std::optional(packet->sender_mac)
                                                      : std::nullopt;
    }
    const auto message = parse_neighbour_frame(frame);
    const bool has_it =
        message && message->kind == NeighbourKind::advertisement && message->target == address;
    return has_it ? std::optional(message->sender_mac) : std::nullopt;
}

Result<std::optional<Duplicate>> find_duplicate(
    const std::vector<AddressOnLink>& wanted,
    const std::vector<MacAddress>& own,
    std::chrono::milliseconds time,
    std::vector<PacketSocket>& sockets)
{
    const auto enquiries = group_by_link(wanted);
    if (enquiries.empty()) {
        return std::optional<Duplicate>{};
    }
    const auto first = sockets.size();
    for (const auto& enquiry : enquiries) {
        auto socket = open_socket(enquiry);
        RETURN_IF_ERROR(socket);
        sockets.push_back(std::move(*socket));
    }
    return run(Search{enquiries, own, std::span(sockets).subspan(first)}, time);
}

} // namespace mmm::net

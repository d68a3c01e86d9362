// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/parting.h"

#include "lib/base/background.h"
#include "lib/base/deadline.h"
#include "lib/base/log.h"
#include "lib/net/late_segment.h"
#include "lib/net/lost_connections.h"
#include "lib/net/ndisc_packet.h"
#include "lib/net/netlink.h"

#include <poll.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <string>
#include <utility>

namespace mmm::net {

namespace {

using std::chrono::seconds;

/// The forwarding ends after this time if no other host announces the address.
constexpr seconds patience{10};
/// Neighbours learn the new MAC from its first announcement, or from one of the next.
constexpr seconds until_all_know{2};
constexpr std::chrono::milliseconds pause_before_second{10};
/// How often it looks whether an address has come back, while nothing arrives.
constexpr std::chrono::milliseconds look_interval{1000};
constexpr std::size_t most_kept = 4096;

Result<PacketSocket> hear_holders(const AddressOnLink& leaving)
{
    if (leaving.address.family == Family::ipv4) {
        return PacketSocket::hearing_arp(leaving.link);
    }
    auto socket = PacketSocket::hearing_neighbours(leaving.link);
    if (socket) {
        static_cast<void>(socket->join(leaving.link, multicast_mac(all_nodes_address())));
    }
    return socket;
}

/// The last segment of each client, for one address.
class KeptSegments {
public:
    void hear(PacketSocket& socket)
    {
        while (const auto frame = socket.receive()) {
            auto segment = parse_late_segment(*frame);
            if (!segment) {
                continue;
            }
            const auto from = std::pair(to_text(segment->sender), segment->sender_port);
            if (kept_.size() < most_kept || kept_.contains(from)) {
                kept_[from] = {std::move(*segment), std::nullopt};
            }
        }
    }

    /// Twice: the next host, or a switch, may not be ready for the first one. A segment that comes
    /// from the next host itself has been passed on already.
    void send(PacketSocket& socket, const Link& link, const MacAddress& holder)
    {
        for (auto at = kept_.begin(); at != kept_.end();) {
            auto& [segment, again] = at->second;
            const bool waits = again && !again->passed();
            if (!waits && segment.sender_mac != holder) {
                static_cast<void>(socket.send(link, frame_for(segment, link.mac, holder)));
            }
            const bool is_done = segment.sender_mac == holder || (again && !waits);
            again = again ? again : Deadline::after(pause_before_second);
            at = is_done ? kept_.erase(at) : std::next(at);
        }
    }

    [[nodiscard]] bool empty() const { return kept_.empty(); }

private:
    struct Kept {
        LateSegment segment;
        std::optional<Deadline> again; ///< it was sent once
    };

    std::map<std::pair<std::string, std::uint16_t>, Kept> kept_;
};

/// The MAC of another host that has just announced the address.
std::optional<MacAddress> hear_of_holder(PacketSocket& socket, const AddressOnLink& leaving)
{
    std::optional<MacAddress> last;
    while (const auto frame = socket.receive()) {
        const auto holder = holder_by(*frame, leaving.address);
        if (holder && *holder != leaving.link.mac) {
            last = holder;
        }
    }
    return last;
}

bool is_here(Netlink& netlink, const IpAddress& address)
{
    const auto present = netlink.addresses();
    return !present || std::ranges::contains(*present, address, &InterfaceAddress::address);
}

} // namespace

void Parting::prepare(const AddressOnLink& leaving, Segments which)
{
    if (!can_be_resolved(leaving.address, leaving.link)) {
        return;
    }
    auto segments = PacketSocket::hearing_tcp_for(leaving.address, leaving.link, which);
    auto holders = hear_holders(leaving);
    if (segments && holders) {
        all_.push_back({leaving, std::move(*segments), std::move(*holders)});
    }
}

void Parting::begin()
{
    if (all_.empty()) {
        return;
    }
    std::vector<int> kept;
    for (const auto& one : all_) {
        kept.push_back(one.segments.get());
        kept.push_back(one.holders.get());
    }
    log::failure(run_in_background("vip-parting", std::move(kept), [this] { pass_on(all_); }));
}

void Parting::forward()
{
    if (!all_.empty()) {
        pass_on(all_);
    }
}

/// To hand the kept segments to this host's own kernel would take them past its firewall.
void Parting::call_back(const IpAddress& address)
{
    const auto one = std::ranges::find_if(
        all_, [&](const Leaving& leaving) { return leaving.what.address == address; });
    if (one == all_.end()) {
        return;
    }
    std::vector<Client> clients;
    for (auto frame = one->segments.receive(); frame && clients.size() < most_kept;
         frame = one->segments.receive()) {
        if (const auto segment = parse_late_segment(*frame)) {
            clients.push_back(
                {{address, segment->server_port}, {segment->sender, segment->sender_port}});
        }
    }
    static_cast<void>(reset_lost_connections(clients)); // else they wait for TCP's own retry
    staying_.push_back(std::move(*one));
    all_.erase(one);
}

void Parting::pass_on(std::vector<Leaving>& all)
{
    auto netlink = Netlink::open();
    if (!netlink) {
        return;
    }
    std::vector<pollfd> polled;
    for (const auto& one : all) {
        polled.push_back({one.segments.get(), POLLIN, 0});
        polled.push_back({one.holders.get(), POLLIN, 0});
    }
    auto until = Deadline::after(patience);
    std::vector<KeptSegments> kept(all.size());
    std::vector<std::optional<MacAddress>> holders(all.size());
    bool has_more = false;
    while (!until.passed()) {
        const auto next = until.within(has_more ? pause_before_second : look_interval);
        const auto heard =
            ::poll(polled.data(), polled.size(), static_cast<int>(next.remaining().count()) + 1);
        if (heard == 0 && std::ranges::any_of(all, [&](const Leaving& leaving) {
                return is_here(*netlink, leaving.what.address);
            })) {
            return;
        }
        has_more = false;
        for (std::size_t i = 0; i < all.size(); ++i) {
            auto& leaving = all[i];
            kept[i].hear(leaving.segments);
            if (const auto holder = hear_of_holder(leaving.holders, leaving.what)) {
                until = holders[i] ? until : until.within(until_all_know);
                holders[i] = holder;
            }
            if (!holders[i] || kept[i].empty()) {
                continue;
            }
            if (is_here(*netlink, leaving.what.address)) {
                return;
            }
            kept[i].send(leaving.segments, leaving.what.link, *holders[i]);
            has_more = has_more || !kept[i].empty();
        }
    }
}

} // namespace mmm::net

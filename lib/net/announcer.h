// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells the neighbours where an address is now: gratuitous ARP and unsolicited neighbour
// advertisements.
#pragma once

#include "lib/base/result.h"
#include "lib/net/interface.h"
#include "lib/net/packet_socket.h"

#include <chrono>
#include <vector>

namespace mmm::net {

/// The frames of one announcement: ARP request and reply, or one neighbour advertisement.
std::vector<Frame> announcement(const IpAddress& address, const MacAddress& own);

/// Announces the address once, if the link supports that (Ethernet).
Result<> announce(PacketSocket& socket, const IpAddress& address, const Link& link);

struct Repetition {
    /// Announcements still to be made. If empty, they continue as long as an address is present.
    std::optional<std::int64_t> rounds{};
    std::chrono::milliseconds interval{200};
};

/// Repeats the announcements. Before each round it checks that the addresses are still the same
/// ones, and uses the interface's current MAC. It continues if the link is down for a while.
/// Returns when the rounds are over or all addresses are gone.
void repeat_announcements(
    const std::vector<InterfaceAddress>& addresses, const Repetition& repetition);

/// Runs repeat_announcements() in a background process, and returns at once. That process shares no
/// process group, terminal or pipe with the caller.
/// It also keeps `sockets` open for one interval. The last process to close a packet socket blocks
/// for about 15 ms, and that must not be the caller.
Result<> announce_in_background(
    const std::vector<InterfaceAddress>& addresses,
    const Repetition& repetition,
    const std::vector<PacketSocket>& sockets);

} // namespace mmm::net

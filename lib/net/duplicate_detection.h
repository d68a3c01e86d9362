// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Asks the network whether somebody uses an address already, before we take it.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/net/interface.h"
#include "lib/net/packet_socket.h"

#include <optional>
#include <vector>

namespace mmm::net {

/// An address, and the link on which we want to add it.
struct AddressOnLink {
    IpAddress address;
    Link link;
};

/// Another station that has the address.
struct Duplicate {
    IpAddress address;
    MacAddress holder{};
    Link link;
};

/// True if the address can be probed and announced, which works on Ethernet only. On other links
/// (loopback, tunnels) no other host can hold it, or there is no way to ask.
bool can_be_resolved(const IpAddress& address, const Link& link);

/// Returns the MAC that claims to have the address in this frame. Empty for a mere probe.
std::optional<MacAddress> holder_by(Octets frame, const IpAddress& address);

/// Sends three ARP probes or neighbour solicitations for each address, spread over `time`, and
/// listens all that time: only then does silence mean anything. Returns at the first answer from a
/// MAC that is not in `own`. All addresses are probed at the same time. The probes update no
/// neighbour's cache. The sockets are left open in `sockets`, because closing one takes about 15 ms
/// (see announcer.h).
Result<std::optional<Duplicate>> find_duplicate(
    const std::vector<AddressOnLink>& wanted,
    const std::vector<MacAddress>& own,
    std::chrono::milliseconds time,
    std::vector<PacketSocket>& sockets);

} // namespace mmm::net

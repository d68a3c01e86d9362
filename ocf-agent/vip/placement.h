// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Where an address belongs on this host, and whether it is there. Pure.
#pragma once

#include "lib/base/result.h"
#include "ocf-agent/vip/network_view.h"
#include "ocf-agent/vip/vip_settings.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::vip {

/// Returns the networks that contain an address, best first: the longest prefix, then the main
/// table, then the lowest metric. A network that exists only because the address itself is on an
/// interface does not show where the address belongs. It counts only if no other network has an
/// address of this host. `link_index` restricts the search to one interface.
std::vector<net::ConnectedNetwork>
networks_of(const net::IpAddress& address, std::optional<int> link_index, const NetworkView& view);

struct Place {
    int link_index = 0;
    unsigned prefix_length = 0;

    bool operator==(const Place&) const = default;
};

/// Returns the interface and prefix for an address. Errors are bad_on_this_host: no such interface,
/// or no connected network for the address.
Result<Place>
choose_place(const WantedAddress& wanted, const Settings& settings, const NetworkView& view);

/// Returns where this host has the address now. The loopback interface counts only if the address
/// belongs there. Otherwise a copy on loopback only lets the server take traffic from a load
/// balancer.
std::vector<net::InterfaceAddress>
copies_of(const net::IpAddress& address, const Settings& settings, const NetworkView& view);

/// Returns why a copy of the address does not match the parameters: wrong interface or prefix.
/// Where the parameters give no prefix or interface, any that the routing table could give is
/// right. So a route that appears later makes no address wrong.
std::optional<std::string> why_misplaced(
    const net::InterfaceAddress& copy,
    const WantedAddress& wanted,
    const Settings& settings,
    const NetworkView& view);

} // namespace mmm::vip

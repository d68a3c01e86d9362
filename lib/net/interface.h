// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Network interfaces, their addresses and the networks they reach, as the kernel reports them.
// Plain values; netlink.h reads them.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/net/ethernet.h"

#include <cstdint>
#include <optional>
#include <string>

namespace mmm::net {

/// A link's type and state (IFF_*, IFLA_CARRIER and IFLA_OPERSTATE, RFC 2863).
struct Link {
    int index = 0;
    std::string name{};
    /// All zero on links without Ethernet addresses.
    MacAddress mac{};
    bool is_ethernet = false;
    bool is_loopback = false;
    /// True if address resolution is turned off on the link (IFF_NOARP).
    bool without_arp = false;
    bool administratively_up = false;
    bool has_carrier = false;
    /// The operational state is "down", for the link itself or for the link below it.
    bool operationally_down = false;
    bool lower_layer_down = false;
};

/// Returns why the link cannot carry traffic now. Empty if it works.
std::optional<std::string> why_down(const Link& link);

/// The kernel's value for an infinite lifetime.
constexpr std::uint32_t for_ever = 0xffffffff;

/// An address on an interface with everything that is needed to put it back as it was.
struct InterfaceAddress {
    IpAddress address{};
    unsigned prefix_length = 0;
    int link_index = 0;
    /// Differs from `address` on point-to-point links only.
    IpAddress peer{};
    std::optional<IpAddress> broadcast{};
    /// IPv4 only. Equals the interface's name or begins with it.
    std::string label{};
    /// IFA_F_* of <linux/if_addr.h>.
    std::uint32_t flags = 0;
    std::uint8_t scope = 0;
    std::optional<std::uint32_t> route_metric{};
    /// Seconds.
    std::uint32_t preferred_lifetime = for_ever;
    std::uint32_t valid_lifetime = for_ever;
    /// When the address was added, in hundredths of a second since boot. Distinguishes it from an
    /// identical address added later.
    std::uint32_t created = 0;
};

/// True if the kernel has the address but accepts no packets for it yet. IPv6 only, and brief.
bool is_tentative(const InterfaceAddress& address);

/// "192.0.2.70/24".
std::string to_text(const InterfaceAddress& address);

/// A network that is reached without a gateway.
struct ConnectedNetwork {
    IpAddress network{};
    unsigned prefix_length = 0;
    int link_index = 0;
    std::uint32_t metric = 0;
    /// True if the route is in the main table or, as for 127.0.0.0/8, in the local table.
    bool in_main_table = true;
};

} // namespace mmm::net

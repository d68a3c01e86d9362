// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the agent sees of this host's network before it decides anything.
#pragma once

#include "lib/net/interface.h"
#include "lib/net/netlink.h"
#include "ocf-agent/vip/vip_settings.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace mmm::vip {

struct NetworkView {
    /// The interface that the parameter nic names. Empty if nic is unset or does not exist.
    std::optional<net::Link> nic;
    /// The relevant interfaces: nic, those that have our addresses, and those that could have them.
    std::vector<net::Link> links;
    /// All addresses of this host.
    std::vector<net::InterfaceAddress> addresses;
    /// Read only if the parameters do not give the interface or the prefix.
    std::vector<net::ConnectedNetwork> networks;

    [[nodiscard]] const net::Link* find_link(int index) const
    {
        const auto found = std::ranges::find(links, index, &net::Link::index);
        return found == links.end() ? nullptr : &*found;
    }
};

/// Reads the addresses and their interfaces, which is enough to find what this host has.
Result<NetworkView> read_addresses_view(net::Netlink& netlink, const Settings& settings);

/// Also reads the networks, to decide where the addresses belong.
Result<NetworkView> read_network_view(net::Netlink& netlink, const Settings& settings);

} // namespace mmm::vip

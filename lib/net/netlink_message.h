// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Converts between rtnetlink messages and our types. Pure.
#pragma once

#include "lib/net/interface.h"
#include "lib/net/netlink_socket.h"

#include <optional>
#include <string_view>

namespace mmm::net {

/// These return nullopt for a message of another kind. Routes through a gateway, multicast and
/// broadcast routes, and default routes do not count as connected networks.
std::optional<Link> parse_link(nlmsghdr* message);
std::optional<InterfaceAddress> parse_address(nlmsghdr* message);
std::optional<ConnectedNetwork> parse_connected_network(nlmsghdr* message);

Message link_by_name_request(std::string_view name);
Message link_by_index_request(int index);
Message links_request();
Message addresses_request();
Message routes_request(Family family);
Message add_address_request(const InterfaceAddress& address);
Message remove_address_request(const InterfaceAddress& address);
Message link_up_request(const Link& link);

} // namespace mmm::net

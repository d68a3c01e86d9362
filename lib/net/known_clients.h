// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The list of a host's clients, from their TCP connections. The other hosts keep a copy. If the
// host is lost, the host that takes over one of its addresses knows which clients still wait for an
// answer.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/base/result.h"
#include "lib/net/tcp_connection.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::net {

struct Client {
    TcpEndpoint server; ///< the address and port that the client connected to
    TcpEndpoint client;

    bool operator==(const Client&) const = default;
};

/// At most this many clients are reported to the other hosts.
constexpr std::size_t most_clients = 10000;

/// Returns the clients on other hosts that connected to a movable address: any except `fixed`.
std::vector<Client>
clients_among(const std::vector<TcpConnection>& connections, const IpAddress& fixed);

/// Returns one line, which does not depend on the order of the clients.
std::string to_text(std::vector<Client> clients);
/// Skips entries that it cannot parse.
std::vector<Client> parse_clients(std::string_view text);

/// Stores a host's client list below /run/mmm-ha. The caller chooses the name `host`.
Result<> keep_clients(const std::string& host, const std::string& text);
/// Returns all stored clients of these addresses.
std::vector<Client> kept_clients(const std::vector<IpAddress>& addresses);

} // namespace mmm::net

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Lets clients know that their connection was lost with the host that had it. A client that waits
// for an answer sends nothing, so it would otherwise wait until its own time-out.
#pragma once

#include "lib/base/result.h"
#include "lib/net/known_clients.h"

#include <cstdint>
#include <vector>

namespace mmm::net {

/// Returns a TCP segment that belongs to no connection. The client answers with the sequence number
/// that it expects. The kernel answers that with a reset that the client accepts (RFC 9293,
/// 3.10.7.4). A live connection is not affected. The checksum is for IPv4; for IPv6 the kernel
/// fills it in.
std::vector<std::uint8_t> stray_acknowledgement(const Client& client);

/// Which host now has the addresses that the clients connected to. Its kernel sends the reset.
enum class Holder { this_host, another_host };

/// Sends a stray_acknowledgement() to each client.
/// Errors: `holder` is this_host, but this host does not have the address.
Result<>
reset_lost_connections(const std::vector<Client>& clients, Holder holder = Holder::this_host);

} // namespace mmm::net

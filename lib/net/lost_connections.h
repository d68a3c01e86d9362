// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Lets clients know that their connection is gone with the host that had it. A client that waits
// for an answer sends nothing itself, so without this it would wait for as long as its own
// time-out.
#pragma once

#include "lib/base/result.h"
#include "lib/net/known_clients.h"

#include <cstdint>
#include <vector>

namespace mmm::net {

/// A TCP segment of no connection: the client answers with the sequence that it expects, and to
/// that the kernel here answers with a reset that the client believes (RFC 9293, 3.10.7.4). In a
/// connection that lives, it changes nothing. The checksum is that of IPv4; for IPv6 the kernel
/// fills it in.
std::vector<std::uint8_t> stray_acknowledgement(const Client& client);

/// Who has the addresses that the clients had connected to. That host's kernel sends the reset.
enum class Holder { this_host, another_host };

/// Sends one to each client. Errors: this host is to be the holder, and is not.
Result<>
reset_lost_connections(const std::vector<Client>& clients, Holder holder = Holder::this_host);

} // namespace mmm::net

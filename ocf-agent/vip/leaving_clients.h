// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Ends the connections to an address that leaves this host. Nothing else would end them: a client
// would wait for its answer for ever, and the server would keep the session and its locks for
// hours.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/ip_address.h"
#include "lib/net/client_gate.h"

#include <chrono>
#include <optional>
#include <vector>

namespace mmm::vip {

/// Call this while the host still has the addresses. Running requests may finish within `patience`.
/// Then both sides of each connection get an error. New connections wait as long as the returned
/// gate exists; there is none without nftables.
std::optional<net::ClientGate>
end_sessions_at(const std::vector<net::IpAddress>& addresses, std::chrono::milliseconds patience);

/// Call this when the addresses are gone. Ends the remaining connections in a background process.
/// The host that gets the addresses next resets the clients' sides.
void end_sessions_left_at(const std::vector<net::IpAddress>& addresses);

} // namespace mmm::vip

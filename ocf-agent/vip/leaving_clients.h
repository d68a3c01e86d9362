// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The connections at an address that leaves this host. Nobody else ends them: a client would wait
// for its answer for ever, and the server would keep the session with its locks for hours.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/ip_address.h"

#include <vector>

namespace mmm::vip {

/// While this host has the addresses. Queries that run now may finish until `drained`; then both
/// sides of each connection get an error.
void end_sessions_at(const std::vector<net::IpAddress>& addresses, Deadline drained);

/// When the addresses are gone: ends what is left in a process of its own. The next host of the
/// addresses resets the clients' sides.
void end_sessions_left_at(const std::vector<net::IpAddress>& addresses);

} // namespace mmm::vip

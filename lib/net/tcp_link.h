// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One TCP connection between two hosts that know each other's address.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/base/ip_address.h"
#include "lib/base/result.h"

#include <cstdint>
#include <functional>

namespace mmm::net {

struct TcpListener {
    Fd socket;
    std::uint16_t port = 0;
};

/// Listens at an address of this host; port 0 lets the kernel choose a free one.
Result<TcpListener> listen_at(const IpAddress& address, std::uint16_t port);

/// Accepts the next connection from `peer`; connections from other hosts are closed at once.
/// `stopped` is called once a second. Errors: timeout; conflict when `stopped` returned true.
Result<Fd> accept_from(
    const TcpListener& listener,
    const IpAddress& peer,
    const std::function<bool()>& stopped,
    Deadline deadline);

/// Connects from an address of this host. Errors: unreachable, timeout.
Result<Fd>
connect_to(const IpAddress& address, std::uint16_t port, const IpAddress& own, Deadline deadline);

} // namespace mmm::net

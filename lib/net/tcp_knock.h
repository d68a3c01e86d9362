// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tries a TCP port of another host, and sends nothing.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/base/ip_address.h"

#include <cstdint>

namespace mmm::net {

/// A connection attempt that continues while the caller does something else.
class Knock {
public:
    Knock(const IpAddress& address, std::uint16_t port);

    /// Returns 0 if the connection was accepted, and otherwise the error number: ETIMEDOUT if
    /// nothing has happened by the deadline. Call this once.
    [[nodiscard]] int outcome(Deadline deadline) const;

private:
    Fd socket_;
    int failure_ = 0;
};

} // namespace mmm::net

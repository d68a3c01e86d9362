// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Since when this host's TCP connections exist. The kernel does not keep that, so mmm_mond notes
// when it first sees each connection to its server, which is within a second.
#pragma once

#include "lib/base/result.h"
#include "lib/net/tcp_connection.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace mmm::net {

/// Times are in milliseconds of the host's uptime.
class ConnectionAges {
public:
    /// Returns what the daemons of all resources have stored.
    static ConnectionAges read();

    /// Notes the new connections, and forgets those that have ended. True if there are new ones.
    bool update(const std::vector<TcpConnection>& present, std::int64_t now_ms);

    [[nodiscard]] Result<> store(const std::string& resource) const;

    /// Zero for a connection that was not seen yet.
    [[nodiscard]] std::chrono::milliseconds
    age_of(const TcpConnection& connection, std::int64_t now_ms) const;

private:
    std::map<std::uint64_t, std::int64_t> first_seen_ms_; ///< by TcpConnection::cookie
};

} // namespace mmm::net

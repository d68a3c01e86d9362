// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps clients waiting in front of this host, by dropping their packets. TCP sends a dropped
// packet again, to whichever host has the address by then.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/base/result.h"
#include "lib/net/gate_rules.h"

#include <chrono>
#include <functional>
#include <string>
#include <vector>

namespace mmm::net {

/// A background process (mmm-drain) owns the rules. They end with this object, with either process,
/// and at the gate's deadline, so nothing can leave an address blocked. Waiting connection attempts
/// are then passed on to their address's host.
class ClientGate {
public:
    /// `serves_again` runs in the background process after keep_until_moved(), and ends its wait.
    /// Errors: nftables is missing, or refuses the rules.
    static Result<ClientGate> install(
        const GateScope& scope,
        const Passage& passage,
        Deadline deadline,
        const std::function<bool()>& serves_again = {});

    /// After an error the gate is gone.
    Result<> allow(const Passage& passage);

    /// Returns the connections that the gate covers.
    [[nodiscard]] Result<std::vector<TcpConnection>> connections() const;

    /// Waits for the clients that connect for each request, but not for those that `long_reads`
    /// names. It is asked at each look at which a request runs.
    void let_requests_end(
        std::chrono::milliseconds patience,
        const std::function<ClientPorts()>& long_reads = {}) const;

    /// Lets the requests end, then takes no more statements, and waits for the last answers. For
    /// callers that know nothing of the clients' transactions.
    Result<> drain(std::chrono::milliseconds patience);

    /// Opens the staying addresses. The leaving ones stay closed until they have left, for ten
    /// seconds at most, and the host's own until a load balancer can have noticed the change.
    void keep_until_moved();

private:
    ClientGate(GateScope scope, std::string table, Fd keeper);

    Result<> run(const std::string& commands);

    GateScope scope_;
    std::string table_;
    Fd keeper_;
};

} // namespace mmm::net

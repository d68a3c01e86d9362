// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the kernel knows and the server does not: which TCP connections of clients and replicas are
// dead. Makes the kernel end those that are in the way.
#pragma once

#include "lib/base/result.h"

#include <cstdint>
#include <string>
#include <thread>
#include <vector>

namespace mmm::mysql {

/// Ends the stale connections that other hosts have left at the server's port, and logs them. This
/// unblocks a replica that came back, and a server that accepts no logins because of that replica.
///
/// When a replica that was cut off logs in again, MariaDB ends the sender thread of its former
/// connection. Since 10.11 it then waits, holding the lock that every new connection needs, until
/// there is traffic on the former connection or from another semi-sync replica
/// (Ack_receiver::remove_slave in sql/semisync_master_ack_receiver.cc does not wake the thread it
/// waits for). TCP would notice only at its next retransmission: after as long again as the replica
/// was away, minutes at most.
void end_connections_left_behind(unsigned port);

/// net::count_dead() for the server's port. Errors: the kernel's.
Result<unsigned>
count_dead_connections(unsigned port, const std::vector<std::uint16_t>& client_ports);

/// Ends all connections to the port. A killed server that is stuck in the kernel keeps them open,
/// so a client that waits for an answer would not learn that the server is gone.
void end_all_connections(unsigned port);

/// While this object exists, it aborts this host's connection attempts to the address and port that
/// take longer than a live server needs to answer.
class EndedAttempts {
public:
    EndedAttempts(const std::string& address, unsigned port);

private:
    std::jthread thread_;
};

} // namespace mmm::mysql

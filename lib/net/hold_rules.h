// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The commands of nftables that hold back the packets between a server and its clients. A hold ends
// by a time-out, and the hold of a lease begins by one. Pure.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/net/gate_rules.h"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::net {

/// Each table exists twice while it matters, because the two kinds survive different events.
enum class TableKind {
    lasting, ///< survives the process that made it
    owned    ///< survives `nft flush ruleset`; needs Linux 5.12
};

struct Hold {
    unsigned port = 0;
    unsigned extra_port = 0; ///< 0 for none
    std::chrono::seconds lifetime{};
    std::vector<IpAddress> exempt = {};
    /// If set, only the answers to these connections are held.
    std::optional<ClientPorts> only = std::nullopt;
    /// The connections of applications on the exempt hosts, which are held all the same.
    ClientPorts on_exempt = {};
    /// If true, clients can connect and send, and only get no answer. Nothing they have sent then
    /// has to wait for a retransmission when the hold ends.
    bool accepts_requests = false;
};

/// Begins or renews a hold in both directions: no KILL gets in, and no OK gets out. A renewal keeps
/// the senders, which are the connections whose statements were dropped.
std::string hold_rules(const Hold& hold, TableKind kind = TableKind::lasting);

/// Ends the hold of that port, and also works if there is none.
std::string release_rules(unsigned port, TableKind kind = TableKind::lasting);

/// Prints what senders_in() reads.
std::string list_senders_command(unsigned port);

std::string forget_senders_command(unsigned port);

ClientPorts senders_in(std::string_view listing);

struct LeasedServer {
    unsigned port = 0;
    unsigned user = 0;                     ///< covers the server's other ports, unless it is root
    std::vector<IpAddress> addresses = {}; ///< the floating ones
};

/// A host that may have been fenced must stop its resources before it meets the others again, or
/// Pacemaker would find two writers, and might demote the new one. So Corosync's packets are
/// dropped from then on, which takes the host's quorum.
struct Isolation {
    /// Of Corosync, as in a frozen host. With zero, no silence isolates the host.
    std::chrono::milliseconds after_silence{};
    bool begins_now = false;
    bool restarts_timer = false; ///< the silence counts from now
};

/// When the time `left` has passed, the server neither answers nor replicates, and the addresses
/// are silent. Each call makes the tables anew, so it also mends what a firewall has flushed.
std::string lease_rules(
    const LeasedServer& server,
    std::chrono::milliseconds left,
    const Isolation& isolation,
    TableKind kind = TableKind::lasting);

std::string end_of_lease_rules(unsigned port, TableKind kind = TableKind::lasting);

/// Fails if there are no rules of a lease.
std::string list_lease_command(unsigned port);

/// Refuses connections as if no server listened. The kernel removes the table when its maker ends.
std::string closed_port_rules(unsigned port);

/// Drops Corosync's packets for `lifetime`. Removes the table if that is zero.
std::string stay_away_rules(unsigned port, std::chrono::milliseconds lifetime);

/// Nothing passes between the server and those of the `fenced` hosts. Removes the table if there
/// are none. Their new connections fail with ENETUNREACH, which tells them that they are kept out.
std::string fence_rules(unsigned port, const std::vector<IpAddress>& fenced);

} // namespace mmm::net

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whose packets a gate (client_gate.h) keeps waiting, and the commands of nftables for that. Pure.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/net/tcp_connection.h"

#include <chrono>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::net {

struct GateScope {
    std::uint16_t port = 0; ///< 0 stands for all ports
    /// Floating addresses that go to another host next, and those that stay.
    std::vector<IpAddress> leaving = {};
    std::vector<IpAddress> staying = {};
    /// The cluster's hosts. If they are known, the gate also covers this host's own addresses,
    /// where load balancers connect, for everybody but them and local programs.
    std::vector<IpAddress> hosts = {};

    [[nodiscard]] bool covers(const TcpConnection& connection) const;
};

/// Connections by the client's port. The server shows that port, but may show a name for the
/// address.
using ClientPorts = std::set<std::uint16_t>;

/// Answers and TCP's acknowledgements always pass.
struct Passage {
    bool new_connections = false;
    bool statements = true;
    /// For the statements of these connections the opposite holds.
    ClientPorts exceptions = {};
};

/// "{ 40001, 40002 }"
std::string port_set(const ClientPorts& ports);

/// One rule for each address, each beginning with `start`. `field` is saddr or daddr.
std::string address_rules(
    const std::string& start,
    std::string_view field,
    const std::vector<IpAddress>& addresses,
    std::string_view action);

/// Makes the table, which lets all pass at first. The kernel removes it when its maker ends.
std::string gate_table(const std::string& name, const GateScope& scope);

/// Replaces the scope. Nothing that is sent to the `open` addresses waits.
std::string
scope_rules(const std::string& table, const GateScope& scope, const std::vector<IpAddress>& open);

std::string passage_rules(const std::string& table, const GateScope& scope, const Passage& passage);

/// True if the connection may be that of a single request, which can end within `patience`. An
/// older one is a pool's, and would never end. `age` is that at the beginning of the drain.
bool is_running_request(
    const TcpConnection& connection,
    std::chrono::milliseconds age,
    std::chrono::milliseconds patience);

} // namespace mmm::net

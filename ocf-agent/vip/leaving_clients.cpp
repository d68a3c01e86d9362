// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/vip/leaving_clients.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/net/lost_connections.h"
#include "lib/net/netlink.h"
#include "lib/net/tcp_connections.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <thread>

namespace mmm::vip {

namespace {

using Connections = std::vector<net::TcpConnection>;
using Cookies = std::set<decltype(net::TcpConnection::cookie)>;

constexpr std::chrono::milliseconds drain_interval{10};

/// The next host has the addresses by then, as a rule, and answers the clients.
constexpr std::chrono::milliseconds pause_after_removal{500};

Result<> end_each(net::TcpConnections& kernel, const Connections& connections)
{
    for (const auto& connection : connections) {
        RETURN_IF_ERROR(kernel.end(connection));
    }
    return {};
}

std::optional<net::ClientGate>
drain_behind_gate(const std::vector<net::IpAddress>& addresses, std::chrono::milliseconds patience)
{
    constexpr std::chrono::seconds time_to_remove{5};
    if (patience.count() == 0) {
        return std::nullopt;
    }
    auto gate = net::ClientGate::install(
        {.leaving = addresses}, {}, Deadline::after(patience + time_to_remove));
    if (const auto drained = gate ? gate->drain(patience) : gate.error(); !drained) {
        log::notice(drained.error().message);
        return std::nullopt;
    }
    return *std::move(gate);
}

/// Gives the connections as they are in the end. Queries that begin meanwhile are not waited for:
/// a busy server always has some.
Result<Connections>
drain(net::TcpConnections& kernel, const std::vector<net::IpAddress>& addresses, Deadline drained)
{
    std::optional<Cookies> awaited;
    for (;; std::this_thread::sleep_for(drain_interval)) {
        auto present = kernel.at(addresses);
        Cookies busy;
        for (const auto& one : present.value_or({})) {
            if (one.is_busy && (!awaited || awaited->contains(one.cookie))) {
                busy.insert(one.cookie);
            }
        }
        if (busy.empty() || drained.passed()) {
            return present;
        }
        awaited = std::move(busy);
    }
}

/// Those of the addresses that this host has on no interface: they may have come back, and a server
/// behind a load balancer keeps its address on the loopback interface.
std::vector<net::IpAddress> absent(std::vector<net::IpAddress> addresses)
{
    auto netlink = net::Netlink::open();
    const auto present = netlink ? netlink->addresses() : netlink.error();
    std::erase_if(addresses, [&](const net::IpAddress& address) {
        return !present ||
               std::ranges::contains(*present, address, &net::InterfaceAddress::address);
    });
    return addresses;
}

Result<> end_those_left(const std::vector<net::IpAddress>& addresses)
{
    auto kernel = net::TcpConnections::open();
    RETURN_IF_ERROR(kernel);
    const auto left = kernel->at(absent(addresses));
    RETURN_IF_ERROR(left);
    RETURN_IF_ERROR(end_each(*kernel, *left));
    return net::reset_lost_connections(net::clients_among(*left, {}), net::Holder::another_host);
}

} // namespace

std::optional<net::ClientGate>
end_sessions_at(const std::vector<net::IpAddress>& addresses, std::chrono::milliseconds patience)
{
    const auto until = Deadline::after(patience);
    auto gate = drain_behind_gate(addresses, patience);
    const auto drained = gate ? Deadline::after({}) : until;
    auto kernel = net::TcpConnections::open();
    const auto present = kernel ? drain(*kernel, addresses, drained) : kernel.error();
    const auto ended = present ? end_each(*kernel, *present) : present.error();
    log::failure(ended);
    if (ended && !present->empty()) {
        log::info(cat("ended ", present->size(), " connections"));
    }
    return gate;
}

void end_sessions_left_at(const std::vector<net::IpAddress>& addresses)
{
    auto kernel = net::TcpConnections::open();
    if (!kernel || kernel->at(addresses).value_or({}).empty()) {
        return;
    }
    log::failure(run_in_background("vip-sessions", {}, [addresses] {
        std::this_thread::sleep_for(pause_after_removal);
        log::failure(end_those_left(addresses));
    }));
}

} // namespace mmm::vip

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/client_hold.h"

#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/net/address_removal.h"
#include "lib/net/held_addresses.h"
#include "lib/net/hold_rules.h"
#include "lib/net/lost_connections.h"
#include "lib/net/network_namespace.h"
#include "lib/net/packet_filter.h"
#include "lib/net/tcp_connections.h"
#include "lib/node/server_connections.h"

#include <pwd.h>

#include <algorithm>
#include <utility>

namespace mmm::mysql {

namespace {

Result<> change_hold(const std::string& commands, Deadline deadline)
{
    RETURN_IF_ERROR(net::run_filter_in_child(commands, deadline));
    return {};
}

Result<> remove_floating_addresses(Deadline deadline)
{
    const auto lock = net::lock_network_namespace(deadline);
    auto netlink = lock ? net::Netlink::open() : lock.error();
    const auto present = netlink ? netlink->addresses() : netlink.error();
    RETURN_IF_ERROR(present);
    for (const auto& held : net::held_addresses()) {
        net::forget_held(held.address);
        const auto copy =
            std::ranges::find(*present, held.address, &net::InterfaceAddress::address);
        if (copy != present->end()) {
            const auto link = netlink->link_by_index(copy->link_index).value_or(std::nullopt);
            RETURN_IF_ERROR(net::remove_keeping_others(*netlink, *copy, link ? link->name : ""));
        }
    }
    return {};
}

net::LeasedServer leased_server(const Settings& settings)
{
    // Once, because a directory service may be out of reach when it matters.
    static const auto user_id = [&] {
        const auto* account = ::getpwnam(settings.user.c_str());
        return account == nullptr ? 0 : account->pw_uid;
    }();
    net::LeasedServer server{settings.port, user_id};
    for (const auto& held : net::held_addresses()) {
        server.addresses.push_back(held.address);
    }
    return server;
}

/// A suspended lease resumes only if the host can meet the others again, so maintenance has no
/// timer.
net::Isolation isolation_of(const model::HostLease& lease)
{
    // The last renewal that the others have heard may be an interval older than the silence.
    const auto silence = std::chrono::milliseconds(lease.length_ms) - model::renewal_interval;
    return {lease.maintenance.is_on ? std::chrono::milliseconds() : silence, !lease.ended.empty()};
}

} // namespace

Result<> prepare_hold(unsigned port, Deadline deadline)
{
    RETURN_IF_ERROR(check_client_hold(port, deadline));
    return net::run_filter_commands("\n");
}

Result<> hold_clients(net::Hold hold)
{
    hold.lifetime = hold_lifetime;
    RETURN_IF_ERROR(net::run_filter_commands(net::hold_rules(hold)));
    // An old kernel refuses the copy. The hold is in force all the same.
    static_cast<void>(net::run_filter_commands(net::hold_rules(hold, net::TableKind::owned)));
    return {};
}

void reset_held_senders(unsigned port, Deadline deadline)
{
    const auto senders = net::senders_in(
        net::run_filter_in_child(net::list_senders_command(port), deadline).value_or(""));
    auto kernel = net::TcpConnections::open();
    const auto present =
        kernel ? kernel->to_port(static_cast<std::uint16_t>(port)) : kernel.error();
    for (const auto& connection : present.value_or({})) {
        if (senders.contains(connection.remote.port)) {
            log::failure(kernel->end(connection));
        }
    }
    log::failure(change_hold(net::forget_senders_command(port), deadline));
}

void wake_held_clients(unsigned port)
{
    auto kernel = net::TcpConnections::open();
    const auto present =
        kernel ? kernel->to_port(static_cast<std::uint16_t>(port), true) : kernel.error();
    // A live connection answers this with an acknowledgement, which ends the kernel's pause.
    log::failure(
        present ? net::reset_lost_connections(
                      net::clients_among(*present, {}), net::Holder::another_host)
                : present.error());
}

Result<> release_clients(unsigned port)
{
    static_cast<void>(net::run_filter_commands(net::release_rules(port, net::TableKind::owned)));
    return net::run_filter_commands(net::release_rules(port));
}

Result<> check_client_hold(unsigned port, Deadline deadline)
{
    const auto rules = net::hold_rules({.port = port, .lifetime = hold_lifetime});
    RETURN_IF_ERROR(net::run_filter_in_child(rules, deadline, net::FilterRun::trial));
    return {};
}

Result<> enforce_lease(const Settings& settings, const model::HostLease& lease)
{
    const auto server = leased_server(settings);
    auto isolation = isolation_of(lease);
    // An element that outlives its own timeout would make a saved ruleset fail to load.
    static auto last_silence = isolation.after_silence;
    isolation.restarts_timer =
        std::exchange(last_silence, isolation.after_silence) != isolation.after_silence;
    // The time-out counts from the moment at which the kernel takes it, which a stall makes later.
    constexpr std::int64_t longest_call_ms = 100;
    for (int tries = 2;; --tries) {
        const auto began_ms = uptime_ms();
        RETURN_IF_ERROR(
            net::run_filter_commands(net::lease_rules(server, lease.left(began_ms), isolation)));
        if (tries == 1 || uptime_ms() - began_ms < longest_call_ms) {
            return {};
        }
    }
}

Result<>
protect_lease(const Settings& settings, const std::optional<model::HostLease>& lease, bool is_first)
{
    constexpr auto owned = net::TableKind::owned;
    if (!lease) {
        return net::run_filter_commands(net::end_of_lease_rules(settings.port, owned));
    }
    auto isolation = isolation_of(*lease);
    isolation.restarts_timer = is_first; // a frozen Corosync sends no packet that would start it
    return net::run_filter_commands(
        net::lease_rules(leased_server(settings), lease->left(uptime_ms()), isolation, owned));
}

bool has_lease_rules(unsigned port)
{
    return net::run_filter_commands(net::list_lease_command(port)).has_value();
}

Result<> remove_stale_lease_rules(unsigned port)
{
    return net::run_filter_commands(net::end_of_lease_rules(port));
}

Result<> close_port(unsigned port)
{
    return net::run_filter_commands(net::closed_port_rules(port));
}

Result<> keep_fenced_hosts_out(unsigned port, const model::FencedHosts& hosts)
{
    std::vector<net::IpAddress> addresses;
    for (const auto& [name, host] : hosts) {
        if (const auto address = net::parse_ip_address(host.address)) {
            addresses.push_back(*address);
        }
    }
    return net::run_filter_commands(net::fence_rules(port, addresses));
}

Result<> remove_lease_rules(unsigned port, bool has_run_out, Deadline deadline)
{
    if (has_run_out) {
        end_all_connections(port);
        RETURN_IF_ERROR(remove_floating_addresses(deadline));
    }
    return change_hold(net::end_of_lease_rules(port) + net::fence_rules(port, {}), deadline);
}

} // namespace mmm::mysql

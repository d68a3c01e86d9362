// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/client_hold.h"

#include "lib/base/log.h"
#include "lib/net/hold_rules.h"
#include "lib/net/lost_connections.h"
#include "lib/net/packet_filter.h"
#include "lib/net/tcp_connections.h"

namespace mmm::mysql {

namespace {

Result<> change_hold(const std::string& commands, Deadline deadline)
{
    RETURN_IF_ERROR(net::run_filter_in_child(commands, deadline));
    return {};
}

} // namespace

Result<> hold_clients(net::Hold hold, Deadline deadline)
{
    hold.lifetime = hold_lifetime;
    return change_hold(net::hold_rules(hold), deadline);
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

Result<> release_clients(unsigned port, Deadline deadline)
{
    return change_hold(net::release_rules(port), deadline);
}

Result<> check_client_hold(unsigned port, Deadline deadline)
{
    const auto rules = net::hold_rules({.port = port, .lifetime = hold_lifetime});
    RETURN_IF_ERROR(net::run_filter_in_child(rules, deadline, net::FilterRun::trial));
    return {};
}

} // namespace mmm::mysql

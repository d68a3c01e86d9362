// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/address_watch.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/net/held_addresses.h"

#include <linux/rtnetlink.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace mmm::mond {

namespace {

/// Addresses and links change several at a time.
constexpr std::chrono::milliseconds network_settles{50};
constexpr std::chrono::seconds address_report_budget{5};

} // namespace

void watch_addresses(const std::string& node)
{
    // It must not hold the daemon's lock and connections.
    ::close_range(STDERR_FILENO + 1, ~0U, 0);
    log::open_again();
    auto netlink = net::Netlink::open();
    const Fd events(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE));
    const sockaddr_nl groups{
        AF_NETLINK, 0, 0, RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR};
    if (!netlink || !events.valid() ||
        ::bind(events.get(), reinterpret_cast<const sockaddr*>(&groups), sizeof(groups)) != 0) {
        log::info(system_error("watch the host's addresses").message);
        return;
    }
    for (pollfd news{events.get(), POLLIN, 0}; ::poll(&news, 1, -1) > 0;) {
        pause_for(network_settles);
        while (::recv(events.get(), nullptr, 0, 0) >= 0) {
        }
        for (const auto& instance : net::take_instances_to_restart(*netlink).value_or({})) {
            log::warning(
                cat("the address of ",
                    instance,
                    " was removed outside the cluster: asking Pacemaker to start it again"));
            log::failure(
                cluster::PacemakerTools().report_failure(
                    instance, node, Deadline::after(address_report_budget)));
        }
    }
}

} // namespace mmm::mond

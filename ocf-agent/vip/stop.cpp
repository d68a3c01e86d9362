// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/fd.h"
#include "lib/base/log.h"
#include "lib/net/address_removal.h"
#include "lib/net/held_addresses.h"
#include "lib/net/network_namespace.h"
#include "lib/net/parting.h"
#include "ocf-agent/vip/actions.h"
#include "ocf-agent/vip/host_network.h"
#include "ocf-agent/vip/leaving_clients.h"
#include "ocf-agent/vip/placement.h"
#include "ocf-agent/vip/waiting.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>

namespace mmm::vip {

namespace {

constexpr std::chrono::milliseconds patience_for_lock{2000};

std::vector<net::InterfaceAddress> all_copies(const Settings& settings, const NetworkView& view)
{
    std::vector<net::InterfaceAddress> all;
    for (const auto& wanted : settings.addresses) {
        const auto copies = copies_of(wanted.address, settings, view);
        all.append_range(copies);
    }
    return all;
}

/// Those that this host has now, and will have on no interface after the stop.
std::vector<net::IpAddress> leaving_addresses(const Settings& settings, const NetworkView& view)
{
    std::vector<net::IpAddress> leaving;
    for (const auto& wanted : settings.addresses) {
        const auto all =
            std::ranges::count(view.addresses, wanted.address, &net::InterfaceAddress::address);
        if (all > 0 && all == std::ssize(copies_of(wanted.address, settings, view))) {
            leaving.push_back(wanted.address);
        }
    }
    return leaving;
}

/// Holding the lock keeps the network's other addresses safe, but an instance that hangs with it
/// must not keep this host from letting its address go.
Fd lock_if_possible(Deadline deadline)
{
    auto lock = net::lock_network_namespace(deadline.within(patience_for_lock));
    if (!lock) {
        log::warning(cat(lock.error().message, "; removing without waiting any longer"));
        return {};
    }
    return std::move(*lock);
}

/// After a stop no interface may answer for the address, wherever it is and with whatever prefix:
/// the next host will take it.
Result<> remove_all(net::Netlink& netlink, const Settings& settings, Deadline deadline)
{
    const Fd lock = lock_if_possible(deadline);
    for (const auto& wanted : settings.addresses) {
        net::forget_held(wanted.address);
    }
    const auto view = read_addresses_view(netlink, settings);
    RETURN_IF_ERROR(view);
    if (!settings.nic.empty() && !view->nic) {
        log::info(cat("interface \"", settings.nic, "\" does not exist on this host"));
    }
    const auto copies = all_copies(settings, *view);
    net::Parting parting;
    for (const auto& copy : copies) {
        const auto* link = view->find_link(copy.link_index);
        if (link != nullptr && !net::why_down(*link)) {
            parting.prepare({copy.address, *link});
        }
    }
    for (const auto& copy : copies) {
        const auto* link = view->find_link(copy.link_index);
        const auto name = link == nullptr ? std::string() : link->name;
        RETURN_IF_ERROR(net::remove_keeping_others(netlink, copy, name));
        log::notice(cat("removed ", net::to_text(copy), " from ", name));
    }
    parting.begin();
    return {};
}

/// Makes the kernel forget cached paths through the address.
void flush_routes()
{
    for (const char* path : {"/proc/sys/net/ipv4/route/flush", "/proc/sys/net/ipv6/route/flush"}) {
        const Fd fd(::open(path, O_WRONLY | O_CLOEXEC));
        if (!fd.valid() || ::write(fd.get(), "1", 1) != 1) {
            log::debug(cat("could not flush cached routes through ", path));
        }
    }
}

} // namespace

ocf::Outcome stop(const ocf::Call& call)
{
    end_waiting(call.environment.resource); // whatever the parameters have become since
    const auto read = read_settings(call.parameters, call.environment);
    for (const auto& error : read.errors) {
        log::warning(error.message);
    }
    if (read.settings.addresses.empty()) {
        return ocf::Outcome::success(); // what nobody can name was never started
    }
    auto netlink = open_network(read.settings);
    if (!netlink && netlink.error().code == Errc::bad_on_this_host) {
        log::info(netlink.error().message);
        return ocf::Outcome::success(); // the addresses have gone with their namespace
    }
    if (!netlink) {
        return ocf::Outcome::failure(netlink.error());
    }
    const auto view = read_addresses_view(*netlink, read.settings);
    const auto leaving =
        view ? leaving_addresses(read.settings, *view) : std::vector<net::IpAddress>();
    // The demotion has drained the writer's address.
    const auto gate =
        leaving.empty() || !read.settings.writer_of.empty()
            ? std::nullopt
            : end_sessions_at(
                  leaving, std::min(read.settings.drain_time, call.deadline.remaining() / 2));
    const auto removed = remove_all(*netlink, read.settings, call.deadline);
    if (!removed) {
        return ocf::Outcome::failure(removed.error());
    }
    if (!leaving.empty()) {
        end_sessions_left_at(leaving);
    }
    if (read.settings.flush_routes) {
        flush_routes();
    }
    return ocf::Outcome::success();
}

} // namespace mmm::vip

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/net/address_removal.h"
#include "lib/net/announcer.h"
#include "lib/net/duplicate_detection.h"
#include "lib/net/held_addresses.h"
#include "lib/net/lost_connections.h"
#include "lib/net/network_namespace.h"
#include "ocf-agent/runtime/open_server.h"
#include "ocf-agent/vip/actions.h"
#include "ocf-agent/vip/host_network.h"
#include "ocf-agent/vip/waiting.h"

#include <algorithm>
#include <thread>

namespace mmm::vip {

namespace {

using std::chrono::milliseconds;

/// Copper needs some seconds to agree on a speed after an interface was switched on.
constexpr milliseconds time_for_carrier{5000};

/// Switches an interface on if need be. An interface that was on and has no carrier fails at once.
Result<> bring_up(net::Netlink& netlink, const net::Link& link, Deadline deadline)
{
    auto now = link;
    if (!link.administratively_up) {
        log::notice(cat("switching interface ", link.name, " on"));
        RETURN_IF_ERROR(netlink.set_up(link));
        const auto until = deadline.within(time_for_carrier);
        while (net::why_down(now) && !until.passed()) {
            std::this_thread::sleep_for(milliseconds{2});
            const auto again = netlink.link_by_index(link.index);
            if (!again || !*again) {
                break;
            }
            now = **again;
        }
    }
    if (const auto why = net::why_down(now)) {
        return Error{Errc::unreachable, *why};
    }
    return {};
}

Error duplicate_error(const net::Duplicate& duplicate)
{
    const auto address = net::to_text(duplicate.address);
    return Error{
        Errc::conflict,
        cat("address ",
            address,
            " is in use: ",
            net::to_text(duplicate.holder),
            " answers for it on interface \"",
            duplicate.link.name,
            "\"; remove the address from that machine (\"ip neigh\" on other hosts shows who has "
            "that MAC), or set nodad=true if the answer is known to be wrong (proxy ARP)")};
}

Result<> refuse_duplicates(
    net::Netlink& netlink,
    const StartPlan& plan,
    std::chrono::milliseconds time,
    std::vector<net::PacketSocket>& sockets)
{
    std::vector<net::AddressOnLink> wanted;
    for (const auto& one : plan.to_add) {
        if (net::can_be_resolved(one.address.address, one.link)) {
            wanted.push_back({one.address.address, one.link});
        } else {
            log::debug(
                cat("duplicate address detection is not possible for ", net::to_text(one.address)));
        }
    }
    const auto links = netlink.links();
    RETURN_IF_ERROR(links);
    std::vector<net::MacAddress> own;
    for (const auto& link : *links) {
        own.push_back(link.mac);
    }
    const auto duplicate = net::find_duplicate(wanted, own, time, sockets);
    RETURN_IF_ERROR(duplicate);
    if (*duplicate) {
        return duplicate_error(**duplicate);
    }
    return {};
}

Result<> remove_misplaced(
    net::Netlink& netlink, const StartPlan& plan, const NetworkView& view, Deadline deadline)
{
    if (plan.to_remove.empty()) {
        return {};
    }
    const auto lock = net::lock_network_namespace(deadline);
    RETURN_IF_ERROR(lock);
    for (const auto& copy : plan.to_remove) {
        const auto* link = view.find_link(copy.link_index);
        const auto name = link == nullptr ? std::string() : link->name;
        log::warning(
            cat("removing ", net::to_text(copy), " from ", name, ": wrong interface or prefix"));
        RETURN_IF_ERROR(net::remove_keeping_others(netlink, copy, name));
    }
    return {};
}

/// `waiting` is the lock of a process that has waited for the server.
Result<> add_all(
    net::Netlink& netlink,
    const StartPlan& plan,
    const Settings& settings,
    Deadline deadline,
    const ProcessLock* waiting)
{
    const auto lock = net::lock_network_namespace(deadline);
    RETURN_IF_ERROR(lock);
    if (waiting != nullptr && !waiting->still_in_place()) {
        return Error{
            Errc::refused, "the address was stopped before the database server became writable"};
    }
    for (const auto& one : plan.to_add) {
        if (auto added = netlink.add(one.address); !added) {
            return std::move(added).error().during(cat("interface \"", one.link.name, "\""));
        }
        net::note_held(one.address, one.link.name, settings.watched_as, settings.writer_of);
    }
    return {};
}

/// For a process in the background.
constexpr milliseconds time_to_add{10000};
/// Between two questions to a station that has an address and shall leave it.
constexpr milliseconds time_to_leave{50};

/// An address works within a millisecond after it was added, unless the host is busy.
constexpr milliseconds time_to_work{100};

/// Those of the added addresses that are there, as the kernel knows them now.
Result<std::vector<net::InterfaceAddress>> read_back(net::Netlink& netlink, const StartPlan& plan)
{
    const auto present = netlink.addresses();
    RETURN_IF_ERROR(present);
    std::vector<net::InterfaceAddress> added;
    for (const auto& one : plan.to_add) {
        const auto found = std::ranges::find_if(*present, [&](const net::InterfaceAddress& other) {
            return other.address == one.address.address &&
                   other.link_index == one.address.link_index;
        });
        if (found == present->end()) {
            return Error{
                Errc::internal,
                cat("address ",
                    net::to_text(one.address.address),
                    " vanished from interface \"",
                    one.link.name,
                    "\" as soon as it was added; check whether a network manager removes it")};
        }
        added.push_back(*found);
    }
    return added;
}

/// The same, when all of them take packets: clients come as soon as they hear of an address.
Result<std::vector<net::InterfaceAddress>>
wait_until_they_work(net::Netlink& netlink, const StartPlan& plan, Deadline deadline)
{
    const auto until = deadline.within(time_to_work);
    for (;;) {
        auto added = read_back(netlink, plan);
        if (!added || std::ranges::none_of(*added, &net::is_tentative) || until.passed()) {
            return added;
        }
        std::this_thread::sleep_for(std::chrono::microseconds{200});
    }
}

void announce_once(const StartPlan& plan, net::PacketSocket& socket)
{
    for (const auto& one : plan.to_add) {
        if (auto sent = net::announce(socket, one.address.address, one.link); !sent) {
            log::warning(sent.error().message);
        }
    }
}

net::Repetition further_announcements(const Settings& settings)
{
    net::Repetition repetition{.interval = settings.announcement_interval};
    if (settings.announcements > 0) {
        repetition.rounds = settings.announcements - 1;
    }
    return repetition;
}

/// Clients of a host that is gone may wait for its answer. Told three times: a packet can be lost,
/// and a neighbour may not yet know where the address is now.
void tell_clients(const std::vector<net::InterfaceAddress>& added)
{
    std::vector<net::IpAddress> addresses(added.size());
    std::ranges::transform(added, addresses.begin(), &net::InterfaceAddress::address);
    const auto clients = net::kept_clients(addresses);
    if (clients.empty()) {
        return;
    }
    const auto told = run_in_background("vip-clients", {}, [clients] {
        for (const auto pause : {milliseconds{500}, milliseconds{1000}, milliseconds{0}}) {
            if (!net::reset_lost_connections(clients)) {
                return; // the address has gone on
            }
            std::this_thread::sleep_for(pause);
        }
    });
    if (!told) {
        log::warning(told.error().message);
        return;
    }
    log::info(
        cat("resetting the connections that ",
            clients.size(),
            " clients had to another host on this address, so that they reconnect at once"));
}

/// Adds and announces. Returns the addresses as they are now: their announcement has to be
/// repeated.
Result<std::vector<net::InterfaceAddress>>
add(net::Netlink& netlink,
    const StartPlan& plan,
    const Settings& settings,
    net::PacketSocket& socket,
    Deadline deadline,
    const ProcessLock* waiting)
{
    RETURN_IF_ERROR(add_all(netlink, plan, settings, deadline, waiting));
    auto added = wait_until_they_work(netlink, plan, deadline);
    RETURN_IF_ERROR(added);
    announce_once(plan, socket);
    tell_clients(*added);
    for (const auto& one : plan.to_add) {
        log::notice(cat("added ", net::to_text(one.address), " to ", one.link.name));
    }
    return added;
}

/// The action ends when the address works; neighbours that missed the first announcement learn it
/// from the process that this leaves behind.
Result<> add_now(
    const ocf::Call& call,
    net::Netlink& netlink,
    const StartPlan& plan,
    const Settings& settings,
    std::vector<net::PacketSocket>& sockets)
{
    const auto added = add(netlink, plan, settings, sockets.front(), call.deadline, nullptr);
    RETURN_IF_ERROR(added);
    const auto repeated =
        net::announce_in_background(*added, further_announcements(settings), sockets);
    if (!repeated) {
        log::warning(repeated.error().message);
    }
    return {};
}

Result<std::vector<net::PacketSocket>> sending_sockets()
{
    auto sender = net::PacketSocket::for_sending();
    RETURN_IF_ERROR(sender);
    std::vector<net::PacketSocket> sockets;
    sockets.push_back(std::move(*sender));
    return sockets;
}

/// Whoever had the addresses when they were started may leave them any moment: the former writer's
/// host stops all when it is cut off.
Result<> wait_until_free(
    net::Netlink& netlink,
    const StartPlan& plan,
    const Settings& settings,
    std::vector<net::PacketSocket>& sockets,
    Deadline deadline)
{
    for (;;) {
        auto free = refuse_duplicates(netlink, plan, settings.detection_time, sockets);
        if (free || deadline.passed()) {
            return free;
        }
        std::this_thread::sleep_for(time_to_leave);
    }
}

/// In the process that has waited for the server: nothing is open there. What fails here the next
/// monitor finds.
AfterWaiting add_late(
    const StartPlan& plan, const Settings& settings, bool were_free, const ProcessLock& waiting)
{
    auto netlink = open_network(settings);
    auto sockets = sending_sockets();
    if (!netlink || !sockets) {
        log::error(netlink ? sockets.error().message : netlink.error().message);
        return {};
    }
    const auto deadline = Deadline::after(time_to_add);
    const auto free =
        were_free ? Result<>() : wait_until_free(*netlink, plan, settings, *sockets, deadline);
    const auto added = free ? add(*netlink, plan, settings, sockets->front(), deadline, &waiting)
                            : Result<std::vector<net::InterfaceAddress>>(free.error());
    if (!added) {
        log::error(added.error().message);
        return {};
    }
    return [added = *added, repetition = further_announcements(settings)] {
        net::repeat_announcements(added, repetition);
    };
}

/// Clients that came earlier would be told that the server is read-only. A server that nobody has
/// seen here is not waited for: the name may be wrong.
bool has_to_wait(const Settings& settings)
{
    const auto& database = settings.writer_of;
    if (database.empty() || ocf::is_server_open(database)) {
        return false;
    }
    const bool is_known = ocf::is_server_known(database);
    if (!is_known) {
        log::warning(
            cat("writer_of=\"",
                database,
                "\": no ocf:mmm:mysql resource of that name has run on this host; set writer_of to "
                "the database resource's name, without -clone"));
    }
    return is_known;
}

/// Asks, and adds the addresses now or when the server opens.
Result<>
take(const ocf::Call& call, net::Netlink& netlink, const StartPlan& plan, const Settings& settings)
{
    auto sockets = sending_sockets();
    RETURN_IF_ERROR(sockets);
    const bool waits = has_to_wait(settings);
    bool are_free = true;
    if (settings.detects_duplicates) {
        auto free = refuse_duplicates(
            netlink,
            plan,
            std::min<std::chrono::milliseconds>(
                settings.detection_time, call.environment.timeout / 2),
            *sockets);
        are_free = free.has_value();
        if (!free && !(waits && free.error().code == Errc::conflict)) {
            return free;
        }
        if (!free) {
            log::warning(
                cat(free.error().message,
                    "; checking again when the database server becomes writable, and not adding "
                    "the address before"));
        }
    }
    return waits ? wait_in_background(
                       call.environment.resource,
                       settings.writer_of,
                       [=](const ProcessLock& waiting) {
                           return add_late(plan, settings, are_free, waiting);
                       })
                 : add_now(call, netlink, plan, settings, *sockets);
}

Result<NetworkView> prepare(net::Netlink& netlink, const Settings& settings, Deadline deadline)
{
    auto view = read_network_view(netlink, settings);
    if (!view || !view->nic || view->nic->administratively_up) {
        return view;
    }
    RETURN_IF_ERROR(bring_up(netlink, *view->nic, deadline));
    return read_network_view(netlink, settings); // its networks have appeared
}

Result<> carry_out(const ocf::Call& call, const Settings& settings)
{
    auto netlink = open_network(settings);
    RETURN_IF_ERROR(netlink);
    const auto view = prepare(*netlink, settings, call.deadline);
    RETURN_IF_ERROR(view);
    const auto plan = plan_start_here(settings, *view);
    RETURN_IF_ERROR(plan);
    for (const auto& link : plan->links) {
        RETURN_IF_ERROR(bring_up(*netlink, link, call.deadline));
    }
    if (plan->to_add.empty()) {
        return {};
    }
    RETURN_IF_ERROR(remove_misplaced(*netlink, *plan, *view, call.deadline));
    return take(call, *netlink, *plan, settings);
}

} // namespace

ocf::Outcome start(const ocf::Call& call)
{
    const auto settings = settings_or_error(call);
    if (!settings) {
        return ocf::Outcome::failure(settings.error());
    }
    const auto done = carry_out(call, *settings);
    return done ? ocf::Outcome::success() : ocf::Outcome::failure(done.error());
}

} // namespace mmm::vip

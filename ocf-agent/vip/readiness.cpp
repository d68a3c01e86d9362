// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/vip/readiness.h"

#include "lib/net/held_addresses.h"
#include "ocf-agent/vip/actions.h"
#include "ocf-agent/vip/host_network.h"
#include "ocf-agent/vip/placement.h"

#include <algorithm>
#include <thread>

namespace mmm::vip {

namespace {

using Ready = Readiness::State;

/// A server behind a load balancer has the address on an interface that answers no ARP.
std::vector<std::string> find_strays(const Settings& settings, const NetworkView& view)
{
    const auto held = net::held_addresses();
    std::vector<std::string> strays;
    for (const auto& wanted : settings.addresses) {
        const auto answers = [&](const net::InterfaceAddress& copy) {
            const auto* link = view.find_link(copy.link_index);
            return link != nullptr && !link->without_arp;
        };
        if (settings.network_namespace.empty() &&
            !std::ranges::contains(held, wanted.address, &net::HeldAddress::address) &&
            std::ranges::any_of(copies_of(wanted.address, settings, view), answers)) {
            strays.push_back(net::to_text(wanted.address));
        }
    }
    return strays;
}

Readiness judge_readiness(const Settings& settings, const NetworkView& view)
{
    if (view.nic && !view.nic->administratively_up) {
        return {Ready::unknown, net::why_down(*view.nic).value_or("")};
    }
    const auto plan = plan_start_here(settings, view);
    if (!plan) {
        return {Ready::no_place, plan.error().message};
    }
    for (const auto& link : plan->links) {
        if (const auto why = net::why_down(link)) {
            return {Ready::no_link, *why};
        }
    }
    return {};
}

Readiness read_readiness(const Settings& settings)
{
    auto netlink = open_network(settings);
    const auto view = netlink ? read_network_view(*netlink, settings) : netlink.error();
    if (!view) {
        const bool is_sure = view.error().code == Errc::bad_on_this_host;
        return {is_sure ? Ready::no_place : Ready::unknown, view.error().message};
    }
    auto readiness = judge_readiness(settings, *view);
    readiness.strays = find_strays(settings, *view);
    return readiness;
}

} // namespace

Readiness look_at_readiness(const model::NameValues& parameters)
{
    const auto variables = [&](std::string_view name) -> std::optional<std::string> {
        constexpr std::string_view prefix = "OCF_RESKEY_";
        const auto found = name.starts_with(prefix) ? parameters.find(name.substr(prefix.size()))
                                                    : parameters.end();
        return found == parameters.end() ? std::nullopt : std::optional(found->second);
    };
    const auto read = read_settings(ocf::Parameters::read(agent().parameters, variables), {});
    if (!read.errors.empty()) {
        return {Ready::unknown, read.errors.front().message};
    }
    if (read.settings.network_namespace.empty()) {
        return read_readiness(read.settings);
    }
    Readiness readiness; // entering the namespace changes the thread for good
    std::jthread([&] { readiness = read_readiness(read.settings); }).join();
    return readiness;
}

} // namespace mmm::vip

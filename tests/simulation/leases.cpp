// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/leases.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/wait.h"
#include "lib/cluster/membership.h"
#include "lib/node/client_hold.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mond/rejoin_guard.h"
#include "stonith/lease/lease_fence.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

namespace simulation {

namespace {

constexpr Time look_for_messages = 25 * millisecond;

mmm::model::ClusterView view_for_fencing()
{
    mmm::model::ClusterView view{world().pacemaker.status(), {}};
    auto& database = view.configuration.resources.emplace_back();
    database.id = world().rules.resource;
    database.parameters = world().rules.parameters;
    for (const auto& name : {world().attribute("gone"), world().attribute("leased")}) {
        for (const auto& host : world().hosts) {
            view.configuration.permanent_attributes[host->name][name] =
                world().attributes.permanent(host->name, name);
        }
    }
    return view;
}

mmm::Result<> run_fence_agent(const Host& target)
{
    const auto view = view_for_fencing();
    const auto last = mmm::mysql::TermStore(world().configuration.settings)
                          .read_last(mmm::Deadline::after(std::chrono::seconds(5)));
    RETURN_IF_ERROR(last);
    return mmm::fence::fence_by_lease(
        view, view.configuration.resources.front(), *last, target.name);
}

bool is_in_ring(const Host& host)
{
    return host.powered && host.connected && host.runs_cluster && world().pacemaker.is_member(host);
}

mmm::Error corosync_is_gone()
{
    return {mmm::Errc::unreachable, "Corosync does not run"};
}

} // namespace

std::uint32_t node_id(const Host& host)
{
    const auto& hosts = world().hosts;
    const auto place = std::ranges::find(hosts, &host, &std::unique_ptr<Host>::get);
    return static_cast<std::uint32_t>(place - hosts.begin()) + 1;
}

mmm::model::LeasePolicy lease_policy()
{
    const auto record =
        world().attributes.permanent(world().here().name, world().attribute("leased"));
    return {.has_device = true, .is_recorded = !record.empty()};
}

bool try_lease(Host& executor, const Host& target)
{
    const auto is_fenced = std::make_shared<bool>(false);
    auto& scheduler = world().scheduler;
    const auto agent =
        scheduler
            .start(
                "fence_mmm_lease",
                &executor,
                [is_fenced, &target] {
                    const auto done = run_fence_agent(target);
                    *is_fenced = done.has_value();
                    if (!done) {
                        world().story.tell(
                            "cluster", mmm::cat("no fencing by the lease: ", done.error().message));
                    }
                })
            .number;
    while (scheduler.find(agent) != nullptr) {
        scheduler.wait(look_for_messages);
    }
    return *is_fenced;
}

} // namespace simulation

namespace mmm {

using simulation::world;

namespace cluster {

struct ProcessGroup::Member {
    std::shared_ptr<simulation::Listener> listener;
};

ProcessGroup::ProcessGroup(std::unique_ptr<Member> member)
    : member_(std::move(member))
{
}

ProcessGroup::ProcessGroup(ProcessGroup&&) noexcept = default;
ProcessGroup::~ProcessGroup() = default;

/// Only the lease's group has anybody who listens.
Result<ProcessGroup> ProcessGroup::join(const std::string& name, Hears hears)
{
    auto member = std::make_unique<Member>();
    member->listener =
        std::make_shared<simulation::Listener>(simulation::Listener{name, &world().here()});
    if (hears == Hears::other_processes) {
        std::erase_if(world().listeners, [](const auto& each) { return each.expired(); });
        world().listeners.push_back(member->listener);
    }
    return ProcessGroup(std::move(member));
}

std::uint32_t ProcessGroup::own_node() const
{
    return simulation::node_id(*member_->listener->host);
}

void ProcessGroup::wait(Deadline deadline) const
{
    while (member_->listener->received.empty() && !deadline.passed()) {
        world().scheduler.wait(simulation::look_for_messages);
    }
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): as the real one is declared
Result<bool> ProcessGroup::send(std::string text)
{
    const auto& sender = *member_->listener;
    if (!sender.host->runs_cluster) {
        return simulation::corosync_is_gone();
    }
    if (!world().pacemaker.hears_all_members()) {
        return false;
    }
    for (const auto& each : world().listeners) {
        const auto other = each.lock();
        if (other && other.get() != &sender && other->group == sender.group &&
            simulation::is_in_ring(*sender.host) && simulation::is_in_ring(*other->host)) {
            // By the receiver's clock, which has begun with its boot.
            const auto at_ms = uptime_ms() + (sender.host->booted_at - other->host->booted_at) /
                                                 simulation::millisecond;
            other->received.push_back({simulation::node_id(*sender.host), text, at_ms});
        }
    }
    return true;
}

Result<std::vector<ProcessGroup::Message>> ProcessGroup::receive()
{
    if (!world().here().runs_cluster) {
        return simulation::corosync_is_gone();
    }
    return std::exchange(member_->listener->received, {});
}

Result<bool> ProcessGroup::passes_messages(Deadline deadline, const std::string& text)
{
    return ask_until(
        deadline,
        std::chrono::milliseconds(50),
        [&] { return send(text); },
        [](const Result<bool>& sent) { return !sent || *sent; });
}

struct Membership::Tracker {
    model::MembershipChange last;
};

Membership::Membership(std::unique_ptr<Tracker> tracker)
    : tracker_(std::move(tracker))
{
}

Membership::Membership(Membership&&) noexcept = default;
Membership::~Membership() = default;

Result<Membership> Membership::follow()
{
    if (!world().here().runs_cluster) {
        return simulation::corosync_is_gone();
    }
    return Membership(std::make_unique<Tracker>());
}

Result<std::vector<model::MembershipChange>> Membership::changes()
{
    const auto& pacemaker = world().pacemaker;
    const auto& here = world().here();
    model::MembershipChange now{.members = {}, .quorate = pacemaker.has_quorum(here)};
    for (const auto& host : world().hosts) {
        if (host.get() == &here || (pacemaker.is_member(here) && pacemaker.is_member(*host))) {
            now.members.push_back(simulation::node_id(*host));
            now.ring += 1U << now.members.back();
        }
    }
    const auto last = std::exchange(tracker_->last, now);
    if (last.ring == now.ring && last.quorate == now.quorate) {
        return std::vector<model::MembershipChange>();
    }
    if (last.quorate.has_value()) {
        std::ranges::set_difference(now.members, last.members, std::back_inserter(now.joined));
        std::ranges::set_difference(last.members, now.members, std::back_inserter(now.left));
    }
    return std::vector{now};
}

} // namespace cluster

namespace mysql {

Result<> enforce_lease(const Settings& /*settings*/, const model::HostLease& lease)
{
    auto& host = world().here();
    const bool had_run_out = world().has_lease_run_out(host);
    host.answers_until =
        world().scheduler.now() + lease.left(uptime_ms()).count() * simulation::millisecond;
    if (had_run_out && !world().has_lease_run_out(host)) {
        world().network_changed();
    }
    return {};
}

/// No simulated firewall is reloaded.
Result<> protect_lease(
    const Settings& /*settings*/,
    const std::optional<model::HostLease>& /*lease*/,
    bool /*is_first*/)
{
    return {};
}

Result<> close_port(unsigned /*port*/)
{
    world().here().port_closer = world().scheduler.current()->number;
    return {};
}

Result<> keep_fenced_hosts_out(unsigned /*port*/, const model::FencedHosts& hosts)
{
    auto& addresses = world().here().keeps_out;
    addresses.clear();
    for (const auto& [name, host] : hosts) {
        addresses.push_back(host.address);
    }
    return {};
}

Result<> remove_lease_rules(unsigned /*port*/, bool /*has_run_out*/, Deadline /*deadline*/)
{
    world().here().answers_until.reset();
    world().here().keeps_out.clear();
    return {};
}

} // namespace mysql

namespace mond {

/// A simulated node returns only by a boot.
void guard_rejoin(
    const mysql::Settings& /*settings*/,
    const std::vector<std::uint32_t>& /*peers*/,
    std::chrono::milliseconds /*at_least*/,
    bool /*is_after_loss*/)
{
}

} // namespace mond

} // namespace mmm

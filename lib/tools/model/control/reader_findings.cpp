// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/tools/model/control/prospects.h"
#include "lib/tools/model/control/situation.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view readers = "readers";

/// What brings the host back to ONLINE.
std::string next_step(const Situation& at, const Host& host)
{
    auto way = way_to_replicate(host);
    if (!way.empty()) {
        return way;
    }
    if (host.order.kind == AdminOrder::Kind::offline) {
        return cat("mmm_control set_online ", host.name);
    }
    return host.promoted ? judge_prospect(at.view, at.roles, host, at.local_time).next
                         : cat("mmm_control why ", host.name);
}

bool has_too_few_addresses(const Situation& at, const ClusterRole& role)
{
    const auto hosts = std::ranges::count_if(
        at.roles.hosts, [](const Host& host) { return host.state == HostState::online; });
    return std::ssize(role.addresses) < hosts;
}

/// For a host that could have one.
std::string why_there_is_none(const Situation& at, const ClusterRole& role)
{
    if (has_too_few_addresses(at, role)) {
        return "there are fewer addresses than hosts";
    }
    return at.roles.mode == MonitorMode::passive || !at.view.status.quorate
               ? "the cluster moves no address while it is PASSIVE or has no quorum"
               : "the addresses are being moved";
}

/// Leaves out the reason and the next step if the host's own line has them.
void explain_host_not_online(Situation& at, const Host& host, std::string_view without)
{
    auto reason = host.reason;
    auto next = next_step(at, host);
    bool is_told = false;
    for (const auto& said : at.findings) {
        if (said.subject != host.name || !said.is_problem) {
            continue;
        }
        is_told = true;
        if (said.cause.find(reason) != std::string::npos) {
            reason.clear();
        }
        if (next == said.next || next == cat("mmm_control why ", host.name)) {
            next.clear();
        }
    }
    const bool needs_nothing = is_told && next.empty();
    at.inform(
        needs_nothing,
        readers,
        cat(without,
            "its state is ",
            to_text(host.state),
            reason.empty() ? "" : cat(" (", reason, ")")),
        std::move(next));
}

void explain_reader(Situation& at, const ClusterRole& role, const Host& host)
{
    const auto without = cat(host.name, " has no address of the role ", role.name, ": ");
    if (!host.reachable) {
        // An earlier finding has reported the missing host as a problem.
        at.inform(true, readers, cat(without, "it is not in the cluster"));
        return;
    }
    if (host.state != HostState::online) {
        explain_host_not_online(at, host, without);
        return;
    }
    for (const auto& ban : at.view.status.bans) {
        if (ban.resource == role.resource && ban.node == host.name && ban.absolute &&
            !comes_of_a_report(ban, at.view.configuration)) {
            at.add(
                readers,
                cat(without,
                    "the constraint ",
                    ban.constraint,
                    " keeps the addresses off this host"),
                cat("pcs resource clear ", ban.resource, " ", host.name));
            return;
        }
    }
    const auto failed = at.why_failed(role.name, host.name);
    if (!failed.empty()) {
        at.add(
            readers,
            cat(without, failed.substr(2)),
            cat("fix the cause, then pcs resource cleanup ", role.name));
    } else {
        at.inform(
            has_too_few_addresses(at, role), readers, cat(without, why_there_is_none(at, role)));
    }
}

/// Better than no home at all, but clients should know.
void explain_last_resort(Situation& at, const ClusterRole& role, const Host& host)
{
    at.add(
        readers,
        cat(host.name,
            " has addresses of the role ",
            role.name,
            " although its state is ",
            to_text(host.state),
            std::ranges::find(at.roles.hosts, HostState::online, &Host::state) ==
                    at.roles.hosts.end()
                ? ", because no host is ONLINE"
                : "; the addresses are being moved"),
        next_step(at, host));
}

bool is_unwell_replica(const Host& host)
{
    return host.state == HostState::replication_delay || host.state == HostState::replication_fail;
}

} // namespace

void explain_readers(Situation& at)
{
    bool all_served = true;
    for (const auto& role : at.roles.roles) {
        if (role.exclusive) {
            continue;
        }
        for (const auto& address : role.addresses) {
            if (address.hosts.empty()) {
                all_served = false;
                at.add(
                    readers,
                    cat(role.name,
                        "(",
                        address.address,
                        ") is on no host",
                        at.why_failed(role.name, {})),
                    "see each host's line and the \"cluster:\" lines in mmm_control why");
            }
        }
        for (const auto& host : at.roles.hosts) {
            if (!at.is_wanted(host.name)) {
                continue;
            }
            if (!role.is_on(host.name)) {
                all_served = false;
                explain_reader(at, role, host);
            } else if (is_unwell_replica(host)) {
                all_served = false;
                explain_last_resort(at, role, host);
            }
        }
    }
    const bool has_readers = !std::ranges::all_of(at.roles.roles, &ClusterRole::exclusive);
    if (all_served && at.host.empty() && has_readers) {
        at.inform(true, readers, "every host has a reader address");
    }
}

} // namespace mmm::model

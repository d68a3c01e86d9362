// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/stale_failures.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/mysql/memory/lease_notes.h"

#include <algorithm>

namespace mmm::mond {

constexpr std::chrono::seconds budget{3};

void StaleFailures::revive_monitor(const ocf::Call& call)
{
    constexpr std::int64_t longest_pause_ms = 15000;
    const auto& resource = call.environment.resource;
    const auto& node = call.environment.node;
    if (uptime_ms() - mysql::last_action_ms(resource) < longest_pause_ms) {
        looks_without_monitor_ = 0;
        return;
    }
    const cluster::PacemakerTools tools;
    const auto view = cluster::read_cluster_view(tools, call.deadline.within(budget));
    const auto roles = view ? model::view_roles(*view, resource) : view.error();
    // No monitor runs during a long promotion either.
    const bool is_due =
        roles && model::may_lack_monitor(view->status, *roles, node) &&
        tools.is_idle(view->status.dc, call.deadline.within(budget)).value_or(false);
    looks_without_monitor_ = is_due ? looks_without_monitor_ + 1 : 0;
    if (looks_without_monitor_ == 2) {
        log::info("no monitor has run for a while: clearing its degraded result");
        if (const auto cleared =
                tools.clean_up_resource({.resource = resource, .node = node}, call.deadline);
            !cleared) {
            log::warning(cleared.error().message);
            looks_without_monitor_ = 0;
        }
    }
}

void StaleFailures::run(const ocf::Call& call)
{
    revive_monitor(call);
    const auto& resource = call.environment.resource;
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(budget);
    const auto states =
        tools.read_attribute_of_all(model::attribute_name("state", resource), deadline)
            .value_or({});
    const auto runs = [](const auto& each) {
        return model::is_judged(model::parse_host_state(each.second));
    };
    // The first two hosts do this: to one whose clock is ahead, its own failure has expired.
    const auto own = states.find(call.environment.node);
    if (own == states.end() || !runs(*own) || std::count_if(states.begin(), own, runs) >= 2) {
        return;
    }
    const auto since =
        tools.read_attribute_of_all(model::attribute_name("since", resource), deadline)
            .value_or({});
    if (since == clean_since_ && std::ranges::all_of(states, runs)) {
        return;
    }
    const auto view = cluster::read_cluster_view(tools, deadline);
    const auto roles = view ? model::view_roles(*view, resource) : view.error();
    if (!roles) {
        return;
    }
    const bool has_failure =
        std::ranges::any_of(view->status.failure_counts, [&](const auto& each) {
            return each.resource == resource && each.count > 0;
        });
    clean_since_ = has_failure ? model::NameValues() : since;
    for (const auto& host : expiry_.overdue_hosts(view->status, *roles, uptime_ms())) {
        log::warning(
            cat("clearing the failure on ",
                host,
                ", which has outlasted failure-timeout; check that the hosts' clocks agree"));
        log::failure(tools.clean_up_resource({.resource = resource, .node = host}, call.deadline));
    }
}

} // namespace mmm::mond

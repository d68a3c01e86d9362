// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pacemaker 2.1.5 remembers a failed start after it has expired, and after a parameter change may
// restart that server repeatedly ("due to resource definition change"). `pcs resource refresh
// mysql` ends that.
#include "lib/model/cluster/failure_expiry.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/host/slow_work.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::model {

std::optional<std::int64_t> parse_interval(std::string_view text)
{
    auto lower = to_lower(trim(text));
    if (lower.starts_with("pt")) {
        lower.erase(0, 2);
    }
    const auto digits = std::min(lower.find_first_not_of("0123456789"), lower.size());
    const auto number = parse_number<std::int64_t>(lower.substr(0, digits));
    const auto unit = lower.substr(digits);
    constexpr std::array<std::pair<std::string_view, std::int64_t>, 8> units{
        {{"", 1},
         {"s", 1},
         {"sec", 1},
         {"m", 60},
         {"min", 60},
         {"h", 3600},
         {"hr", 3600},
         {"d", 86400}}};
    for (const auto& [name, seconds] : units) {
        if (number && unit == name) {
            return *number * seconds;
        }
    }
    return number && (unit == "ms" || unit == "msec") ? std::optional(*number / 1000)
                                                      : std::nullopt;
}

bool may_lack_monitor(const ClusterStatus& status, const MmmView& roles, const std::string& host)
{
    const auto* own = roles.find_host(host);
    const auto is_managed = [&](const auto& each) {
        return each.id == roles.database && contains(each.nodes, host) && each.managed;
    };
    const auto is_own = [&](const auto& each) {
        return each.resource == roles.database && each.node == host;
    };
    return status.quorate && !status.maintenance_mode && own != nullptr && own->running &&
           !own->maintenance && std::ranges::any_of(status.instances, is_managed) &&
           std::ranges::none_of(status.failures, is_own) &&
           std::ranges::any_of(status.degraded, is_own);
}

std::vector<std::string> FailureExpiry::overdue_hosts(
    const ClusterStatus& status, const MmmView& roles, std::int64_t uptime_ms)
{
    // With equal clocks Pacemaker ends the failure by itself, and gets this time to do so.
    constexpr std::int64_t pacemakers_turn_seconds = 10;
    auto before = std::exchange(first_seen_ms_, {});
    const auto timeout =
        parse_interval(value_of(roles.definition.meta, "failure-timeout")).value_or(0);
    if (timeout <= 0 || !status.quorate || roles.mode == MonitorMode::passive) {
        return {};
    }
    std::vector<std::string> overdue;
    for (const auto& host : roles.hosts) {
        std::string marks;
        for (const auto& failure : status.failures) {
            if (failure.resource == roles.database && failure.node == host.name) {
                marks += cat(" ", failure.mark, "@", failure.when.value_or(0));
            }
        }
        // A server may run again while its failure still counts. One that is degraded has no count.
        const bool is_counted = std::ranges::any_of(status.failure_counts, [&](const auto& each) {
            return each.resource == roles.database && each.node == host.name && each.count > 0;
        });
        const bool needs_record = std::ranges::any_of(status.instances, [&](const auto& each) {
            return each.id == roles.database && contains(each.nodes, host.name) &&
                   (each.failed || each.blocked || !is_counted);
        });
        if (marks.empty() || needs_record || !host.reachable || host.maintenance) {
            continue;
        }
        const auto since_ms = before.try_emplace(host.name + marks, uptime_ms).first->second;
        const bool pauses = host.progress && host.progress->work == HostProgress::Work::pausing;
        const auto pause = pauses ? longest_start_pause.count() : 0;
        if ((uptime_ms - since_ms) / 1000 - pacemakers_turn_seconds >= timeout + pause) {
            overdue.push_back(host.name);
        } else {
            first_seen_ms_[host.name + marks] = since_ms;
        }
    }
    return overdue;
}

} // namespace mmm::model

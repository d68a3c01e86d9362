// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/monitoring/recent_failover.h"

#include "lib/base/format.h"
#include "lib/base/text.h"

#include <algorithm>
#include <ranges>

namespace mmm::model {

namespace {

constexpr std::int64_t per_minute = 60;
constexpr std::int64_t per_hour = 60 * per_minute;
constexpr std::int64_t per_day = 24 * per_hour;

} // namespace

std::string age_in_words(std::int64_t seconds)
{
    if (seconds < 2 * per_minute) {
        return formatted("{} s ago", std::max<std::int64_t>(seconds, 0));
    }
    if (seconds < 2 * per_hour) {
        return formatted("{} min ago", seconds / per_minute);
    }
    return seconds < 2 * per_day ? formatted("{} h ago", seconds / per_hour)
                                 : formatted("{} days ago", seconds / per_day);
}

std::string recent_failover(const std::vector<MoveEntry>& moves, std::int64_t now)
{
    auto newest_first = moves | std::views::reverse;
    // The history is read after the cluster's state, which may not show the newest failover yet.
    const auto move = std::ranges::find_if(newest_first, [&](const MoveEntry& each) {
        return each.kind == MoveKind::failover && each.time_ms / 1000 <= now;
    });
    if (move == newest_first.end() || now - (move->time_ms / 1000) > per_day) {
        return {};
    }
    std::vector<std::string> facts;
    if (move->outage) {
        facts.emplace_back("host lost");
    }
    if (const auto paused_ms =
            move->outage ? std::optional(move->outage->total_ms()) : move->interruption_ms) {
        facts.push_back(
            formatted("{:.1f} s without writes", static_cast<double>(*paused_ms) / 1000));
    }
    const bool is_complete = move->possible_loss.empty() || !move->settled.empty();
    facts.emplace_back(is_complete ? "nothing lost" : "transactions may be missing");
    return formatted(
        "Failover {}, {}: {}. See mmm_control history {}.",
        age_in_words(now - (move->time_ms / 1000)),
        move->from == move->to ? formatted("back to {}", move->to)
                               : formatted("{} to {}", move->from, move->to),
        join(facts, ", "),
        move->number);
}

} // namespace mmm::model

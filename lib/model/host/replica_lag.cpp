// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/replica_lag.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::size_t most_marks = 1024;
/// One question that gets no answer does not make the lag unknown.
constexpr std::int64_t answer_lasts_ms = 10000;
/// Older bounds are from a daemon that no longer measures.
constexpr std::int64_t bounds_last_ms = 30000;

} // namespace

WritersPosition WritersPosition::of(const ServerFacts& writer)
{
    return {
        writer.executed.of_writers().without(writer.fed_in),
        writer.uses_gtid ? LogPlace() : writer.binlog_place};
}

bool WritersPosition::is_applied_by(const ServerFacts& replica) const
{
    return place.known() ? replica.link && replica.link->executed_place >= place
                         : replica.executed.covers(executed);
}

bool WritersPosition::is_received_by(const ServerFacts& replica) const
{
    return place.known() ? replica.link && replica.link->received_place >= place
                         : replica.held().covers(executed);
}

void WritersTrail::add(WritersPosition position, std::int64_t now_ms)
{
    answered_ms_ = now_ms;
    unapplied_.push_back({std::move(position), now_ms});
    if (unapplied_.size() <= most_marks) {
        return;
    }
    // A replica that is hours behind gets wider bounds.
    const auto gap_without = [&](std::size_t i) {
        return unapplied_[i + 1].at_ms - unapplied_[i - 1].at_ms;
    };
    std::size_t closest = 1;
    for (std::size_t i = 2; i + 1 < unapplied_.size(); ++i) {
        closest = gap_without(i) < gap_without(closest) ? i : closest;
    }
    unapplied_.erase(unapplied_.begin() + static_cast<std::ptrdiff_t>(closest));
}

LagBounds WritersTrail::measure(const ServerFacts& replica, std::int64_t now_ms)
{
    // From the newest: after a reset of the writer's log, the older marks are never reached.
    const auto applied =
        std::ranges::find_if(unapplied_ | std::views::reverse, [&](const Mark& mark) {
            return mark.position.is_applied_by(replica);
        });
    if (applied != unapplied_.rend()) {
        applied_ms_ = applied->at_ms;
        unapplied_.erase(unapplied_.begin(), applied.base());
    }
    return {
        .at_ms = now_ms,
        .answered_ms = answered_ms_,
        .least_ms = unapplied_.empty() ? 0 : now_ms - unapplied_.front().at_ms,
        .most_ms = applied_ms_ ? std::optional(now_ms - *applied_ms_) : std::nullopt};
}

std::optional<std::int64_t> lag_within(
    const LagBounds& bounds,
    const ReplicationLink& link,
    std::optional<std::int64_t> exceeded,
    std::int64_t now_ms)
{
    const auto age_ms = now_ms - bounds.at_ms;
    // A replica with filters may never reach the writer's position.
    if (!link.lag_seconds || !link.filter.empty() || age_ms > bounds_last_ms) {
        return link.lag_seconds;
    }
    const auto least = bounds.least_ms / 1000;
    const auto most =
        bounds.most_ms ? std::optional((*bounds.most_ms + age_ms + 999) / 1000) : std::nullopt;
    const auto lag = std::max(least, std::min(*link.lag_seconds, most.value_or(*link.lag_seconds)));
    // The oldest unapplied transaction is known without the writer, if there is one.
    if (lag == 0 && bounds.at_ms - bounds.answered_ms > answer_lasts_ms) {
        return std::nullopt;
    }
    return exceeded && lag <= *exceeded && (least > 0 || !most) ? most : lag;
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/catch_up_watch.h"

#include "lib/base/clock.h"

#include <algorithm>
#include <utility>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds length_of_a_look{1000};

/// How much of the writer's the candidate has not applied.
std::optional<std::uint64_t>
backlog_of(const model::ServerFacts& candidate, const model::ServerFacts& writer)
{
    if (writer.uses_gtid) {
        return writer.executed.of_writers().count_beyond(candidate.executed);
    }
    const auto& end = writer.binlog_place;
    if (!candidate.link || candidate.link->executed_place.file != end.file) {
        return std::nullopt;
    }
    return end.position - std::min(candidate.link->executed_place.position, end.position);
}

Result<bool> wait_for_goal(
    db::Server& candidate,
    const model::ServerFacts& had,
    const model::ServerFacts& goal,
    Deadline until)
{
    if (!goal.uses_gtid) {
        return candidate.wait_until_place_applied(goal.binlog_place, until);
    }
    // MariaDB would wait for what the candidate has written itself, as the writer before.
    const auto lacking = goal.executed.of_writers().ahead_of(had.executed);
    return lacking.empty() ? Result(true) : candidate.wait_until_applied(lacking, until);
}

} // namespace

Result<model::CatchUp>
CatchUpWatch::look(db::Server& writer, db::Server& candidate, Deadline deadline)
{
    const auto before = candidate.read_facts();
    RETURN_IF_ERROR(before);
    const auto first = writer.read_facts();
    RETURN_IF_ERROR(first);
    const auto now_ms = uptime_ms();
    round_ = round_ ? std::move(round_) : Round{*first, now_ms};
    const auto& goal = round_->goal;
    const auto until = deadline.within(length_of_a_look);
    const auto applied = wait_for_goal(candidate, *before, goal, until);
    const auto ended_at_ms = uptime_ms();
    RETURN_IF_ERROR(applied);
    const auto after = candidate.read_facts();
    RETURN_IF_ERROR(after);
    const auto last = writer.read_facts();
    RETURN_IF_ERROR(last);
    if (!*applied && !(after->link && after->link->running())) {
        return Error{Errc::refused, "it does not replicate"};
    }
    model::CatchUp seen;
    seen.waited = std::chrono::milliseconds(ended_at_ms - round_->begun_at_ms);
    seen.earlier_round = last_round_;
    seen.counts_bytes = !last->uses_gtid;
    seen.backlog = backlog_of(*after, *last);
    seen.earlier_backlog = backlog_of(*before, *first);
    if (const auto was = backlog_of(*before, *last); was && seen.backlog && *was > *seen.backlog) {
        const auto took_ms = std::max<std::int64_t>(ended_at_ms - now_ms, 1);
        seen.applied_per_second = std::max<std::uint64_t>(
            (*was - *seen.backlog) * 1000 / static_cast<std::uint64_t>(took_ms), 1);
    }
    if (*applied) {
        seen.round = last_round_ = seen.waited;
        round_.reset();
    }
    return seen;
}

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/backlog.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

namespace mmm::model {

namespace {

using std::chrono::milliseconds;

/// Less than the rest of a move takes.
constexpr milliseconds unnoticed_round{60};
constexpr milliseconds bearable_round{1000};
constexpr milliseconds longest_round_to_move{3000};

std::string as_duration(milliseconds time)
{
    return time < std::chrono::seconds(2) ? cat(time.count(), " ms")
                                          : cat(time.count() / 1000, " s");
}

/// The backlog will be gone within three more looks.
bool gains_quickly(const CatchUp& seen)
{
    return seen.backlog && seen.earlier_backlog && *seen.backlog * 4 <= *seen.earlier_backlog * 3;
}

} // namespace

std::optional<milliseconds> predicted_wait(const CatchUp& seen)
{
    if (seen.round) {
        return seen.round;
    }
    if (!seen.backlog || seen.applied_per_second == 0) {
        return std::nullopt;
    }
    const auto rest = static_cast<std::int64_t>(*seen.backlog * 1000 / seen.applied_per_second);
    return milliseconds(rest);
}

bool is_near_enough_to_move(const CatchUp& seen)
{
    return seen.round && *seen.round <= longest_round_to_move;
}

Demotion judge_catch_up(const CatchUp& seen, bool is_slowest)
{
    if (seen.round && *seen.round <= unnoticed_round) {
        return Demotion::close;
    }
    if (is_slowest) {
        const bool gains_no_more = seen.round && seen.earlier_round &&
                                   *seen.round <= bearable_round &&
                                   *seen.round >= *seen.earlier_round;
        return gains_no_more ? Demotion::close : Demotion::wait;
    }
    // Slower clients are of no use to an applier that stands at one statement.
    const bool applies = seen.round || seen.applied_per_second > 0;
    return applies && !gains_quickly(seen) ? Demotion::slow_down : Demotion::wait;
}

std::string describe(const std::string& host, const CatchUp& seen)
{
    const auto* unit = seen.counts_bytes ? " bytes of binary log" : " transactions";
    if (is_near_enough_to_move(seen)) {
        return cat(host, " needs ", as_duration(*seen.round), " to catch up");
    }
    auto text = seen.backlog ? cat(host, " lacks ", *seen.backlog, unit) : cat(host, " is behind");
    if (const auto wait = predicted_wait(seen)) {
        text +=
            cat(" and applies ",
                seen.applied_per_second,
                " a second: clients would wait for about ",
                as_duration(*wait));
    } else {
        text += cat(" and has not caught up within ", as_duration(seen.waited));
    }
    if (!seen.work.doing.empty()) {
        text += cat("; its replication SQL thread is busy with: ", seen.work.doing);
    }
    if (!seen.work.tables_without_key.empty()) {
        text +=
            cat("; tables without a primary key slow replication down: ",
                join(seen.work.tables_without_key, ", "));
    }
    return text;
}

} // namespace mmm::model

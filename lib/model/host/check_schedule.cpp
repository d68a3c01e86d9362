// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/check_schedule.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

/// Some words of servers have a running number, and each new text is written to the cluster.
const Doubt* find_alike(const std::vector<Doubt>& doubts, const Doubt& wanted)
{
    const auto found = std::ranges::find(doubts, wanted);
    const auto alike = std::ranges::find_if(doubts, [&](const Doubt& each) {
        return wanted.error != 0 && each.error == wanted.error && each.trouble == wanted.trouble &&
               each.about == wanted.about && each.next == wanted.next;
    });
    const auto best = found != doubts.end() ? found : alike;
    return best == doubts.end() ? nullptr : &*best;
}

} // namespace

bool CheckRule::is_for(bool is_master, bool is_writer) const
{
    const bool needs_master = role == CheckRole::master || role == CheckRole::candidate;
    const bool needs_replica = role == CheckRole::replica || role == CheckRole::candidate;
    return (is_master || !needs_master) && (is_writer ? !needs_replica : role != CheckRole::writer);
}

CheckProgress after_check(
    const CheckRule& rule, CheckProgress last, const Result<Checked>& result, std::int64_t now_ms)
{
    // So that a warning ends soon after its cause.
    constexpr std::chrono::milliseconds longest_with_doubts = std::chrono::minutes(1);
    CheckProgress now{.has_failed = !result, .is_unsettled = !result || result->is_unsettled};
    if (result) {
        for (const auto& doubt : result->doubts) {
            const auto* known = find_alike(last.found, doubt);
            const auto& words = known == nullptr || !rule.looks_twice ? doubt : *known;
            if (std::ranges::contains(now.found, words)) {
                continue;
            }
            now.found.push_back(words);
            if (known != nullptr || !rule.looks_twice) {
                now.doubts.push_back(words);
            } else {
                now.is_unsettled = true;
            }
        }
    } else {
        now.found = std::move(last.found);
        now.doubts = std::move(last.doubts);
        if (last.has_failed &&
            !std::ranges::contains(now.doubts, Trouble::unchecked, &Doubt::trouble)) {
            now.doubts.push_back(unchecked(rule.question, result.error()));
        }
    }
    const auto limit = now.is_unsettled     ? rule.unsettled_interval
                       : now.doubts.empty() ? rule.interval
                                            : longest_with_doubts;
    now.due_ms = now_ms + std::min(rule.interval, limit).count();
    return now;
}

std::int64_t overdue_time(const CheckRule& rule, std::int64_t due_ms, std::int64_t stored)
{
    // Other checks may come first, and the host may be very busy.
    constexpr std::int64_t least_slack_ms = 45000;
    const auto earliest = due_ms + rule.budget.count() + least_slack_ms;
    return stored >= earliest && stored <= earliest + least_slack_ms ? stored
                                                                     : earliest + least_slack_ms;
}

} // namespace mmm::model

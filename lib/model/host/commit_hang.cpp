// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/commit_hang.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

std::vector<RunningStatement> CommitHang::add(const CommitSigns& signs, const HangLimits& limits)
{
    using std::chrono::milliseconds;
    // If this process has stood still for longer, the server may have as well.
    constexpr milliseconds longest_step{2000};
    const auto& stalled = signs.stalled;
    const bool is_same_commit = stalled.longest.count() > 0 && stalled.longest >= waited_;
    if (!is_same_commit || stalled.wait_for_replica || signs.binary_log.empty()) {
        *this = {};
        return {};
    }
    if (last_ && last_->binary_log != signs.binary_log) {
        *this = {};
    }
    const auto before = std::exchange(last_, signs).value_or(signs);
    const auto step = std::min(milliseconds(signs.uptime_ms - before.uptime_ms), longest_step);
    waited_ += step;
    const bool is_computing =
        signs.commit_computes || is_commit_computing(stalled, signs.computing_threads, step);
    has_computed_ = has_computed_ || is_computing;
    if (is_computing || has_progress(before, signs, limits)) {
        standstill_ = {};
    } else if (!signs.waits_for_disk) {
        standstill_ += step;
    }
    note_wait(signs);
    const bool is_due = standstill_ >= limits.standstill && waited_ >= next_step_at_;
    auto to_end = is_due ? next_to_end(stalled) : std::vector<RunningStatement>();
    is_hung_ = is_due && to_end.empty();
    return to_end;
}

bool CommitHang::has_progress(
    const CommitSigns& before, const CommitSigns& signs, const HangLimits& limits) const
{
    // A large commit also pauses, to read its rows again.
    return signs.stalled.wait_for_lock || signs.redo_log.empty() ||
           signs.redo_log != before.redo_log ||
           (signs.stalled.has_large_commit && signs.computes) ||
           (signs.computing_threads > 0 && waited_ < limits.unclear_work);
}

void CommitHang::note_wait(const CommitSigns& signs)
{
    using Cause = CommitWait::Cause;
    auto stalled = signs.stalled;
    stalled.has_large_commit = stalled.has_large_commit || has_computed_;
    // The first samples may have fallen into the commit's pauses.
    if (wait_ && wait_->cause == Cause::unknown && stalled.has_large_commit) {
        wait_.reset();
    }
    if (!wait_ && waited_ >= tolerated_wait(stalled)) {
        const auto cause = stalled.has_large_commit ? Cause::large_commit : Cause::unknown;
        wait_ = commit_wait_of(
            stalled.wait_for_lock ? Cause::lock : cause, stalled, waited_, signs.now);
    }
}

/// The likeliest goes alone, so that a long report or ALTER TABLE beside it is spared.
std::vector<RunningStatement> CommitHang::next_to_end(const StalledWrites& stalled)
{
    // An ended session gets this time to release its locks, before the other suspects are ended.
    constexpr std::chrono::seconds time_to_let_go{2};
    auto suspects = suspects_of_stall(stalled, waited_);
    std::erase_if(suspects, [this](const RunningStatement& one) {
        return std::ranges::contains(ended_, one.session);
    });
    if (ended_.empty() && !suspects.empty()) {
        suspects.resize(1);
    }
    for (const auto& one : suspects) {
        ended_.push_back(one.session);
        next_step_at_ = waited_ + time_to_let_go;
    }
    return suspects;
}

} // namespace mmm::model

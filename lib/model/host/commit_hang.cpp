// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/commit_hang.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

void CommitHang::add(const CommitSigns& signs)
{
    using std::chrono::milliseconds;
    // If this process has stood still for longer, the server may have as well.
    constexpr milliseconds longest_step{2000};
    const auto& stalled = signs.stalled;
    const bool is_same_commit = stalled.longest.count() > 0 && stalled.longest >= waited_;
    if (!is_same_commit || stalled.wait_for_replica || signs.binary_log.empty()) {
        *this = {};
        return;
    }
    if (last_ && last_->binary_log != signs.binary_log) {
        *this = {};
    }
    const auto before = std::exchange(last_, signs).value_or(signs);
    const auto step = std::min(milliseconds(signs.uptime_ms - before.uptime_ms), longest_step);
    waited_ += step;
    // A large commit may compute for long, to compress its rows or to index their words.
    if (stalled.wait_for_lock || signs.redo_log.empty() || signs.redo_log != before.redo_log ||
        (stalled.has_large_commit && signs.computes)) {
        standstill_ = {};
    } else if (!signs.waits_for_disk) {
        standstill_ += step;
    }
    if (!wait_ && waited_ >= tolerated_wait(stalled)) {
        const auto cause =
            stalled.has_large_commit ? CommitWait::Cause::large_commit : CommitWait::Cause::unknown;
        wait_ = {
            signs.now - std::chrono::ceil<std::chrono::seconds>(waited_).count(),
            stalled.wait_for_lock ? CommitWait::Cause::lock : cause};
    }
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MariaDB on an overloaded host can count a commit just after its acknowledgement, which looks like
// a killed commit. Failover is then blocked until a replica answers, usually within seconds.
#include "lib/model/writer/killed_commits.h"

#include <algorithm>

namespace mmm::model {

void KilledCommits::look(const CommitCounters& now)
{
    auto before = last_.value_or(now);
    if (!last_) {
        before.unacknowledged = settled_;
    }
    const bool has_replies = now.replies > before.replies;
    const bool has_commits = now.acknowledged > before.acknowledged;
    // FLUSH STATUS sets the counters back to 0.
    const bool has_kills = now.unacknowledged != before.unacknowledged && now.unacknowledged != 0;

    if (has_kills && is_stalled_ && !has_replies) {
        unreplicated_ = Unreplicated::yes;
    } else if (has_kills || (has_commits && !has_replies)) {
        const bool is_first = unreplicated_ == Unreplicated::no && !is_stalled_;
        unreplicated_ =
            std::max(unreplicated_, is_first ? Unreplicated::just_killed : Unreplicated::possibly);
    } else if (has_commits) {
        unreplicated_ = Unreplicated::no; // an acknowledgement covers all of the log before it
    } else if (unreplicated_ == Unreplicated::just_killed) {
        unreplicated_ = Unreplicated::possibly;
    }

    waiting_at_rest_ = std::min(now.replies < before.replies ? 0 : waiting_at_rest_, now.waiting);
    is_stalled_ = now.waiting > waiting_at_rest_ && !has_replies;
    if (unreplicated_ == Unreplicated::no) {
        settled_ = now.unacknowledged;
    }
    last_ = now;
}

} // namespace mmm::model

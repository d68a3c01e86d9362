// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/slow_work.h"

#include <algorithm>

namespace mmm::model {

bool holds_up_a_writer(const WriterOutlook& seen)
{
    // A lost writer may need nothing but a restart, so it counts without a candidate too.
    return !seen.has_writer &&
           (seen.had_writer || (seen.has_candidate && !seen.may_hold_last_writes));
}

FailedStarts with_failed_start(FailedStarts before, std::int64_t now_ms)
{
    const bool goes_on = before.count > 0 && std::chrono::milliseconds(now_ms - before.last_ms) <
                                                 4 * longest_start_pause;
    return goes_on ? FailedStarts{before.count + 1, before.first_ms, now_ms}
                   : FailedStarts{1, now_ms, now_ms};
}

std::chrono::seconds pause_before_start(const FailedStarts& failed)
{
    constexpr std::int64_t prompt_attempts = 3;
    constexpr std::int64_t growth = 3;
    const std::chrono::seconds grown(growth * (failed.last_ms - failed.first_ms) / 1000);
    return failed.count < prompt_attempts ? std::chrono::seconds(0)
                                          : std::min(grown, longest_start_pause);
}

} // namespace mmm::model

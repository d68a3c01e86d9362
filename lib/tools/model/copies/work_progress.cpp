// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/work_progress.h"

#include "lib/base/cat.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// More than was expected can come: the writer goes on meanwhile.
std::uint64_t percent_done(std::uint64_t done, std::uint64_t expected)
{
    return std::min<std::uint64_t>(99, done * 100 / expected);
}

std::string time_left_text(std::uint64_t done, std::uint64_t expected, std::uint64_t rate)
{
    // The first bytes come while a program starts, and would predict months.
    return rate == 0 || percent_done(done, expected) == 0
               ? ""
               : cat(", ", duration_text((expected - std::min(expected, done)) / rate), " left");
}

} // namespace

std::string progress_text(std::uint64_t done, std::uint64_t expected, std::uint64_t rate)
{
    if (expected == 0) {
        return size_text(done);
    }
    return cat(
        percent_done(done, expected),
        " % of ",
        size_text(expected),
        rate == 0 ? "" : cat(", ", size_text(rate), "/s"),
        time_left_text(done, expected, rate));
}

std::string rows_progress_text(std::uint64_t done, std::uint64_t expected, std::uint64_t seconds)
{
    if (done >= expected) { // the server's statistics are out of date
        return cat(done, " rows");
    }
    return cat(
        percent_done(done, expected),
        " % of about ",
        expected,
        " rows",
        time_left_text(done, expected, seconds == 0 ? 0 : done / seconds));
}

bool has_worked(const ProcessWork& before, const ProcessWork& now)
{
    constexpr std::uint64_t least_bytes = 1U << 20U;
    constexpr std::uint64_t least_seconds = 30;
    return now.bytes >= before.bytes + least_bytes ||
           now.processor_seconds >= before.processor_seconds + least_seconds;
}

bool StalledBacklog::has_stalled(std::optional<std::uint64_t> backlog, std::int64_t now_ms)
{
    if (!since_ms_ || (backlog && (!lowest_ || *backlog < *lowest_))) {
        lowest_ = backlog;
        since_ms_ = now_ms;
    }
    return now_ms - *since_ms_ >= patience_ms_;
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How far long work has got, and whether it still gets anywhere. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

/// "43 % of 12.4 GiB, 95.0 MiB/s, 2 min left". `expected` is 0 if nobody knows.
std::string progress_text(std::uint64_t done, std::uint64_t expected, std::uint64_t rate);

/// "43 % of about 1200000 rows, 2 min left", after so many seconds.
std::string rows_progress_text(std::uint64_t done, std::uint64_t expected, std::uint64_t seconds);

/// What a process has done since it began.
struct ProcessWork {
    std::uint64_t bytes = 0; ///< read and written
    std::uint64_t processor_seconds = 0;
};

/// True if it has done more in between than a server does that idles or hangs.
bool has_worked(const ProcessWork& before, const ProcessWork& now);

/// Tells when a backlog has stopped shrinking.
class StalledBacklog {
public:
    explicit StalledBacklog(std::chrono::milliseconds patience)
        : patience_ms_(patience.count())
    {
    }

    /// True if the backlog has been at no new low for the whole patience.
    bool has_stalled(std::optional<std::uint64_t> backlog, std::int64_t now_ms);

private:
    std::int64_t patience_ms_;
    std::optional<std::uint64_t> lowest_;
    std::optional<std::int64_t> since_ms_;
};

} // namespace mmm::model

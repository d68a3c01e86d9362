// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The current time. Deadlines have their own clock (deadline.h).
#pragma once

#include <cstdint>
#include <ctime>

namespace mmm {

inline std::int64_t milliseconds_of(clockid_t clock)
{
    std::timespec now{};
    ::clock_gettime(clock, &now);
    return static_cast<std::int64_t>(now.tv_sec) * 1000 + now.tv_nsec / 1000000;
}

/// Milliseconds since the epoch.
inline std::int64_t wall_clock_ms()
{
    return milliseconds_of(CLOCK_REALTIME);
}

/// Seconds since the epoch.
inline std::int64_t wall_clock()
{
    return wall_clock_ms() / 1000;
}

/// Milliseconds since the host booted, sleep included.
inline std::int64_t uptime_ms()
{
    return milliseconds_of(CLOCK_BOOTTIME);
}

} // namespace mmm

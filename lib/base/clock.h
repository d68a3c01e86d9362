// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The current time, and times as text. Deadlines have their own clock (deadline.h).
#pragma once

#include <array>
#include <cstdint>
#include <ctime>
#include <string>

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

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"

/// Seconds since the epoch in a format of strftime(). `split` is gmtime_r for UTC.
inline std::string
format_time(std::time_t seconds, const char* format, decltype(&::localtime_r) split = ::localtime_r)
{
    std::tm parts{};
    std::array<char, 64> text{};
    return split(&seconds, &parts) == nullptr
               ? "@" + std::to_string(seconds)
               : std::string(text.data(), std::strftime(text.data(), text.size(), format, &parts));
}

#pragma GCC diagnostic pop

/// "2025/11/21 11:00:00 +0100"
inline std::string local_time_and_zone(std::int64_t seconds)
{
    return format_time(seconds, "%Y/%m/%d %H:%M:%S %z");
}

} // namespace mmm

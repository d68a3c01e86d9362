// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How long saved transactions have been kept, by a measure that no wrong clock can advance. Pure.
#pragma once

#include <cstdint>

namespace mmm::model {

/// The milliseconds that count between two looks, from the host's uptime at each. Looks come
/// several times an hour, except while the host is quarantined or its server is down. Such a time
/// does not count. After a boot the result is too small, never too large.
constexpr std::int64_t kept_between(std::int64_t last_look_ms, std::int64_t now_ms)
{
    constexpr std::int64_t longest_pause_ms = 3600000;
    const auto passed = now_ms - last_look_ms;
    return passed > 0 && passed <= longest_pause_ms ? passed : 0;
}

} // namespace mmm::model

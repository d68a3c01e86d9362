// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Lets a test cluster run slow periodic checks more often. This is not a setting for users.
#pragma once

#include "lib/base/surroundings.h"
#include "lib/base/text.h"

#include <chrono>

namespace mmm {

/// Returns `usual` divided by MMM_HOUSEKEEPING_SPEED, if that is an integer from 1 to 10.
/// Never use it for a lease, a timeout, a threshold, a backoff or a time in lib/model/safety.md:
/// tests must see the values that users get.
inline std::chrono::milliseconds housekeeping_interval(std::chrono::milliseconds usual)
{
    constexpr int highest_speed = 10;
    const auto speed = parse_number<int>(environment_value("MMM_HOUSEKEEPING_SPEED")).value_or(1);
    return speed >= 1 && speed <= highest_speed ? usual / speed : usual;
}

} // namespace mmm

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/housekeeping.h"

#include <gtest/gtest.h>

#include <cstdlib>

namespace mmm {
namespace {

using namespace std::chrono_literals;

constexpr const char* speed_variable = "MMM_HOUSEKEEPING_SPEED";

std::chrono::milliseconds half_a_minute_at(const char* speed)
{
    ::setenv(speed_variable, speed, 1);
    const auto interval = housekeeping_interval(30s);
    ::unsetenv(speed_variable);
    return interval;
}

TEST(AHousekeepingInterval, IsUnchangedByDefault)
{
    ::unsetenv(speed_variable);

    EXPECT_EQ(housekeeping_interval(30s), 30s);
}

TEST(AHousekeepingInterval, IsDividedByASpeedFromOneToTen)
{
    EXPECT_EQ(half_a_minute_at("1"), 30s);
    EXPECT_EQ(half_a_minute_at("4"), 7500ms);
    EXPECT_EQ(half_a_minute_at("10"), 3s);
}

TEST(AHousekeepingInterval, IgnoresAnyOtherSpeed)
{
    for (const auto* speed : {"", "0", "-4", "11", "2.5", "4x", " 4", "fast", "4294967300"}) {
        EXPECT_EQ(half_a_minute_at(speed), 30s) << speed;
    }
}

} // namespace
} // namespace mmm

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/process_facts.h"
#include "ocf-agent/mysql/server/killed_process.h"

#include <gtest/gtest.h>

#include <unistd.h>

namespace mmm::mysql {
namespace {

constexpr auto head = "Name:\tmariadbd\nState:\tZ (zombie)\nSigQ:\t1/7823\n";

TEST(AKilledProcess, ShowsTheSignalThatWaits)
{
    const std::string shared =
        "SigPnd:\t0000000000000000\nShdPnd:\t0000000000000100\nSigBlk:\t00\n";
    const std::string own = "SigPnd:\t0000000000004100\nShdPnd:\t0000000000000000\nSigBlk:\t00\n";
    EXPECT_TRUE(shows_pending_kill(head + shared));
    EXPECT_TRUE(shows_pending_kill(head + own));
}

TEST(AKilledProcess, IsNoneThatAnotherSignalWaitsFor)
{
    EXPECT_FALSE(shows_pending_kill(
        head + std::string(
                   "SigPnd:\t0000000000000000\nShdPnd:\t0000000000004000\n"
                   "SigBlk:\t0000000000000100\nSigIgn:\t0000000000000100\n")));
    EXPECT_FALSE(shows_pending_kill(head));
    EXPECT_FALSE(shows_pending_kill(""));
    EXPECT_FALSE(shows_pending_kill("\nShdPnd:"));
    EXPECT_FALSE(shows_pending_kill("\nShdPnd:\tx\n"));
}

TEST(AProcess, HasAStateAndTimesWhateverItsName)
{
    const auto seen = parse_process_stat(
        "4711 (maria db) S) R 1 4711 4711 0 -1 4194560 9 0 0 0 120 30 7 8 20 0 1 0 100 1 1");
    EXPECT_EQ(seen.name, "maria db) S");
    EXPECT_EQ(seen.state, 'R');
    EXPECT_EQ(seen.parent, 1);
    EXPECT_EQ(seen.processor_time.count(), 1500) << "its own, not that of its children";
    EXPECT_EQ(seen.started_ms, 1000);
    EXPECT_EQ(parse_process_stat("12 (mariadbd) ").state, '\0');
    EXPECT_EQ(parse_process_stat("").state, '\0');
    EXPECT_EQ(
        process_figure("cancelled_write_bytes: 9\nwrite_bytes: 1024\n", "write_bytes"), 1024U);
}

TEST(AProcessThatLives, IsNotLeftInTheKernel)
{
    EXPECT_FALSE(is_left_in_kernel(::getpid()));
    EXPECT_FALSE(is_left_in_kernel(-1));
}

} // namespace
} // namespace mmm::mysql

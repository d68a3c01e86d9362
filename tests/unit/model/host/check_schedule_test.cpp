// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/check_schedule.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using namespace std::chrono_literals;

constexpr CheckRule rare_check{"engines", "the engines", CheckRole::any, 15min, 10s};

Checked with_doubt(std::string words, unsigned error = 0)
{
    return {{{Trouble::risk, std::move(words), {}, {}, error}}};
}

TEST(ACheck, RunsSoonerWhileItHasADoubt)
{
    EXPECT_EQ(after_check(rare_check, {}, Checked(), 1000).due_ms, 901000);
    EXPECT_EQ(after_check(rare_check, {}, with_doubt("MyISAM"), 1000).due_ms, 61000);
}

TEST(ACheckThatFails, KeepsItsDoubtsAndIsUnknownFromTheSecondTime)
{
    const Error error{Errc::query_failed, "no threads", 1135};
    auto progress = after_check(rare_check, {}, with_doubt("MyISAM"), 0);
    progress = after_check(rare_check, progress, error, 60000);
    EXPECT_EQ(progress.doubts, with_doubt("MyISAM").doubts);
    EXPECT_EQ(progress.due_ms, 65000);
    for (int run = 0; run < 3; ++run) {
        progress = after_check(rare_check, progress, error, progress.due_ms);
        ASSERT_EQ(progress.doubts.size(), 2U);
        EXPECT_EQ(progress.doubts.back(), unchecked("the engines", error));
    }
    EXPECT_TRUE(after_check(rare_check, progress, Checked(), progress.due_ms).doubts.empty());
}

TEST(ACheckThatLooksTwice, CountsWhatLastsAndKeepsTheFirstWords)
{
    auto rule = rare_check;
    rule.looks_twice = true;
    auto progress = after_check(rule, {}, with_doubt("connection 7", 1184), 0);
    EXPECT_TRUE(progress.doubts.empty());
    EXPECT_EQ(progress.due_ms, 5000);
    EXPECT_TRUE(after_check(rule, progress, with_doubt("other", 2003), 5000).doubts.empty());
    progress = after_check(rule, progress, with_doubt("connection 8", 1184), 5000);
    EXPECT_EQ(progress.doubts, with_doubt("connection 7", 1184).doubts);
}

TEST(ACheck, IsNeverOverdueWhileItRunsInTimeAndSeldomStoresThat)
{
    std::int64_t stored = 0;
    int writes = 0;
    for (std::int64_t due_ms = 0; due_ms < 3600000; due_ms += 3000) {
        const auto overdue = overdue_time(rare_check, due_ms, stored);
        writes += overdue == stored ? 0 : 1;
        stored = overdue;
        ASSERT_GT(stored, due_ms + 10000);
        ASSERT_LE(stored, due_ms + 100000);
    }
    EXPECT_LE(writes, 80);
}

TEST(ACheck, RunsOnlyInItsRole)
{
    const auto hosts_of = [](CheckRole role) {
        const CheckRule rule{"", "", role};
        return std::array{
            rule.is_for(true, true), rule.is_for(true, false), rule.is_for(false, false)};
    };
    EXPECT_THAT(hosts_of(CheckRole::any), testing::ElementsAre(true, true, true));
    EXPECT_THAT(hosts_of(CheckRole::master), testing::ElementsAre(true, true, false));
    EXPECT_THAT(hosts_of(CheckRole::writer), testing::ElementsAre(true, false, false));
    EXPECT_THAT(hosts_of(CheckRole::replica), testing::ElementsAre(false, true, true));
    EXPECT_THAT(hosts_of(CheckRole::candidate), testing::ElementsAre(false, true, false));
}

} // namespace
} // namespace mmm::model

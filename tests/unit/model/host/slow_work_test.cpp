// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/host_progress.h"
#include "lib/model/host/slow_work.h"

#include <gtest/gtest.h>

#include <vector>

namespace mmm::model {
namespace {

TEST(ASlowAction, GoesOnWhileAWriterServesOrNobodyCouldBecomeOne)
{
    EXPECT_FALSE(
        holds_up_a_writer({.has_writer = true, .had_writer = true, .has_candidate = true}));
    EXPECT_FALSE(holds_up_a_writer({}));
}

TEST(ASlowAction, GivesWayToAPromotionAndToTheRestartOfALostWriter)
{
    EXPECT_TRUE(holds_up_a_writer({.has_candidate = true}));
    EXPECT_TRUE(holds_up_a_writer({.had_writer = true}));
}

TEST(ASlowAction, DoesNotGiveWayToAPromotionThatCouldLoseItsWrites)
{
    EXPECT_FALSE(holds_up_a_writer({.has_candidate = true, .may_hold_last_writes = true}));
}

TEST(FailedStartsOfAServer, AreTriedAgainAtOnceAndThenAfterGrowingPauses)
{
    constexpr std::int64_t attempt_ms = 7000;
    FailedStarts failed;
    std::vector<std::int64_t> pauses;
    for (std::int64_t now_ms = 1000; pauses.size() < 7;
         now_ms += attempt_ms + 1000 * pauses.back()) {
        failed = with_failed_start(failed, now_ms);
        pauses.push_back(pause_before_start(failed).count());
    }
    EXPECT_EQ(pauses, (std::vector<std::int64_t>{0, 0, 42, 189, 300, 300, 300}));
}

TEST(FailedStartsOfAServer, AreForgottenAfterALongTime)
{
    EXPECT_EQ(pause_before_start(with_failed_start({9, 1000, 600000}, 7200000)).count(), 0);
}

TEST(TheWorkOfAHost, IsReadAsItWasWritten)
{
    for (const auto work : {HostProgress::Work::stopping, HostProgress::Work::pausing}) {
        HostProgress progress;
        progress.work = work;
        progress.since = 5;
        EXPECT_EQ(HostProgress::parse(progress.to_text()).value_or({}), progress);
    }
}

} // namespace
} // namespace mmm::model

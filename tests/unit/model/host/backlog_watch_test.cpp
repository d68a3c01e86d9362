// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/host/backlog_watch.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace mmm::model {
namespace {

/// A writer and a replica that is looked at every three seconds.
class ABacklog : public testing::Test {
protected:
    /// Both rates are transactions a second. Returns the last report.
    BacklogReport run(std::int64_t seconds, std::int64_t committing, std::int64_t applying)
    {
        BacklogReport report;
        for (std::int64_t passed = 0; passed < seconds; passed += 3) {
            now_ms += 3000;
            committed += 3 * committing;
            applied = std::min(committed, applied + 3 * applying);
            ServerFacts replica;
            replica.executed = *Transactions::parse(cat("0-1-", applied));
            replica.link.emplace().lag_seconds = applied == committed ? 0 : 2;
            const WritersPosition writer{*Transactions::parse(cat("0-1-", committed)), {}};
            report = watch.look(writer, replica, now_ms).value_or(BacklogReport{-1});
            has_lasted = has_lasted || report.lasting_seconds > 0;
        }
        return report;
    }

    BacklogWatch watch;
    std::int64_t now_ms = 0;
    std::int64_t committed = 1;
    std::int64_t applied = 1;
    bool has_lasted = false;
};

TEST_F(ABacklog, IsNoneOnAReplicaThatKeepsUp)
{
    EXPECT_EQ(run(60, 3000, 5000), BacklogReport());
}

TEST_F(ABacklog, TakesAsLongAsTheReplicaNeedsAtItsSpeed)
{
    const auto report = run(39, 3000, 1000);
    EXPECT_EQ(report.seconds, 78);
    EXPECT_TRUE(report.is_measured);
    EXPECT_EQ(report.lasting_seconds, 54);
}

TEST_F(ABacklog, LastsUntilItIsAppliedAlsoWhenTheLoadHasEnded)
{
    run(39, 3000, 1000);
    EXPECT_EQ(run(30, 0, 1000).lasting_seconds, 48);
    EXPECT_EQ(run(51, 0, 1000), BacklogReport());
}

TEST_F(ABacklog, BehindOneLargeTransactionIsUnmeasuredAndDoesNotLast)
{
    run(30, 500, 2000);
    EXPECT_FALSE(run(120, 500, 0).is_measured);
    EXPECT_EQ(run(9, 500, 2000).seconds, 23);
    EXPECT_EQ(run(60, 500, 2000), BacklogReport());
    EXPECT_FALSE(has_lasted);
}

TEST_F(ABacklog, DoesNotCountTheNumbersThatACrashedWriterHasLeftOut)
{
    committed = 1000000000;
    EXPECT_EQ(run(30, 10, 10).seconds, 2);
}

TEST_F(ABacklog, IsUnknownWithoutALag)
{
    EXPECT_EQ(watch.look({}, {}, 0), std::nullopt);
}

TEST(TheReportOfABacklog, IsReadAsItWasWritten)
{
    const BacklogReport report{70, false, 50, "it has a=4; and b", "set a=64", 3500};
    EXPECT_EQ(BacklogReport::parse(report.to_text()), report);
    EXPECT_EQ(BacklogReport::parse(BacklogReport().to_text()), BacklogReport());
    EXPECT_EQ(BacklogReport::parse("unknown"), std::nullopt);
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/host/replica_lag.h"

#include <gtest/gtest.h>

namespace mmm::model {

namespace {

ServerFacts server_at(std::int64_t sequence)
{
    ServerFacts facts;
    facts.executed = *Transactions::parse(cat("0-1-", sequence));
    return facts;
}

ReplicationLink link_that_claims(std::optional<std::int64_t> lag)
{
    ReplicationLink link;
    link.lag_seconds = lag;
    return link;
}

/// The writer commits one transaction a second, and is asked every third.
LagBounds bounds_after(std::int64_t seconds, std::int64_t applied)
{
    WritersTrail trail(0);
    for (std::int64_t second = 3; second <= seconds; second += 3) {
        trail.add(WritersPosition::of(server_at(second)), 1000 * second);
    }
    return trail.measure(server_at(applied), 1000 * seconds);
}

TEST(TheLag, IsTheAgeOfWhatHasNotEvenArrived)
{
    EXPECT_EQ(lag_within(bounds_after(90, 29), link_that_claims(0), {}, 90000), 60);
}

TEST(TheLag, IsTheServersFigureWhereThatCanBeTrue)
{
    EXPECT_EQ(lag_within(bounds_after(90, 28), link_that_claims(61), {}, 90000), 61);
    EXPECT_EQ(lag_within(bounds_after(90, 90), link_that_claims(0), {}, 92000), 0);
    EXPECT_EQ(lag_within(bounds_after(90, 28), link_that_claims({}), {}, 90000), std::nullopt);
}

TEST(TheLag, NeedsNoEqualClocks)
{
    EXPECT_EQ(lag_within(bounds_after(90, 89), link_that_claims(3600), {}, 90000), 3);
}

TEST(TheLag, IsUnknownWhenTheWriterCannotBeAsked)
{
    WritersTrail trail(0);
    trail.add(WritersPosition::of(server_at(5)), 0);
    EXPECT_EQ(lag_within(trail.measure(server_at(5), 3000), link_that_claims(0), {}, 3000), 0);
    EXPECT_EQ(
        lag_within(trail.measure(server_at(5), 12000), link_that_claims(0), {}, 12000),
        std::nullopt);
}

TEST(TheLag, MustBeProvedSmallBeforeAHostReturns)
{
    EXPECT_EQ(lag_within(bounds_after(90, 29), link_that_claims(0), 60, 90000), 63);
    // A new daemon, or a new writer.
    EXPECT_EQ(lag_within(bounds_after(6, 1), link_that_claims(0), 60, 6000), std::nullopt);
    EXPECT_EQ(lag_within(bounds_after(90, 89), link_that_claims(0), 1, 90000), 0);
}

TEST(TheLag, StaysCloseOverHours)
{
    const auto bounds = bounds_after(9000, 1799);
    EXPECT_LE(bounds.least_ms, 7200000);
    EXPECT_GE(bounds.most_ms, 7200000);
    EXPECT_LE(bounds.most_ms, bounds.least_ms + 24000);
}

TEST(TheLag, GoesByFileAndPositionWithoutGtids)
{
    ServerFacts writer;
    writer.uses_gtid = false;
    writer.binlog_place = {"binlog.000002", 400};
    ServerFacts replica;
    replica.link = link_that_claims(0);
    replica.link->executed_place = {"binlog.000001", 900};
    replica.link->received_place = writer.binlog_place;
    EXPECT_FALSE(WritersPosition::of(writer).is_applied_by(replica));
    EXPECT_TRUE(WritersPosition::of(writer).is_received_by(replica));
}

} // namespace

} // namespace mmm::model

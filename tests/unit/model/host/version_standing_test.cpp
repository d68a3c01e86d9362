// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/version_standing.h"
#include "tests/unit/model/host/watched_host.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

constexpr std::int64_t first_look_ms = 50000;

VersionStanding standing_of(std::string_view version, HostVersions running)
{
    return judge_versions({}, version, {std::move(running), {}}, true, first_look_ms);
}

TEST(AMaster, KeepsItsPlaceAmongEqualNewerAndUnknownVersions)
{
    const auto standing =
        standing_of("8.0.33", {{"M2", "8.0.11"}, {"M3", "8.4.2"}, {"slave1", ""}});

    EXPECT_EQ(place_among_masters(1, 3, standing), 1);
}

TEST(AMaster, StandsBehindAllMastersOfAnOlderSeries)
{
    const auto newest =
        standing_of("8.4.2", {{"M2", "8.0.33"}, {"M3", "5.7.20"}, {"slave1", "5.7.44"}});
    const auto middle =
        standing_of("8.0.33", {{"M1", "8.4.2"}, {"M3", "5.7.20"}, {"slave1", "5.7.44"}});
    const auto oldest =
        standing_of("5.7.20", {{"M1", "8.4.2"}, {"M2", "8.0.33"}, {"slave1", "5.7.44"}});

    EXPECT_EQ(place_among_masters(2, 3, oldest), 2);
    EXPECT_EQ(place_among_masters(1, 3, middle), 4);
    EXPECT_EQ(place_among_masters(0, 3, newest), 6);
}

TEST(TheScoreOfANewerMaster, StaysAboveThatOfAWorseStateAndIsAlwaysPositive)
{
    WatchedHost host;
    host.be_online();
    host.seen().rank = place_among_masters(4, 5, {.older_series = 3, .awaited = {}});

    EXPECT_EQ(host.look_at(0).score, score::following - score::most_for_rank);

    host.seen().facts->read_only = false;
    EXPECT_EQ(host.look_at(1).score, score::writer) << "a writer is never moved for its version";
}

class WhileAnOlderMasterStarts : public testing::Test {
protected:
    const std::string& awaited_at(std::int64_t after_ms, bool writer_known = false)
    {
        standing_ =
            judge_versions(standing_, "8.0.33", others_, writer_known, first_look_ms + after_ms);
        return standing_.awaited;
    }

    VersionStanding standing_;
    ToldVersions others_{{}, {{"M2", "5.7.20"}}};
};

TEST_F(WhileAnOlderMasterStarts, ANewerOneWaitsUntilThatHasHadItsScoreForAMoment)
{
    EXPECT_EQ(awaited_at(0), "M2");
    EXPECT_EQ(awaited_at(60000), "M2");
    others_ = {{{"M2", "5.7.20-log"}}, {{"M2", "no"}}};
    EXPECT_EQ(awaited_at(61000), "M2");
    EXPECT_EQ(awaited_at(64000), "");
    EXPECT_EQ(standing_.older_series, 1);
}

TEST_F(WhileAnOlderMasterStarts, TheWaitHasALimit)
{
    EXPECT_EQ(awaited_at(0), "M2");
    EXPECT_EQ(awaited_at(120000), "");
    EXPECT_EQ(awaited_at(121000), "");
}

TEST_F(WhileAnOlderMasterStarts, AWriterEndsTheWaitForGood)
{
    EXPECT_EQ(awaited_at(0), "M2");
    EXPECT_EQ(awaited_at(1000, true), "");
    EXPECT_EQ(awaited_at(2000, false), "") << "a failover waits for nobody";
}

TEST_F(WhileAnOlderMasterStarts, NobodyWaitsForAnEqualOneOrForTheOtherFamily)
{
    others_.starting = {{"M2", "8.0.11"}, {"M3", "10.5.23-MariaDB"}};

    EXPECT_EQ(awaited_at(0), "");
}

TEST_F(WhileAnOlderMasterStarts, TheNewerOneHasNoScoreAndSaysWhy)
{
    WatchedHost host;
    host.be_online();
    host.seen().awaited_master = awaited_at(0);

    const auto judgement = host.look_at(0);

    EXPECT_EQ(judgement.score, std::nullopt);
    EXPECT_EQ(
        judgement.reason.text,
        "is not promoted while M2 is starting: that master has an older version, from which more "
        "hosts can replicate");
}

class WhileTheLastWriterStarts : public WhileAnOlderMasterStarts {
protected:
    WhileTheLastWriterStarts() { others_ = {{}, {{"M2", "8.0.33"}}, "M2"}; }
};

TEST_F(WhileTheLastWriterStarts, TheOtherMasterWaitsHalfAMinuteAtMost)
{
    EXPECT_EQ(awaited_at(0), "M2");
    others_ = {{{"M2", "8.0.33"}}, {{"M2", "no"}}, "M2"};
    EXPECT_EQ(awaited_at(29000), "M2");
    EXPECT_EQ(awaited_at(30000), "");
}

TEST_F(WhileTheLastWriterStarts, AWithdrawnScoreEndsTheWaitForGood)
{
    EXPECT_EQ(awaited_at(0), "M2");
    others_.last_writer.clear();
    EXPECT_EQ(awaited_at(1000), "");
    others_.last_writer = "M2";
    EXPECT_EQ(awaited_at(2000), "");
}

TEST_F(WhileTheLastWriterStarts, ItIsAwaitedBeforeItHasToldAnything)
{
    others_.starting.clear();

    EXPECT_EQ(awaited_at(0), "M2");
}

TEST_F(WhileTheLastWriterStarts, NobodyWaitsForAFailedStart)
{
    others_.starting = {{"M2", "no"}};

    EXPECT_EQ(awaited_at(0), "");
}

TEST_F(WhileTheLastWriterStarts, NobodyWaitsForAVersionThatItCannotFollow)
{
    others_.starting = {{"M2", "8.4.2"}};

    EXPECT_EQ(awaited_at(0), "");
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/killed_commits.h"

#include <gtest/gtest.h>

#include <initializer_list>

namespace mmm::model {
namespace {

/// Each look is {waiting, acknowledged, unacknowledged, replies}.
KilledCommits after_looks(std::initializer_list<CommitCounters> looks, std::uint64_t settled = 0)
{
    KilledCommits commits(settled);
    for (const auto& look : looks) {
        commits.look(look);
    }
    return commits;
}

TEST(WaitingCommits, AreAtRiskOnlyWhileNoReplicaAnswers)
{
    EXPECT_FALSE(after_looks({{1, 5, 0, 5}, {1, 9, 0, 9}}).is_at_risk());
    EXPECT_FALSE(after_looks({{0, 5, 0, 5}, {0, 5, 0, 5}}).is_at_risk());
    EXPECT_TRUE(after_looks({{0, 5, 0, 5}, {1, 5, 0, 5}}).is_at_risk());
}

TEST(WaitingCommits, AreSeenAfterAFlushHasSpoiltTheirCount)
{
    EXPECT_TRUE(after_looks({{1, 5, 0, 5}, {-1, 1, 0, 1}, {0, 1, 0, 1}}).is_at_risk());
    EXPECT_FALSE(after_looks({{-1, 1, 0, 1}, {0, 0, 0, 0}, {0, 0, 0, 0}}).is_at_risk());
}

TEST(AKilledCommit, ThatHadStalledIsUnreplicatedUntilALaterOneIsAcknowledged)
{
    auto commits = after_looks({{1, 5, 0, 5}, {0, 5, 1, 5}, {0, 5, 1, 5}});
    EXPECT_EQ(commits.unreplicated(), Unreplicated::yes);
    EXPECT_TRUE(commits.is_at_risk());
    EXPECT_EQ(commits.settled(), 0U);
    commits.look({0, 6, 1, 6});
    EXPECT_EQ(commits.unreplicated(), Unreplicated::no);
    EXPECT_EQ(commits.settled(), 1U);
}

TEST(AKilledCommit, AmongAcknowledgedOnesMayHaveBeenTheLast)
{
    auto commits = after_looks({{0, 5, 0, 5}, {0, 9, 1, 9}});
    EXPECT_EQ(commits.unreplicated(), Unreplicated::just_killed);
    commits.look({0, 9, 1, 9});
    EXPECT_EQ(commits.unreplicated(), Unreplicated::possibly);
}

TEST(AKilledCommit, IsNoticedWhereTheServerCountsItAsAcknowledged)
{
    EXPECT_EQ(after_looks({{1, 5, 0, 5}, {0, 6, 0, 5}}).unreplicated(), Unreplicated::possibly);
}

TEST(AKilledCommit, IsNoticedByTheNextProcessUnlessItWasSettled)
{
    EXPECT_NE(after_looks({{0, 5, 2, 5}}, 1).unreplicated(), Unreplicated::no);
    EXPECT_EQ(after_looks({{0, 5, 2, 5}}, 2).unreplicated(), Unreplicated::no);
    EXPECT_EQ(after_looks({{0, 5, 2, 5}, {0, 0, 0, 5}}, 2).unreplicated(), Unreplicated::no)
        << "FLUSH STATUS";
}

} // namespace
} // namespace mmm::model

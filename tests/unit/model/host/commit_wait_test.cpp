// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/commit_hang.h"
#include "lib/model/host/commit_wait.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

class AWatchOfCommits : public testing::Test {
protected:
    using Cause = CommitWait::Cause;

    AWatchOfCommits() { facts_.read_only = false; }

    /// Lists the sessions when the agent would.
    std::optional<CommitWait> look_at(std::int64_t second)
    {
        const bool lists = needs_sessions(watch_, facts_, 1000 * second);
        listings_ += lists ? 1 : 0;
        watch_ = watch_commits(
            watch_,
            {facts_, lists ? std::optional(stalled_) : std::nullopt, 1000 * second, 5000 + second});
        return watch_.wait;
    }

    ServerFacts facts_;
    StalledWrites stalled_;
    CommitWatch watch_;
    int listings_ = 0;
};

TEST_F(AWatchOfCommits, FindsThemWaitingThoughTheServerCountsAReplica)
{
    facts_.semi_sync.waiting = 4;
    facts_.semi_sync.replicas = 1;
    EXPECT_EQ(look_at(10), std::nullopt);
    EXPECT_EQ(look_at(12), std::nullopt);
    EXPECT_EQ(look_at(14), (CommitWait{5010, Cause::silent_replica}));
    facts_.semi_sync.replicas = 0;
    EXPECT_EQ(look_at(16), (CommitWait{5010, Cause::no_replica}));
    ++facts_.semi_sync.acknowledged;
    EXPECT_EQ(look_at(18), std::nullopt);
}

TEST_F(AWatchOfCommits, ListsNoSessionsOfABusyWriter)
{
    facts_.semi_sync.waiting = 30;
    for (std::int64_t second = 10; second < 60; second += 2) {
        facts_.semi_sync.acknowledged += 1000;
        EXPECT_EQ(look_at(second), std::nullopt);
    }
    EXPECT_EQ(listings_, 0);
}

TEST_F(AWatchOfCommits, TellsALockFromAnIdleWriter)
{
    EXPECT_EQ(look_at(10), std::nullopt);
    EXPECT_EQ(look_at(14), std::nullopt);
    stalled_ = {1, std::chrono::seconds(3), true};
    EXPECT_EQ(look_at(18), (CommitWait{5015, Cause::lock}));
    stalled_ = {};
    EXPECT_EQ(look_at(20), std::nullopt);
}

TEST_F(AWatchOfCommits, NeedsTwoListsForAnUnknownCause)
{
    stalled_ = {2, std::chrono::seconds(60), false};
    EXPECT_EQ(look_at(100), std::nullopt);
    EXPECT_EQ(look_at(104), std::nullopt) << "a long statement that has just reached its commit";
    EXPECT_EQ(look_at(106).value().cause, Cause::unknown);
}

TEST_F(AWatchOfCommits, CountsClientsThatGiveUpAndTryAgain)
{
    stalled_ = {4, std::chrono::seconds(0), true};
    EXPECT_EQ(look_at(100), std::nullopt);
    EXPECT_EQ(look_at(102), std::nullopt);
    EXPECT_EQ(look_at(104), (CommitWait{5100, Cause::lock}));
}

TEST_F(AWatchOfCommits, GivesALargeOneTimeUntilOthersHaveQueuedForLong)
{
    facts_.semi_sync.waiting = 1;
    facts_.semi_sync.replicas = 1;
    stalled_ = {.sessions = 1, .wait_for_replica = true, .has_large_commit = true};
    for (std::int64_t second = 10; second < 40; second += 2) {
        EXPECT_EQ(look_at(second), std::nullopt);
    }
    stalled_.sessions = 2;
    EXPECT_EQ(look_at(40), (CommitWait{5010, Cause::large_commit}));
}

TEST_F(AWatchOfCommits, RaisesNoAlarmForALargeOneThatEndsDuringALook)
{
    facts_.semi_sync.waiting = 1;
    facts_.semi_sync.replicas = 1;
    stalled_ = {.sessions = 1, .wait_for_replica = true, .has_large_commit = true};
    look_at(10);
    look_at(12);
    stalled_ = {};
    EXPECT_EQ(look_at(14), std::nullopt);
    EXPECT_EQ(look_at(16), (CommitWait{5010, Cause::silent_replica})) << "so it is another";
}

TEST_F(AWatchOfCommits, RaisesNoAlarmInAPauseOfACommitThatComputes)
{
    stalled_ = {.sessions = 1, .has_large_commit = true};
    for (std::int64_t second = 10; second < 60; second += 2) {
        EXPECT_EQ(look_at(second), std::nullopt) << second;
        stalled_.has_large_commit = second < 20;
    }
    EXPECT_NE(look_at(80), std::nullopt);
}

TEST_F(AWatchOfCommits, GivesALoneOneTimeToShowThatItComputes)
{
    stalled_ = {.sessions = 1};
    for (std::int64_t second = 10; second < 20; second += 2) {
        EXPECT_EQ(look_at(second), std::nullopt) << second;
    }
    EXPECT_EQ(look_at(20).value().cause, Cause::unknown);
    stalled_.has_large_commit = true;
    EXPECT_EQ(look_at(22), std::nullopt);
}

TEST_F(AWatchOfCommits, NamesTheSessionThatMayHoldThemUp)
{
    stalled_ = {.sessions = 2, .others = {{42, "dba@desk", std::chrono::seconds(60)}}};
    look_at(100);
    look_at(104);
    const auto wait = look_at(106).value();
    EXPECT_EQ(describe(wait), "perhaps behind the statement of session 42 of dba@desk");
    EXPECT_EQ(CommitWait::parse(wait.to_text()), wait);
}

/// A commit waits on a server whose readers compute.
class AWaitingCommit : public testing::Test {
protected:
    using Sessions = std::vector<std::uint64_t>;

    /// Returns the sessions that were to be ended. `change` acts before each look.
    Sessions wait_for(int seconds, void (*change)(CommitSigns&) = [](CommitSigns&) {})
    {
        Sessions ended;
        for (int look = 0; look < seconds; ++look) {
            ++signs_.stalled.longest;
            for (auto& other : signs_.stalled.others) {
                ++other.time;
            }
            signs_.uptime_ms += 1000;
            change(signs_);
            for (const auto& one :
                 hang_.add(signs_, {std::chrono::seconds(14), std::chrono::seconds(120)})) {
                ended.push_back(one.session);
            }
        }
        return ended;
    }

    void runs(std::uint64_t session, int seconds, bool waits_for_client = false)
    {
        signs_.stalled.others.push_back(
            {session, "dba@desk", std::chrono::seconds(seconds), waits_for_client});
    }

    CommitHang hang_;
    CommitSigns signs_{
        .stalled = {.sessions = 3}, .binary_log = "b", .redo_log = "r", .computes = true};
};

TEST_F(AWaitingCommit, HangsWhileNoLogIsWrittenWhateverReadersDo)
{
    wait_for(4);
    runs(7, 0);
    EXPECT_EQ(wait_for(10), Sessions());
    EXPECT_FALSE(hang_.is_hung());
    EXPECT_EQ(wait_for(1), Sessions()) << "a younger statement is not the cause";
    EXPECT_TRUE(hang_.is_hung());
    EXPECT_TRUE(hang_.wait());
}

TEST_F(AWaitingCommit, DoesNotHangWhileAnythingExplainsItsWait)
{
    const std::vector<void (*)(CommitSigns&)> excuses{
        [](CommitSigns& signs) { signs.binary_log += "more"; },
        [](CommitSigns& signs) { signs.redo_log += "more"; },
        [](CommitSigns& signs) { signs.binary_log.clear(); },
        [](CommitSigns& signs) { signs.redo_log.clear(); },
        [](CommitSigns& signs) { signs.waits_for_disk = true; },
        [](CommitSigns& signs) { signs.commit_computes = true; },
        [](CommitSigns& signs) { signs.computing_threads = 2; },
        [](CommitSigns& signs) { signs.stalled.wait_for_lock = true; },
        [](CommitSigns& signs) { signs.stalled.wait_for_replica = true; },
        [](CommitSigns& signs) { signs.stalled.has_large_commit = true; },
        [](CommitSigns& signs) { signs.stalled.longest = std::chrono::seconds(1); }};
    runs(7, 60);
    const auto first = signs_;
    for (std::size_t i = 0; i < excuses.size(); ++i) {
        hang_ = {};
        signs_ = first;
        EXPECT_EQ(wait_for(600, excuses[i]), Sessions()) << i;
        EXPECT_FALSE(hang_.is_hung()) << i;
    }
}

TEST_F(AWaitingCommit, IsNoAlarmAnyMoreOnceItIsSeenToCompute)
{
    signs_.stalled.sessions = 1;
    wait_for(9);
    EXPECT_FALSE(hang_.wait());
    wait_for(3);
    EXPECT_TRUE(hang_.wait());
    wait_for(2, [](CommitSigns& signs) { signs.commit_computes = true; });
    EXPECT_FALSE(hang_.wait());
}

TEST_F(AWaitingCommit, GoesOnWhenTheLikeliestSessionIsEnded)
{
    runs(5, 3000);
    runs(6, 20, true);
    runs(7, 0);
    EXPECT_EQ(wait_for(16), Sessions{6});
    EXPECT_EQ(hang_.wait().value().suspect, "session 6 of dba@desk");
    EXPECT_FALSE(hang_.is_hung());
    signs_.binary_log += "more";
    EXPECT_EQ(wait_for(2), Sessions());
    EXPECT_FALSE(hang_.is_hung());
}

TEST_F(AWaitingCommit, HangsWhenTheEndOfAllSuspectsHasNotHelped)
{
    runs(5, 3000);
    runs(6, 20);
    runs(7, 2000);
    EXPECT_EQ(wait_for(18), (Sessions{6, 7, 5}));
    EXPECT_FALSE(hang_.is_hung());
    EXPECT_EQ(wait_for(1), Sessions());
    EXPECT_TRUE(hang_.is_hung());
}

TEST_F(AWaitingCommit, IsNoAlarmWhileItComputesAlone)
{
    signs_.stalled.sessions = 1;
    signs_.computing_threads = 1;
    wait_for(50);
    EXPECT_FALSE(hang_.wait());
    wait_for(20);
    EXPECT_EQ(hang_.wait().value().cause, CommitWait::Cause::large_commit);
}

TEST_F(AWaitingCommit, GetsALimitedTimeForWorkThatMayBeAReaders)
{
    const auto long_reads = [](CommitSigns& signs) {
        signs.computing_threads = 1;
        signs.stalled.others = {{.session = 7, .time = std::chrono::seconds(2)}};
    };
    wait_for(130, long_reads);
    EXPECT_FALSE(hang_.is_hung());
    wait_for(5, long_reads);
    EXPECT_TRUE(hang_.is_hung());
}

TEST(ACommitWait, IsReadBackWithACauseOfALaterVersion)
{
    const CommitWait wait{17, CommitWait::Cause::lock};
    EXPECT_EQ(CommitWait::parse(wait.to_text()), wait);
    EXPECT_EQ(
        CommitWait::parse("since=17;cause=weather"), (CommitWait{17, CommitWait::Cause::unknown}));
    EXPECT_EQ(CommitWait::parse(""), std::nullopt);
}

} // namespace
} // namespace mmm::model

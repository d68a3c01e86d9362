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
    stalled_ = {1, std::chrono::seconds(60), false};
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

/// A commit waits for 20 s on a server whose readers compute. `change` acts before each look.
CommitHang hang_with(void (*change)(CommitSigns&))
{
    CommitHang hang;
    CommitSigns signs{
        .stalled = {.sessions = 3}, .binary_log = "b", .redo_log = "r", .computes = true};
    for (int look = 0; look <= 20; ++look) {
        ++signs.stalled.longest;
        signs.uptime_ms += 1000;
        change(signs);
        hang.add(signs);
    }
    return hang;
}

TEST(Commits, HangWhileNoLogIsWrittenWhateverReadersDo)
{
    const auto hang = hang_with([](CommitSigns&) {});
    EXPECT_EQ(hang.standstill(), std::chrono::seconds(20));
    EXPECT_TRUE(hang.wait());
}

TEST(Commits, DoNotHangWhileAnythingExplainsTheirWait)
{
    const std::vector<void (*)(CommitSigns&)> excuses{
        [](CommitSigns& signs) { signs.binary_log += "more"; },
        [](CommitSigns& signs) { signs.redo_log += "more"; },
        [](CommitSigns& signs) { signs.binary_log.clear(); },
        [](CommitSigns& signs) { signs.redo_log.clear(); },
        [](CommitSigns& signs) { signs.waits_for_disk = true; },
        [](CommitSigns& signs) { signs.stalled.wait_for_lock = true; },
        [](CommitSigns& signs) { signs.stalled.wait_for_replica = true; },
        [](CommitSigns& signs) { signs.stalled.has_large_commit = true; },
        [](CommitSigns& signs) { signs.stalled.longest = std::chrono::seconds(1); }};
    for (std::size_t i = 0; i < excuses.size(); ++i) {
        EXPECT_LE(hang_with(excuses[i]).standstill().count(), 2000) << i;
    }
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

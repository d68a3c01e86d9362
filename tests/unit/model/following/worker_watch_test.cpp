// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/following/worker_watch.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

/// A replica of MariaDB that is looked at every three seconds.
class ParallelWorkers : public testing::Test {
protected:
    ParallelWorkers()
    {
        link.uses_gtid = true;
        link.receiver = Receiver::running;
        link.applier_running = true;
    }

    WorkerChange look(std::uint64_t applied, std::int64_t lag, std::uint64_t retries = 0)
    {
        now_ms += 3000;
        executed += applied;
        workers.retries += retries;
        link.lag_seconds = lag;
        ServerFacts replica;
        replica.executed = Transactions::parse(cat("0-1-", executed)).value_or({});
        replica.link = link;
        const auto decision = decide_workers(replica, workers, watch, now_ms);
        watch = decision.watch;
        if (decision.change != WorkerChange::none) {
            workers.is_parallel = decision.change == WorkerChange::resume;
            workers.setting = decision.setting;
            if (!decision.row_search.empty()) {
                workers.hash_scan = workers.is_parallel ? decision.row_search : "";
            }
            link.applier_running = true;
            link.applier_errno = 0;
        }
        return decision.change;
    }

    WorkerChange fail(int error)
    {
        link.applier_running = false;
        link.applier_errno = error;
        return look(0, 0);
    }

    /// Of a replica that keeps up; an hour at most.
    std::int64_t seconds_until_they_resume()
    {
        const auto began_ms = now_ms;
        while (look(10, 0) != WorkerChange::resume && now_ms - began_ms < 3'600'000) {
        }
        return (now_ms - began_ms) / 1000;
    }

    ReplicationLink link;
    Workers workers{"conservative", "none", true};
    WorkerWatch watch;
    std::int64_t now_ms = 0;
    std::uint64_t executed = 1;
};

TEST_F(ParallelWorkers, PauseAfterAFailureAndComeBackAsTheyWere)
{
    EXPECT_EQ(fail(1062), WorkerChange::pause);
    EXPECT_EQ(seconds_until_they_resume(), 30);
    EXPECT_EQ(workers.setting, "conservative");
}

TEST_F(ParallelWorkers, PauseLongerWhileTheFailureKeepsReturning)
{
    for (const auto seconds : {30, 60, 120}) {
        EXPECT_EQ(fail(1032), WorkerChange::pause);
        EXPECT_EQ(seconds_until_they_resume(), seconds);
    }
    now_ms += 600'000;
    EXPECT_EQ(fail(1032), WorkerChange::pause);
    EXPECT_EQ(seconds_until_they_resume(), 30);
}

TEST_F(ParallelWorkers, AreNotBlamedForWhatOneThreadFailsAtToo)
{
    EXPECT_EQ(fail(1062), WorkerChange::pause);
    EXPECT_EQ(fail(1062), WorkerChange::none);
}

TEST_F(ParallelWorkers, PauseBeforeHashScanDoesAndComeBackWithIt)
{
    workers.hash_scan = "INDEX_SCAN,HASH_SCAN";
    EXPECT_EQ(fail(1062), WorkerChange::pause);
    EXPECT_FALSE(workers.hash_scan.empty());
    EXPECT_EQ(fail(1062), WorkerChange::pause);
    EXPECT_TRUE(workers.hash_scan.empty());
    EXPECT_EQ(seconds_until_they_resume(), 30);
    EXPECT_EQ(workers.setting + " " + workers.hash_scan, "conservative INDEX_SCAN,HASH_SCAN");
}

TEST_F(ParallelWorkers, AreNotBlamedForDamageOrForATransactionThatWasApplied)
{
    for (const int error : {1594, 1194, 1950}) {
        EXPECT_EQ(fail(error), WorkerChange::none) << error;
    }
}

TEST_F(ParallelWorkers, AreLeftAloneWhenMariadbWouldDropItsRelayLog)
{
    link.receiver = Receiver::stopped;
    EXPECT_EQ(fail(1062), WorkerChange::none);
}

TEST_F(ParallelWorkers, GoOnWhileTheyAreOnlyBehindOrOnlyRetry)
{
    for (int looks = 0; looks < 5; ++looks) {
        EXPECT_EQ(look(9000, 20), WorkerChange::none);
    }
    for (int looks = 0; looks < 5; ++looks) {
        EXPECT_EQ(look(9000, 1, 50), WorkerChange::none);
    }
}

TEST_F(ParallelWorkers, PauseForRetriesWhileOneThreadIsFaster)
{
    EXPECT_EQ(look(300, 10, 9), WorkerChange::none);
    EXPECT_EQ(look(300, 12, 9), WorkerChange::pause);
    for (std::int64_t lag = 13; lag < 40; ++lag) {
        EXPECT_EQ(look(1400, lag), WorkerChange::none);
    }
    EXPECT_EQ(look(1400, 0), WorkerChange::resume);
}

TEST_F(ParallelWorkers, ComeBackAtOnceIfOneThreadIsSlowerAndThenStayForAWhile)
{
    EXPECT_EQ(look(9000, 5, 9), WorkerChange::none);
    EXPECT_EQ(look(9000, 5, 9), WorkerChange::pause);
    EXPECT_EQ(look(1400, 7), WorkerChange::none);
    EXPECT_EQ(look(1400, 9), WorkerChange::resume);
    for (int looks = 0; looks < 15; ++looks) {
        EXPECT_EQ(look(9000, 5, 9), WorkerChange::none);
    }
}

TEST_F(ParallelWorkers, ComeBackAfterAFailureIfOneThreadFallsBehind)
{
    EXPECT_EQ(fail(1062), WorkerChange::pause);
    for (const auto lag : {3, 5, 7}) {
        EXPECT_EQ(look(1400, lag), WorkerChange::none);
    }
    EXPECT_EQ(look(1400, 9), WorkerChange::resume);
}

TEST_F(ParallelWorkers, KeepWhatAnOperatorSetsDuringThePause)
{
    EXPECT_EQ(fail(1062), WorkerChange::pause);
    workers = {"optimistic", "none", true};
    EXPECT_EQ(seconds_until_they_resume(), 3600);
    EXPECT_EQ(workers.setting, "optimistic");
}

} // namespace
} // namespace mmm::model

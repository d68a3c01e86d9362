// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/backlog.h"
#include "lib/model/writer/writer_plans.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using namespace std::chrono_literals;

CatchUp with_round(std::chrono::milliseconds round, std::chrono::milliseconds earlier = 0ms)
{
    CatchUp seen;
    seen.round = round;
    seen.earlier_round = earlier;
    return seen;
}

CatchUp with_backlog(std::uint64_t earlier, std::uint64_t now, std::uint64_t per_second)
{
    CatchUp seen;
    seen.waited = 7s;
    seen.earlier_backlog = earlier;
    seen.backlog = now;
    seen.applied_per_second = per_second;
    return seen;
}

TEST(ACandidate, IsNearEnoughOnlyByARoundThatWasMeasured)
{
    EXPECT_TRUE(is_near_enough_to_move(with_round(3s)));
    EXPECT_FALSE(is_near_enough_to_move(with_round(25s)));
    EXPECT_FALSE(is_near_enough_to_move(with_backlog(1000, 1, 999))) << "the last one may be slow";
}

TEST(ACandidate, IsDescribedByHowFastItApplies)
{
    EXPECT_EQ(describe("M2", with_round(4ms)), "M2 needs 4 ms to catch up");
    EXPECT_EQ(
        describe("M2", with_backlog(5000, 5000, 200)),
        "M2 lacks 5000 transactions and applies 200 a second: clients would wait for about 25 s");
    auto stuck = with_backlog(1, 9, 0);
    stuck.work = {"DELETE FROM t", {"app.t"}};
    EXPECT_FALSE(predicted_wait(stuck));
    EXPECT_EQ(
        describe("M2", stuck),
        "M2 lacks 9 transactions and has not caught up within 7 s; its replication SQL thread is "
        "busy with: DELETE FROM t; tables without a primary key slow replication down: app.t");
}

TEST(ADemotionUnderWrites, SlowsClientsDownOnlyWhenThatHelps)
{
    EXPECT_EQ(judge_catch_up(with_round(5ms), false), Demotion::close);
    EXPECT_EQ(judge_catch_up(with_backlog(1000, 500, 900), false), Demotion::wait);
    EXPECT_EQ(judge_catch_up(with_backlog(1000, 1100, 900), false), Demotion::slow_down);
    EXPECT_EQ(judge_catch_up(with_backlog(1000, 1100, 0), false), Demotion::wait);
}

TEST(ADemotionUnderWrites, ClosesWhenAShortRoundGetsNoShorter)
{
    EXPECT_EQ(judge_catch_up(with_round(400ms, 900ms), true), Demotion::wait);
    EXPECT_EQ(judge_catch_up(with_round(400ms, 390ms), true), Demotion::close);
    EXPECT_EQ(judge_catch_up(with_round(25s, 25s), true), Demotion::wait);
}

TEST(IdleSessions, AreEndedEarlyOnlyAmongMany)
{
    std::vector<ClientSession> sessions(few_sessions, {.id = 1, .user = "app", .idle = 60s});
    EXPECT_TRUE(idle_sessions_to_end(sessions).empty());
    sessions.push_back({.id = 2, .user = "app", .idle = std::nullopt});
    sessions.push_back({.id = 3, .user = "app", .idle = 1s});
    sessions.push_back({.id = 4, .user = "mmm_agent", .idle = 60s, .shares_user = true});
    EXPECT_EQ(idle_sessions_to_end(sessions).size(), few_sessions);
}

} // namespace
} // namespace mmm::model

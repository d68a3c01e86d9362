// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/transaction_drain.h"
#include "lib/model/writer/writer_plans.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using namespace std::chrono_literals;

DrainLook one_open_transaction()
{
    return {
        .sessions =
            {{.id = 1, .user = "app", .idle = 0s, .port = 41},
             {.id = 2, .user = "app", .idle = 9s, .port = 42}},
        .transactions = {{.session = 1, .has_changes = true, .is_between_statements = true}}};
}

TEST(ADrainedPool, MayFinishItsTransactionsAndBeginNone)
{
    auto look = one_open_transaction();
    const auto open = plan_drain_step(look, {}, 1s);
    EXPECT_THAT(open.finishing, testing::ElementsAre(41));
    EXPECT_TRUE(open.delays_commits);

    look.sessions[0].commits = true;
    const auto committing = plan_drain_step(look, open, 1s);
    EXPECT_TRUE(committing.finishing.empty());
    EXPECT_TRUE(committing.waits);

    look.sessions[0].commits = false;
    look.transactions.clear();
    EXPECT_FALSE(plan_drain_step(look, committing, 1s).waits);
}

TEST(ADrainedPool, IsNotSlowedDownForSingleStatements)
{
    auto look = one_open_transaction();
    look.sessions[0].running = 0s;
    look.transactions[0].is_between_statements = false;
    const auto step = plan_drain_step(look, {}, 1s);
    EXPECT_TRUE(step.waits);
    EXPECT_FALSE(step.delays_commits);
    EXPECT_TRUE(step.finishing.empty());
}

TEST(ARunningStatement, IsAwaitedThoughNoTransactionShowsItsChanges)
{
    DrainLook look{
        .sessions = {{.id = 1, .user = "app", .idle = {}, .port = 41, .running = 1s}},
        .transactions = {}};
    EXPECT_TRUE(plan_drain_step(look, {}, 1s).waits);
    look.sessions[0].running = 60s;
    EXPECT_FALSE(plan_drain_step(look, {}, 1s).waits) << "a report would delay each switchover";
    look.transactions = {{.session = 1, .age = 60s, .has_changes = true}};
    EXPECT_TRUE(plan_drain_step(look, {}, 1s).waits);
}

TEST(ALongRead, IsNotAwaitedWhateverTheDrainTimeoutIs)
{
    DrainLook look{
        .sessions = {{.id = 1, .user = "app", .idle = {}, .port = 41, .running = 1s}},
        .transactions = {},
        .quiet = {{41, 300ms}}};
    EXPECT_TRUE(plan_drain_step(look, {}, 9s).waits) << "a request gets its second";
    look.quiet[41] = 1200ms;
    EXPECT_FALSE(plan_drain_step(look, {}, 9s).waits);
    look.quiet[41] = 4s;
    EXPECT_TRUE(plan_drain_step(look, {}, 9s).waits) << "a procedure has done more before";

    look.quiet[41] = 1200ms;
    look.sessions[0].may_be_committing = true;
    EXPECT_TRUE(plan_drain_step(look, {}, 9s).waits);
    look.transactions = {{.session = 1, .age = 1s, .only_reads = true}};
    EXPECT_FALSE(plan_drain_step(look, {}, 9s).waits) << "InnoDB knows better than the text";

    look.sessions[0].may_be_committing = false;
    look.transactions = {{.session = 1, .age = 1s, .has_changes = true}};
    EXPECT_TRUE(plan_drain_step(look, {}, 9s).waits) << "the SELECT calls a function that writes";
}

TEST(ALateTransaction, IsEndedOnlyWhenItsCommitCannotArriveAnyMore)
{
    auto look = one_open_transaction();
    const auto open = plan_drain_step(look, {}, 1s);
    look.elapsed = 1s;
    const auto late = plan_drain_step(look, open, 1s);
    EXPECT_TRUE(late.finishing.empty());
    EXPECT_TRUE(late.given_up.empty());
    EXPECT_EQ(plan_drain_step(look, late, 1s).given_up.size(), 1U);
}

TEST(AForgottenTransaction, IsNotWaitedFor)
{
    auto look = one_open_transaction();
    look.transactions[0].age = 60s;
    EXPECT_FALSE(plan_drain_step(look, {}, 1s).waits);
}

TEST(AnIdleSession, IsSparedWhenItHasWokenUp)
{
    auto now = one_open_transaction().sessions;
    const std::vector chosen{now[1]};
    EXPECT_EQ(still_idle(chosen, now).size(), 1U);
    now[1].idle = 0s;
    EXPECT_TRUE(still_idle(chosen, now).empty());
    now[1].idle.reset();
    EXPECT_TRUE(still_idle(chosen, now).empty());
}

} // namespace
} // namespace mmm::model

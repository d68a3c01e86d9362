// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/following/hold_up.h"
#include "tests/unit/model/host/host_builder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using HeldBy = ApplierHoldUp::Lock;

TEST(AHeldUpReplica, EndsAsLittleAsLetsItTurn)
{
    const auto mariadb = ServerFamily::mariadb;
    EXPECT_EQ(plan_relief({HeldBy::server, {7}, false}, mariadb), Relief::nothing)
        << "nothing waits for the applier";
    EXPECT_EQ(plan_relief({HeldBy::server, {7}, true}, mariadb), Relief::end_clients);
    EXPECT_EQ(plan_relief({HeldBy::table, {7}, true}, mariadb), Relief::interrupt_applier);
    EXPECT_EQ(plan_relief({HeldBy::none, {}, true}, mariadb), Relief::nothing)
        << "a change of a MyISAM table";
    EXPECT_EQ(plan_relief({HeldBy::table, {7}, true}, ServerFamily::mysql), Relief::end_clients);
    EXPECT_EQ(plan_relief({HeldBy::none, {7}, true}, ServerFamily::mysql), Relief::nothing);
}

TEST(AFormerWriter, RestartsOnlyIfItsOwnXaTransactionMayHoldTheRow)
{
    using namespace std::chrono_literals;
    EXPECT_EQ(judge_own_xa({.waits_for = 5s, .oldest_prepared = 99s}, 100s), OwnXa::blocks);
    EXPECT_EQ(judge_own_xa({.waits_for = 4s, .oldest_prepared = 99s}, 100s), OwnXa::may_block);
    EXPECT_EQ(judge_own_xa({.waits_for = 50s, .oldest_prepared = 60s}, 100s), OwnXa::gone)
        << "the new writer has prepared that one";
    EXPECT_EQ(judge_own_xa({.waits_for = 50s}, 100s), OwnXa::gone);
    EXPECT_EQ(judge_own_xa({.waits_for = 5s}, 10s), OwnXa::may_block);
}

TEST(AFormerWriter, KeepsWatchingWhileItCannotTellWhoHoldsTheRow)
{
    using namespace std::chrono_literals;
    EXPECT_EQ(
        judge_own_xa({.waits_for = 9s, .oldest_prepared = 99s, .session_may_hold_row = true}, 100s),
        OwnXa::may_block);
    EXPECT_EQ(judge_own_xa({.transactions_unknown = true}, 100s), OwnXa::may_block);
}

TEST(AHeldUpReplica, EndsLocalSessionsFirstAndSparesTheAgents)
{
    using std::chrono::seconds;
    const std::vector<ClientSession> sessions{
        {.id = 1, .user = "app", .idle = seconds(9)},
        {.id = 2, .user = "backup", .idle = seconds(9), .is_local = true},
        {.id = 3,
         .user = "mmm_agent",
         .idle = std::nullopt,
         .shares_user = true,
         .is_local = true}};
    const auto with_id = [](std::uint64_t id) { return testing::Field(&ClientSession::id, id); };

    EXPECT_THAT(suspects_of_lock(sessions, true), testing::ElementsAre(with_id(2)));
    EXPECT_THAT(suspects_of_lock(sessions, false), testing::ElementsAre(with_id(1), with_id(2)));
}

TEST(AReplicaOfMysql, MovesOnlyItsReceiverFromVersion57On)
{
    HostFacts replica = Host("s1").has("0-1-90").follows("m1").received("0-1-100");
    const HostFacts writer = Host("m2").has("0-1-100").open();
    replica.facts->family = ServerFamily::mysql;

    replica.facts->version = "5.7.44";
    EXPECT_EQ(
        to_text(plan_follow(replica, writer)),
        "point the replication I/O thread at m2 (addr-m2)\n");
    replica.facts->version = "5.6.51";
    EXPECT_THAT(to_text(plan_follow(replica, writer)), testing::StartsWith("stop replication\n"));
}

} // namespace
} // namespace mmm::model

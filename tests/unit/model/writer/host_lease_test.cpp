// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/host_lease.h"

#include <gtest/gtest.h>

namespace mmm::model {

namespace {

using namespace std::chrono_literals;

HostLease lease_from_1000_ms()
{
    HostLease lease;
    lease.notice({.ring = 8, .members = {1, 2, 3}, .quorate = true}, true, 1000);
    lease.renew(1000, 4s);
    return lease;
}

TEST(AHostLease, CountsFromTheMomentAtWhichTheRenewalWasSent)
{
    const auto lease = lease_from_1000_ms();
    EXPECT_EQ(lease.left(1500), 3500ms);
    EXPECT_EQ(lease.left(9000), 0ms);
}

TEST(AHostLease, IsOverdueLongBeforeItRunsOut)
{
    EXPECT_FALSE(lease_from_1000_ms().is_overdue(1500));
    EXPECT_TRUE(lease_from_1000_ms().is_overdue(2000));
    EXPECT_FALSE(HostLease().is_overdue(2000));
}

TEST(AFencedServer, IsShutDownAtOnceUnlessItMayBeWritable)
{
    EXPECT_EQ(next_step_for({}), FencedServerStep::shut_down);
    EXPECT_EQ(next_step_for({.since_end = 1s, .may_be_writable = true}), FencedServerStep::wait);
    EXPECT_EQ(next_step_for({.since_end = 3s, .may_be_writable = true}), FencedServerStep::kill);
    EXPECT_EQ(next_step_for({.has_started = false}), FencedServerStep::wait);
}

TEST(AFencedServer, MayTakeLongToShutDownOnlyWithoutConnections)
{
    EXPECT_EQ(next_step_for({.since_end = 60s}), FencedServerStep::kill);
    EXPECT_EQ(
        next_step_for({.since_end = 60s, .has_tcp_sockets = false}), FencedServerStep::shut_down);
}

TEST(AFencedServer, AwaitsParkingOnlyIfItIsReadOnly)
{
    EXPECT_EQ(next_step_for({.awaits_parking = true}), FencedServerStep::wait);
    EXPECT_EQ(
        next_step_for({.since_end = 3s, .may_be_writable = true, .awaits_parking = true}),
        FencedServerStep::kill);
}

TEST(AFencedServer, AwaitsParkingOnlyAfterANetworkFault)
{
    EXPECT_TRUE(may_await_parking({.since_end = 29s}));
    EXPECT_FALSE(may_await_parking({.since_end = 30s}));
    EXPECT_FALSE(may_await_parking({.is_revoked = true}));
    EXPECT_FALSE(may_await_parking({.has_cluster_daemons = false}));
    EXPECT_FALSE(may_await_parking({.has_flush_proof_rules = false}));
}

TEST(AParkedServer, StaysWhileAStartCanBeExpected)
{
    EXPECT_TRUE(stays_parked(true, 29s));
    EXPECT_FALSE(stays_parked(true, 30s));
    EXPECT_FALSE(stays_parked(false, 0s));
}

TEST(AHostLease, OutlastsCorosyncsWaitForAnotherHost)
{
    EXPECT_GT(host_lease_for(3500ms), 3500ms + renewal_interval);
}

TEST(AHostLease, IsRenewedAfterItHasRunOutIfOnlyAnotherHostWasLost)
{
    auto lease = lease_from_1000_ms();
    lease.notice({.ring = 12, .members = {1, 2}, .left = {3}}, false, 6000);
    lease.notice({.ring = 16, .members = {1, 2, 3}, .joined = {3}}, false, 7000);
    lease.notice({.ring = 24, .members = {1, 2, 3}, .joined = {3}, .left = {3}}, false, 8000);
    lease.renew(8000, 4s);
    EXPECT_EQ(lease.left(8000), 4s);
}

TEST(AHostLease, EndsForGoodWithoutQuorum)
{
    auto lease = lease_from_1000_ms();
    lease.notice({.ring = 12, .members = {1}, .quorate = false}, false, 2000);
    lease.notice({.ring = 16, .members = {1, 2, 3}, .quorate = true}, false, 3000);
    lease.renew(3000, 4s);
    EXPECT_EQ(lease.left(3000), 0ms);
}

TEST(AHostLease, EndsOnAHostThatHasQuorumByItself)
{
    auto lease = lease_from_1000_ms();
    lease.notice({.ring = 12, .members = {1}, .quorate = true}, false, 2000);
    EXPECT_EQ(lease.left(2000), 0ms);
}

TEST(AHostLease, EndsWhenTheOthersReturnFromAPartitionOfTheirOwnAlthoughItsClockStoodStill)
{
    for (const auto& others : {std::vector<std::uint32_t>{2, 3}, std::vector<std::uint32_t>{2}}) {
        auto lease = lease_from_1000_ms();
        auto members = others;
        members.push_back(1);
        lease.notice({16, members, others, others}, false, 1100);
        EXPECT_EQ(lease.left(1100), 0ms);
    }
}

TEST(AHostLease, IsTakenUpByANewProcessUnlessThatMayHaveMissedAFencing)
{
    const auto has_ended = [](std::uint64_t ring, std::int64_t now_ms) {
        auto lease = lease_from_1000_ms();
        lease.notice({.ring = ring, .members = {1, 2, 3}}, true, now_ms);
        return !lease.ended.empty();
    };
    EXPECT_FALSE(has_ended(8, 60000));
    EXPECT_FALSE(has_ended(12, 3000));
    EXPECT_TRUE(has_ended(12, 60000));
}

TEST(AHostLease, ThatWasNeverHeldDoesNotEnd)
{
    HostLease lease;
    lease.notice({.ring = 4, .members = {1}, .quorate = false}, true, 1000);
    EXPECT_EQ(lease.ended, "");
}

TEST(AHostLease, IsNeglectedOnlyIfNobodyTriesToRenewIt)
{
    auto lease = lease_from_1000_ms();
    lease.looked_ms = 1000;
    EXPECT_FALSE(lease.is_neglected(4900));
    EXPECT_TRUE(lease.is_neglected(5100));
    lease.looked_ms = 5000;
    EXPECT_FALSE(lease.is_neglected(5100));
}

struct ALeaseInMaintenance : testing::Test {
    ALeaseInMaintenance() { lease.follow(policy, 3); }

    void lose_quorum(std::int64_t at_ms)
    {
        lease.notice({.ring = 12, .members = {1}, .quorate = false}, false, at_ms);
    }

    std::chrono::milliseconds left_after_renewal()
    {
        lease.follow(policy, 3);
        lease.renew(9000, 4s);
        return lease.left(9000);
    }

    LeasePolicy policy{.has_device = true, .is_in_maintenance = true, .nodes = 3};
    HostLease lease = lease_from_1000_ms();
};

TEST_F(ALeaseInMaintenance, ResumesOnlyWhenAMajorityConfirmsThatItWasNotFenced)
{
    lose_quorum(4600);
    lease.notice({.ring = 16, .members = {1, 2, 3}, .quorate = true}, false, 8000);
    EXPECT_EQ(left_after_renewal(), 0ms);
    lease.maintenance.confirmations = {2};
    policy.nodes = 5;
    EXPECT_EQ(left_after_renewal(), 0ms);
    policy.nodes = 3;
    EXPECT_EQ(left_after_renewal(), 4s);
}

TEST_F(ALeaseInMaintenance, ForgetsConfirmationsOfAnEarlierRing)
{
    lose_quorum(4600);
    lease.maintenance.confirmations = {2};
    lease.notice({.ring = 16, .members = {1, 2, 3}, .quorate = true}, false, 8000);
    EXPECT_EQ(left_after_renewal(), 0ms);
}

TEST_F(ALeaseInMaintenance, EndsWithTheMaintenanceIfItIsStillSuspended)
{
    lose_quorum(4600);
    EXPECT_EQ(lease.ended, "");
    policy.is_in_maintenance = false;
    lease.maintenance.confirmations = {2, 3};
    EXPECT_EQ(left_after_renewal(), 0ms);
    EXPECT_NE(lease.ended, "");
}

TEST_F(ALeaseInMaintenance, MayBeDroppedOnlyIfTheOthersLeftWithoutAStall)
{
    const auto healthy = lease;
    lose_quorum(1300);
    EXPECT_TRUE(lease.maintenance.may_drop_lease);
    lease = healthy;
    lose_quorum(4600);
    EXPECT_FALSE(lease.maintenance.may_drop_lease);
    lease = healthy;
    lease.notice({16, {1, 2, 3}, {2, 3}, {2, 3}}, false, 1100); // its clock has stood still
    EXPECT_FALSE(lease.maintenance.may_drop_lease);
    EXPECT_EQ(lease.left(1100), 0ms);
}

TEST_F(ALeaseInMaintenance, IsWithdrawnOnceANodeIsMissingButNotWhileItIsRecorded)
{
    EXPECT_TRUE(lease.is_wanted(policy));
    lease.follow(policy, 2);
    lease.follow(policy, 3);
    EXPECT_FALSE(lease.is_wanted(policy));
    policy.is_recorded = true;
    EXPECT_TRUE(lease.is_wanted(policy));
}

TEST_F(ALeaseInMaintenance, IsWithdrawnWithoutPacemakerUntilTheMaintenanceEnds)
{
    policy.has_pacemaker = false;
    lease.follow(policy, 3);
    EXPECT_FALSE(lease.is_wanted(policy));
    policy.is_in_maintenance = false;
    lease.follow(policy, 3);
    EXPECT_TRUE(lease.is_wanted(policy));
}

TEST(AFencedHost, StaysAwayOnlyWhileItWouldDisturbAHostThatServes)
{
    using enum PeerState;
    EXPECT_EQ(next_rejoin_step({serving, unreachable}), RejoinStep::stay_away);
    EXPECT_EQ(next_rejoin_step({reachable, unreachable}), RejoinStep::allow);
    EXPECT_EQ(next_rejoin_step({unreachable, unreachable}), RejoinStep::allow);
    EXPECT_EQ(next_rejoin_step({reachable, serving}), RejoinStep::finish);
    EXPECT_EQ(next_rejoin_step({lossy, lossy}), RejoinStep::stay_away);
    EXPECT_EQ(next_rejoin_step({lossy, unreachable}), RejoinStep::stay_away);
    EXPECT_EQ(next_rejoin_step({lossy, reachable}), RejoinStep::allow); // the other one loses them
}

TEST(TheLeaseOfALostHost, IsUnknownToAHostThatHasBeenWithoutQuorum)
{
    HeardLeases heard;
    heard.hear(1, 4s, 1000);
    heard.notice({.members = {2}, .quorate = false}, 4500);
    EXPECT_EQ(heard.left_of(1, 4500), std::nullopt);
}

TEST(TheLeaseOfALostHost, CountsAsWithdrawnUntilTheHostReturns)
{
    HeardLeases heard;
    heard.hear(1, 0s, 1000);
    heard.notice({.members = {2, 3}, .left = {1}}, 4500);
    EXPECT_TRUE(heard.has_withdrawn(1));
    heard.notice({.members = {1, 2, 3}, .joined = {1}}, 9000);
    EXPECT_FALSE(heard.has_withdrawn(1));
}

TEST(TheLeaseOfALostHost, LastsFromItsLastRenewal)
{
    HeardLeases heard;
    heard.hear(1, 4s, 1000);
    heard.notice({.members = {2, 3}, .left = {1}}, 4500);
    EXPECT_GE(heard.left_of(1, 4500), 500ms);
    EXPECT_EQ(heard.left_of(1, 900000), 0ms);
    EXPECT_EQ(heard.left_of(2, 4500), std::nullopt);
}

TEST(TheLeaseOfALostHost, IsUnknownIfItWasWithdrawnOrIsOld)
{
    HeardLeases heard;
    for (const std::uint32_t node : {1U, 2U, 3U}) {
        heard.hear(node, 4s, 1000);
    }
    heard.hear(1, 0s, 1250);
    heard.notice({.members = {2, 4}, .joined = {2}, .left = {3}}, 100000);
    for (const std::uint32_t node : {1U, 2U, 3U}) {
        EXPECT_EQ(heard.left_of(node, 100000), std::nullopt) << node;
    }
}

TEST(ALeaseMessage, IsReadAsItWasWritten)
{
    const LeaseMessage order{LeaseMessage::Kind::order, "M1", std::nullopt, 7, "M1!5", "3@17"};
    const LeaseMessage answer{LeaseMessage::Kind::answer, "M2", 0, 0, "M1?5", "", "a;b=c"};
    EXPECT_EQ(LeaseMessage::parse(order.to_text()), order);
    EXPECT_EQ(LeaseMessage::parse(answer.to_text()), answer);
    const LeaseMessage renewal{.host = "M1", .time_ms = 4000, .ring = 12, .unfenced = {2, 3}};
    EXPECT_EQ(LeaseMessage::parse(renewal.to_text()), renewal);
    EXPECT_EQ(LeaseMessage::parse("?"), std::nullopt);
    EXPECT_EQ(LeaseMessage::parse("kind=later;host=M1"), std::nullopt);
}

} // namespace

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When m2 does not become the writer, and what the operator reads then.
#include "tests/unit/model/promotion/promotion_scenario.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using Scenario = PromotionScenario;

std::string name_of(const testing::TestParamInfo<Scenario>& info)
{
    return info.param.name;
}

class ARefusal : public testing::TestWithParam<Scenario> {};

TEST_P(ARefusal, OfAPromotionSays)
{
    EXPECT_EQ(to_text(plan_promotion(GetParam().self, GetParam().peers)), GetParam().expected);
}

TEST(AFormerWriter, HasNotDivergedByWhatItsReplicasHaveAppliedWithoutLogging)
{
    // 0-2-101 has dropped a temporary table.
    const auto plan = plan_promotion(
        Host("m2").has("0-2-101,0-1-150").follows("m1"), {Host("s1").has("0-2-100,0-1-160")});
    EXPECT_FALSE(to_text(plan).starts_with("refuse")) << to_text(plan);
}

INSTANTIATE_TEST_SUITE_P(
    ThatIsNotSafe,
    ARefusal,
    testing::Values(
        Scenario{
            "WhileTheOldWriterIsOpenIsRefused",
            Host("m2").has("0-1-100").follows("m1"),
            {Host("m1").has("0-1-100").open()},
            "refuse: m1 is still writable; demote or fence it before m2 is made writable\n"},
        Scenario{
            "WhileASlaveIsOpenIsRefused",
            Host("m2").has("0-1-100").follows("m1"),
            {Host("m1").has("0-1-100"), Host("s1").has("0-1-100").open()},
            "refuse: s1 is still writable; demote or fence it before m2 is made writable\n"},
        Scenario{
            "WhileAQuarantinedHostIsOpenIsRefused",
            Host("m2").has("0-1-100"),
            {Host("m1").has("0-1-105").quarantined().open()},
            "refuse: m1 is still writable; demote or fence it before m2 is made writable\n"},
        Scenario{
            "WithABrokenApplierIsRefused",
            Host("m2").has("0-1-90").follows("m1").received("0-1-100").applier_stopped(
                1032, "Can't find record"),
            {dead_m1()},
            "refuse: the replication SQL thread of m2 stopped with error 1032 (Can't find record) "
            "before it had applied the relay log up to 0-1-100; repair replication on m2 or "
            "promote another host\n"},
        Scenario{
            "OfDivergedHostsIsRefused",
            Host("m2").has("0-1-100,0-2-110"),
            {Host("m1").has("0-1-105")},
            "refuse: m2 and m1 have diverged: only m1 has 0-1-101..105, only m2 has 0-2-101..110; "
            "decide which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "OfAHostThatHasPassedByWhatAnotherOneHasIsRefused",
            Host("m2").has("0-2-97,0-1-150").follows("m1"),
            {Host("s1").has("0-2-99,0-1-150").follows("m1")},
            "refuse: m2 lacks 0-2-98..99, which s1 has; replication is already past these "
            "transactions and will not fetch them; mmm_clone m2, or promote another host\n"},
        Scenario{
            "OfATransactionOfItsOwnBelowWhatItReceivedIsRefused",
            Host("m2").has("0-1-175,0-2-176").follows("m1").received("0-1-209"),
            {Host("m1").has("0-1-210")},
            "refuse: m2 and m1 have diverged: only m1 has 0-1-210, only m2 has 0-2-176; decide "
            "which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "OfDivergenceAtTheSameNumberIsRefused",
            Host("m2").has("0-1-100,0-2-101"),
            {Host("m1").has("0-1-101")},
            "refuse: m2 and m1 have diverged: only m1 has 0-1-101, only m2 has 0-2-101; decide "
            "which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "OfDivergenceThatIsStillInTheRelayLogIsRefused",
            // m2 received 0-1-101 from m1 before it died; m3 wrote another 0-3-101.
            Host("m2").has("0-1-100").follows("m1").received("0-1-101").connecting(),
            {dead_m1(), Host("m3").has("0-1-100,0-3-101")},
            "refuse: m2 and m3 have diverged: only m3 has 0-3-101, only m2 has 0-1-101; decide "
            "which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "OfPeersThatDivergedFromEachOtherIsRefused",
            Host("m2").has("0-1-100").follows("m1").connecting(),
            {Host("m1").has("0-1-105"), Host("m3").has("0-1-100,0-3-102")},
            "refuse: m1 and m3 have diverged: only m3 has 0-3-101..102, only m1 has 0-1-101..105; "
            "decide which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "WhenASlaveHasMoreThanItsOwnWritesIsRefused",
            Host("m2").has("0-1-100,0-2-101"),
            {Host("s1").has("0-1-105,0-11-106")},
            "refuse: m2 and s1 have diverged: only s1 has 0-1-101..105,0-11-101..106, only m2 has "
            "0-2-101; decide which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "OfTwoWritersInDomainsOfTheirOwnIsRefused",
            // No number is used twice, but both wrote at the same time.
            Host("m2").has("1-1-100,2-2-60"),
            {Host("m1").has("2-2-50,1-1-105")},
            "refuse: m2 and m1 have diverged: only m1 has 1-1-101..105, only m2 has 2-2-51..60; "
            "decide which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "WhenAPeerTurnsTheAgentAwayIsRefused",
            Host("m2").has("0-1-100").follows("m1"),
            {Host("m1").denies("access denied for mmm_agent")},
            "refuse: the server of m1 refuses the agent's login, so its transactions cannot be "
            "checked (access denied for mmm_agent); allow the agent's account to log in from every "
            "host, then promote\n"},
        Scenario{
            "WhenTheRelayLogOfAPeerIsTooLongToReadIsRefused",
            Host("m2").has("0-1-100").follows("m1"),
            {Host("s1").unread("could not read the relay log in time, it is long")},
            "refuse: the relay log of s1 was not read to its end, so it may hold unknown "
            "transactions (could not read the relay log in time, it is long); if the relay log is "
            "just long, raise the time-out of promote (a third of it is for reading); or on that "
            "host apply the relay log (START SLAVE SQL_THREAD) or discard it (RESET SLAVE ALL)\n"},
        Scenario{
            "OfAHostThatCannotOpenItsRelayLogIsRefused",
            Host("m2")
                .has("0-1-100")
                .follows("m1")
                .receiver_stopped()
                .applier_stopped()
                .lost_relay_log(),
            {dead_m1()},
            "refuse: the relay log of m2 was not read to its end, so it may hold unknown "
            "transactions (could not open it); if the relay log is just long, raise the time-out "
            "of promote (a third of it is for reading); or on that host apply the relay log (START "
            "SLAVE SQL_THREAD) or discard it (RESET SLAVE ALL)\n"},
        Scenario{
            "OfALinkByPositionToADeadHostIsRefused",
            Host("m2").has("0-1-100").follows("m1").by_position().connecting(),
            {dead_m1()},
            "refuse: m2 replicates from addr-m1 by binlog position, so its relay log may hold "
            "unknown transactions; apply the relay log (START SLAVE SQL_THREAD), then RESET SLAVE "
            "ALL and promote\n"},
        Scenario{
            "WhileAnotherHostAppliesKeptRelayLogWaits",
            Host("m2").has("0-1-100"),
            {dead_m1(), Host("s1").has("0-1-102").follows("m1").by_position().receiver_stopped()},
            "refuse: s1 is applying its relay log by binlog position, so its GTID set is not final "
            "yet; wait until its replication has stopped, then promote\n"},
        Scenario{
            "WhileAnotherHostByPositionHasNotAppliedAllWaits",
            Host("m2").has("0-1-100"),
            {dead_m1(),
             Host("s1").has("0-1-99").follows("m1").by_position().connecting().reached(700, 400)},
            "refuse: s1 is applying its relay log by binlog position, so its GTID set is not final "
            "yet; wait until its replication has stopped, then promote\n"},
        Scenario{
            "OfACopyThatKeptItsServerIdIsRefused",
            Host("m2").has("0-1-100").follows("m1"),
            {Host("m1").has("0-1-100").numbered(2)},
            "refuse: m2 and m1 have the same server_id 2 (is one a copy of the other?), so their "
            "transactions cannot be told apart; set a unique server_id in my.cnf on one of them "
            "and restart that server\n"},
        Scenario{
            "OfACopyThatKeptItsServerUuidIsRefused",
            Host("m2").has_set("00000000-0000-0000-0000-000000000001:1-5"),
            {Host("m1")
                 .has_set("00000000-0000-0000-0000-000000000001:1-5")
                 .known_as("00000000-0000-0000-0000-000000000002")},
            "refuse: m2 and m1 have the same server_uuid 00000000-0000-0000-0000-000000000002 (is "
            "one a copy of the other?), so their transactions cannot be told apart; remove "
            "auto.cnf in the copy's data directory and restart that server\n"},
        Scenario{
            "OfASlaveIsRefused",
            Host("s1").has("0-1-100").follows("m1"),
            {dead_m1()},
            "refuse: s1 is not one of the masters and never becomes the writer; to change that, "
            "add it to the parameter masters\n"},
        Scenario{
            "OfAQuarantinedHostIsRefused",
            Host("m2").has("0-2-100").quarantined(),
            {dead_m1()},
            "refuse: m2 is quarantined with transactions no other host has; to see them: "
            "mmm_control quarantine m2\n"}),
    name_of);

} // namespace
} // namespace mmm::model

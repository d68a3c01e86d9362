// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What m2 does to become the writer, in every situation that was thought of. m1 is the old writer.
#include "lib/base/cat.h"
#include "tests/unit/model/promotion/promotion_scenario.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using Scenario = PromotionScenario;

std::string name_of(const testing::TestParamInfo<Scenario>& info)
{
    return info.param.name;
}

class APromotion : public testing::TestWithParam<Scenario> {};

TEST_P(APromotion, IsPlannedAs)
{
    EXPECT_EQ(to_text(plan_promotion(GetParam().self, GetParam().peers)), GetParam().expected);
}

INSTANTIATE_TEST_SUITE_P(
    PlannedMove,
    APromotion,
    testing::Values(
        Scenario{
            "OfAHealthyRingOpensAtOnce",
            Host("m2").has("0-1-100").follows("m1"),
            {Host("m1").has("0-1-100").follows("m2"), Host("s1").has("0-1-100").follows("m1")},
            "make the server writable\n"
            "take over the scheduled events\n"},
        Scenario{
            "WaitsForWhatIsReceivedAndNotApplied",
            Host("m2").has("0-1-90").follows("m1").received("0-1-100"),
            {Host("m1").has("0-1-100")},
            "wait until 0-1-100 of the relay log is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# received transactions are applied first\n"},
        Scenario{
            "WaitsForWhatIsStillOnTheWay",
            Host("m2").has("0-1-90").follows("m1").received("0-1-95"),
            {Host("m1").has("0-1-100")},
            "wait until 0-1-95 of the relay log is applied\n"
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# received transactions are applied first\n"
            "# m1 is 5 transactions ahead (0-1-100)\n"},
        Scenario{
            "StartsAnApplierThatStandsStill",
            Host("m2").has("0-1-90").follows("m1").received("0-1-95").applier_stopped(),
            {Host("m1").has("0-1-100")},
            "start the replication SQL thread\n"
            "wait until 0-1-95 of the relay log is applied\n"
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# received transactions are applied first\n"
            "# m1 is 5 transactions ahead (0-1-100)\n"},
        Scenario{
            "DoesNotWaitForADelayThatSomebodySet",
            Host("m2").has("0-1-90").follows("m1").received("0-1-95").delayed(3600),
            {Host("m1").has("0-1-100")},
            "apply the relay log without the replication delay\n"
            "wait until 0-1-95 of the relay log is applied\n"
            "stop replication\n"
            "replicate from m1 (addr-m1) without a delay\n"
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# received transactions are applied first, without the replication delay of 3600 "
            "seconds\n"
            "# m1 is 5 transactions ahead (0-1-100)\n"},
        Scenario{
            "FetchesWithoutADelayWhatAStoppedLinkWouldDrop",
            Host("m2")
                .has("0-1-90")
                .follows("m1")
                .delayed(3600)
                .receiver_stopped()
                .applier_stopped(),
            {Host("m1").has("0-1-100")},
            "stop replication\n"
            "replicate from m1 (addr-m1) without a delay\n"
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is 10 transactions ahead (0-1-100)\n"},
        Scenario{
            "ConnectsAgainWhenTheLinkIsDown",
            Host("m2").has("0-1-90").follows("m1").connecting(),
            {Host("m1").has("0-1-100")},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "replicate from m1 (addr-m1)\n"
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is 10 transactions ahead (0-1-100)\n"},
        Scenario{
            "FetchesAgainWhatAStoppedLinkWouldDrop",
            Host("m2")
                .has("0-1-90")
                .follows("m1")
                .received("0-1-95")
                .receiver_stopped()
                .applier_stopped(),
            {Host("m1").has("0-1-100")},
            "stop replication\n"
            "replicate from m1 (addr-m1)\n"
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# replication is stopped; the unapplied transactions of the relay log are fetched "
            "again\n"
            "# m1 is 10 transactions ahead (0-1-100)\n"},
        Scenario{
            "SetsUpReplicationWhereThereWasNone",
            Host("m2"),
            {Host("m1").has("0-1-100")},
            "replicate from m1 (addr-m1)\n"
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is 100 transactions ahead (0-1-100)\n"},
        Scenario{
            "PrefersItsOwnSourceToAnother",
            Host("m2").has("0-1-90").follows("m1"),
            {Host("s1").has("0-1-100").follows("m1"), Host("m1").has("0-1-100")},
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is 10 transactions ahead (0-1-100)\n"},
        Scenario{
            "LeavesToASlaveWhatItWroteForItself",
            Host("m2").has("0-1-90").follows("m1"),
            {Host("m1").has("0-1-100"), Host("s1").has("0-1-95,4294967284-11-7").follows("m1")},
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is 10 transactions ahead (0-1-100)\n"},
        Scenario{
            "WaitsOnlyInTheDomainsThatLack",
            // Its own writes never come back through the applier: waiting for them would not end.
            Host("m2").has("1-1-90,2-2-50").follows("m1"),
            {Host("m1").has("2-2-50,1-1-100")},
            "wait until 1-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is 10 transactions ahead (1-1-100)\n"},
        Scenario{
            "TurnsALinkByPositionIntoOneByGtid",
            Host("m2").has("0-1-90").follows("m1").by_position(),
            {Host("m1").has("0-1-100")},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "replicate from m1 (addr-m1)\n"
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is 10 transactions ahead (0-1-100)\n"},
        Scenario{
            "OfANewClusterOpensAtOnce",
            Host("m2"),
            {Host("m1"), Host("s1")},
            "make the server writable\n"
            "take over the scheduled events\n"}),
    name_of);

INSTANTIATE_TEST_SUITE_P(
    AfterTheWriterDied,
    APromotion,
    testing::Values(
        Scenario{
            "LeavesTheDeadSourceAndForgetsItLast",
            Host("m2").has("0-1-100").follows("m1").connecting(),
            {dead_m1(), Host("s1").has("0-1-100").follows("m1").connecting()},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"},
        Scenario{
            "AppliesItsRelayLogFirst",
            Host("m2").has("0-1-90").follows("m1").received("0-1-100").connecting(),
            {dead_m1()},
            "wait until 0-1-100 of the relay log is applied\n"
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# received transactions are applied first\n"},
        Scenario{
            "StartsTheApplierBeforeAnythingStops",
            Host("m2")
                .has("0-1-90")
                .follows("m1")
                .received("0-1-100")
                .connecting()
                .applier_stopped(),
            {dead_m1()},
            "start the replication SQL thread\n"
            "wait until 0-1-100 of the relay log is applied\n"
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# received transactions are applied first\n"},
        Scenario{
            "DrainsWhatIsStillComingIn",
            Host("m2").has("0-1-100").follows("m1"),
            {dead_m1()},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"},
        Scenario{
            "AppliesWhatIsDelayedAtOnce",
            Host("m2").has("0-1-90").follows("m1").connecting().received("0-1-100").delayed(60),
            {dead_m1()},
            "apply the relay log without the replication delay\n"
            "wait until 0-1-100 of the relay log is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# received transactions are applied first, without the replication delay of 60 "
            "seconds\n"},
        Scenario{
            "AppliesRelayLogThatNobodyElseHasWithoutStartingTheLink",
            Host("m2")
                .has("0-1-90")
                .follows("m1")
                .received("0-1-100")
                .receiver_stopped()
                .applier_stopped()
                .first_unapplied_at("relay.000007", 815),
            {dead_m1(), Host("s1").has("0-1-95").follows("m1")},
            "apply the existing relay log from relay.000007:815\n"
            "wait until 0-1-100 of the relay log is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# the relay log is applied, because no other host has its transactions\n"},
        Scenario{
            "AppliesRelayLogOfALinkByPositionThatWasLookedAt",
            Host("m2")
                .has("0-1-90")
                .follows("m1")
                .by_position()
                .received("0-1-100")
                .receiver_stopped()
                .applier_stopped()
                .first_unapplied_at("relay.000007", 815),
            {dead_m1()},
            "apply the existing relay log from relay.000007:815\n"
            "wait until 0-1-100 of the relay log is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# the relay log is applied, because no other host has its transactions\n"},
        Scenario{
            "FetchesWhatOthersHaveInsteadOfApplyingItsRelayLog",
            Host("m2")
                .has("0-1-90")
                .follows("m1")
                .received("0-1-100")
                .receiver_stopped()
                .applier_stopped()
                .first_unapplied_at("relay.000007", 815),
            {dead_m1(), Host("s1").has("0-1-100").follows("m1")},
            "stop replication\n"
            "replicate from s1 (addr-s1)\n"
            "wait until 0-1-100 of s1 is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# replication is stopped; the unapplied transactions of the relay log are fetched "
            "again\n"
            "# s1 is 10 transactions ahead (0-1-100)\n"},
        Scenario{
            "KeepsItsHandsOffRelayLogThatNobodyElseHas",
            Host("m2")
                .has("0-1-90")
                .follows("m1")
                .received("0-1-100")
                .receiver_stopped()
                .applier_stopped(),
            {dead_m1(), Host("s1").has("0-1-95").follows("m1")},
            "refuse: only the relay log of m2 holds the transactions up to 0-1-100, and starting "
            "replication would delete that relay log; apply it by hand: CHANGE MASTER TO "
            "MASTER_USE_GTID=no, RELAY_LOG_FILE=..., RELAY_LOG_POS=... (Relay_Log_File and "
            "Relay_Log_Pos of SHOW SLAVE STATUS); START SLAVE SQL_THREAD; then CHANGE MASTER TO "
            "MASTER_USE_GTID=slave_pos and promote\n"},
        Scenario{
            "FetchesFromASlaveThatIsAhead",
            Host("m2").has("0-1-95").follows("m1").connecting(),
            {dead_m1(), Host("s1").has("0-1-100").follows("m1").connecting()},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "replicate from s1 (addr-s1)\n"
            "wait until 0-1-100 of s1 is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# s1 is 5 transactions ahead (0-1-100)\n"},
        Scenario{
            "FetchesWhatASlaveIsStillApplying",
            Host("m2").has("0-1-95").follows("m1").connecting(),
            {dead_m1(), Host("s1").has("0-1-90").follows("m1").received("0-1-100").connecting()},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "wait until s1 has applied 0-1-100\n"
            "replicate from s1 (addr-s1)\n"
            "wait until 0-1-100 of s1 is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# s1 is 5 transactions ahead (0-1-100)\n"},
        Scenario{
            "FetchesFromTheSlaveThatIsFurthest",
            Host("m2").has("0-1-90").follows("m1").received("0-1-95").connecting(),
            {dead_m1(), Host("s1").has("0-1-98").follows("m1"), Host("s2").has("0-1-100")},
            "wait until 0-1-95 of the relay log is applied\n"
            "apply the rest of the relay log\n"
            "stop replication\n"
            "replicate from s2 (addr-s2)\n"
            "wait until 0-1-100 of s2 is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# received transactions are applied first\n"
            "# s2 is 5 transactions ahead (0-1-100)\n"},
        Scenario{
            "DoesNotWaitForASlaveWhoseApplierStandsStill",
            Host("m2").has("0-1-95").follows("m1").connecting(),
            {dead_m1(),
             Host("s1")
                 .has("0-1-90")
                 .follows("m1")
                 .received("0-1-100")
                 .connecting()
                 .applier_stopped(1062, "Duplicate entry")},
            "refuse: s1 received transactions up to 0-1-100 that m2 lacks, but its replication SQL "
            "thread is stopped; let s1 apply its relay log before you start anything else on it, "
            "then promote\n"},
        Scenario{
            "FetchesTheTailOfAnOldWriterThatIsBack",
            Host("m2").has("0-1-95").follows("m1").connecting(),
            {Host("m1").has("0-1-100")},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "replicate from m1 (addr-m1)\n"
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is 5 transactions ahead (0-1-100)\n"},
        Scenario{
            "LeavesASlaveThatWroteItselfOutOfIt",
            Host("m2").has("0-1-100").follows("m1").connecting(),
            {dead_m1(), Host("s1").has("0-1-90,0-11-91").follows("m1")},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# s1 is not a master and is ignored: it wrote 0-11-91 itself\n"},
        Scenario{
            "DoesNotTakeOverWhatASlaveWroteItself",
            Host("m2").has("0-1-100").follows("m1").connecting(),
            {dead_m1(), Host("s1").has("0-1-100,0-11-101").follows("m1")},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# s1 is not a master and is ignored: it wrote 0-11-101 itself\n"},
        Scenario{
            "LeavesAQuarantinedHostOutOfIt",
            Host("m2").has("0-1-100,0-2-110"),
            {Host("m1").has("0-1-105").quarantined()},
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is quarantined and is ignored\n"},
        Scenario{
            "LeavesAQuarantinedSource",
            Host("m2").has("0-1-100").follows("m1"),
            {Host("m1").has("0-1-105").quarantined()},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 is quarantined and is ignored\n"},
        Scenario{
            "TrustsAHostThatWasMadeFromACopy",
            // s1 logged nothing of what m2 wrote long ago, yet has it.
            Host("m2").has("0-2-50,0-1-98").follows("m1").connecting(),
            {dead_m1(), Host("s1").copied_at("0-1-90").has("0-1-100").follows("m1")},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "replicate from s1 (addr-s1)\n"
            "wait until 0-1-100 of s1 is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# s1 is 2 transactions ahead (0-1-100)\n"},
        Scenario{
            "OfTheLastHostAliveOpens",
            Host("m2").has("0-1-100"),
            {},
            "make the server writable\n"
            "take over the scheduled events\n"}),
    name_of);

INSTANTIATE_TEST_SUITE_P(
    AgainAfterItWasCutShort,
    APromotion,
    testing::Values(
        Scenario{
            "WithTheServerOpenHasNothingToDo",
            Host("m2").has("0-1-100").follows("m1").open(),
            {Host("m1").has("0-1-100")},
            "# m2 is already writable\n"},
        Scenario{
            "LetsCommitsWaitWhereSomebodyHasOpenedTheServer",
            Host("m2").has("0-1-100").follows("m1").with_semi_sync().open(),
            {Host("m1").has("0-1-100")},
            "enable semi-synchronous replication (with a timeout)\n"
            "# m2 is already writable\n"},
        Scenario{
            "GoesOnWhereReplicationWasStopped",
            Host("m2").has("0-1-100").follows("m1").receiver_stopped().applier_stopped(),
            {dead_m1()},
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"},
        Scenario{
            "LeavesTheSlaveItWasFetchingFrom",
            Host("m2").has("0-1-100").follows("s1"),
            {dead_m1(), Host("s1").has("0-1-100")},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"},
        Scenario{
            "OfAServerThatSomebodyOpenedFetchesWhatItLacks",
            Host("m2").has("0-1-90").follows("m1").open(),
            {Host("m1").has("0-1-100")},
            "wait until 0-1-100 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 is 10 transactions ahead (0-1-100)\n"},
        Scenario{
            "OfAnOpenServerBesideAnotherOneIsRefused",
            Host("m2").has("0-1-100").open(),
            {Host("m1").has("0-1-100").open()},
            "refuse: m1 is still writable; demote or fence it before m2 is made writable\n"}),
    name_of);

/// Server 1 logs in the domain 4294967294 while it is closed, server 11 in 4294967284.
TEST(APromotionBesideAMasterThatWroteWhileItWasClosed, FetchesThatUnlessAnotherHostWasTheWriter)
{
    const HostFacts self = Host("m2").has("0-2-100");
    const std::vector<HostFacts> peers{Host("m1").has("0-2-90,4294967294-1-2")};
    const auto fetches = to_text(plan_promotion(self, peers));
    EXPECT_EQ(fetches.find("replicate from m1"), 0U) << fetches;
    PromotionRules rules;
    rules.record.emplace();
    rules.record->writer = "m2";
    EXPECT_EQ(
        to_text(plan_promotion(self, peers, rules)),
        "make the server writable\n"
        "take over the scheduled events\n"
        "# m1 was not the writer and is ignored: it wrote 4294967294-1-1..2 itself\n");
}

TEST(APromotion, GoesOnBehindWhatOnlyItsSourceWrote)
{
    const auto left_out = [](const std::string& source, const std::string& has) {
        const auto decision = plan_promotion(Host("m2").has("0-1-90"), {Host(source).has(has)});
        for (const auto& step : std::get<Plan>(decision).steps) {
            if (const auto* fetch = std::get_if<ReplicateFrom>(&step)) {
                return fetch->left_out.to_text();
            }
        }
        return std::string("nothing is fetched");
    };
    EXPECT_EQ(left_out("s1", "0-1-100,4294967284-11-3"), "4294967284-11-3");
    EXPECT_EQ(left_out("m1", "0-1-100,4294967294-1-3"), "") << "nobody was the writer";
}

TEST(APromotion, GoesOnBehindWhatItsSourceKnowsOfIt)
{
    const auto asked_for = [](const std::string& known) {
        const auto decision = plan_promotion(
            Host("m2").has("0-1-90,4294967293-2-5"), {Host("s1").has(cat("0-1-100", known))});
        return std::get<ReplicateFrom>(std::get<Plan>(decision).steps.front()).known_own.to_text();
    };
    EXPECT_EQ(asked_for(",4294967293-2-3"), "4294967293-2-3");
    EXPECT_EQ(asked_for(",4294967293-2-5"), "");
    EXPECT_EQ(asked_for(""), "") << "who knows nothing of a domain lets anybody in";
}

/// Of a cluster with durability=available in which m2 became the writer at 0-1-100.
PromotionRules with_last_writer_m2()
{
    PromotionRules rules;
    rules.record = WriterRecord();
    rules.record->writer = "m2";
    rules.record->opened = *Transactions::parse("0-1-100");
    return rules;
}

TEST(APromotionOfTheLastWriter, GoesOnWithoutWhatItHadOpenedWithout)
{
    const HostFacts m2 = Host("m2").has("0-1-100,0-2-110");
    const HostFacts s1 = Host("s1").has("0-1-105");
    auto rules = with_last_writer_m2();
    EXPECT_TRUE(std::holds_alternative<Refusal>(plan_promotion(m2, {s1}, rules)));
    rules.has_all_it_wrote = true;
    EXPECT_EQ(
        to_text(plan_promotion(m2, {s1}, rules)),
        "make the server writable\n"
        "take over the scheduled events\n"
        "# m2 was the last writer and still has all its transactions\n"
        "! s1 has 0-1-101..105, which m2 lacked during its time as the writer\n");
    const HostFacts followed_it = Host("s1").has("0-1-100,0-2-101,0-1-105");
    EXPECT_TRUE(std::holds_alternative<Refusal>(plan_promotion(m2, {followed_it}, rules)));
}

TEST(APromotionOfTheLastWriter, GoesOnWithoutWhatItHadLostBeforeItOpened)
{
    const HostFacts m2 = Host("m2").has("0-1-100,0-2-1000000003");
    const HostFacts s1 = Host("s1").has("0-1-100,0-2-101,0-1-105");
    auto rules = with_last_writer_m2();
    rules.has_all_it_wrote = true;
    EXPECT_TRUE(std::holds_alternative<Plan>(plan_promotion(m2, {s1}, rules)));
}

TEST(APromotionOfTheLastWriter, IsNotKeptBackByHostsThatDifferOnlyAmongThemselves)
{
    const std::string first = "00000000-0000-0000-0000-000000000001";
    const std::string second = "00000000-0000-0000-0000-000000000002";
    const HostFacts m1 = Host("m1").has_set(first + ":1-5," + second + ":1");
    const HostFacts s1 = Host("s1").has_set(first + ":1-6");
    const HostFacts with_all = Host("m2").has_set(first + ":1-9," + second + ":1");
    EXPECT_TRUE(std::holds_alternative<Plan>(plan_promotion(with_all, {m1, s1})));
    const HostFacts with_less = Host("m2").has_set(first + ":1-5");
    EXPECT_TRUE(std::holds_alternative<Refusal>(plan_promotion(with_less, {m1, s1})));
}

TEST(APromotionBesideTheLastWriter, GoesOnWithoutWhatThatOneHadOpenedWithout)
{
    const HostFacts m1 = Host("m1").has("0-1-100");
    const HostFacts m2 = Host("m2").has("0-1-100,0-2-110");
    const HostFacts s1 = Host("s1").has("0-1-105");
    auto rules = with_last_writer_m2();
    const auto decision = plan_promotion(m1, {m2, s1}, rules);
    ASSERT_TRUE(std::holds_alternative<Plan>(decision));
    EXPECT_EQ(
        std::get<Plan>(decision).possible_loss,
        std::vector<std::string>{
            "s1 has 0-1-101..105, which m2 lacked during its time as the writer"});
    rules.durability = Durability::lossless;
    EXPECT_TRUE(std::holds_alternative<Refusal>(plan_promotion(m1, {m2, s1}, rules)));
}

TEST(APromotionBesideTheLastWriter, SetsApartWhoHasLeftThatOne)
{
    const HostFacts m1 = Host("m1").has("0-1-105");
    const HostFacts m2 = Host("m2").has("0-1-100,0-2-110");
    const auto refusal = plan_promotion(m1, {m2}, with_last_writer_m2());
    ASSERT_TRUE(std::holds_alternative<Refusal>(refusal));
    EXPECT_TRUE(std::get<Refusal>(refusal).quarantine);
    const auto unknown = plan_promotion(m1, {m2});
    EXPECT_FALSE(std::get<Refusal>(unknown).quarantine);
}

TEST(AFormerWriter, AppliesWithoutWaitingForAReplica)
{
    HostFacts m2 = Host("m2").has("0-1-90").follows("m1").received("0-1-100").with_semi_sync();
    m2.facts->semi_sync.source_enabled = true;
    const auto plan = plan_promotion(m2, {dead_m1()});
    ASSERT_TRUE(std::holds_alternative<Plan>(plan));
    const auto& steps = std::get<Plan>(plan).steps;
    EXPECT_TRUE(std::holds_alternative<StopAcknowledgement>(steps.front()));
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What m2 does to become the writer without GTID. m1 is the old writer.
#include "tests/unit/model/following/place_scenario.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using Scenario = PositionPromotionScenario;
using Host = PositionHost;
using Rules = PositionRules;

std::string name_of(const testing::TestParamInfo<Scenario>& info)
{
    return info.param.name;
}

class APositionPromotion : public testing::TestWithParam<Scenario> {};

TEST_P(APositionPromotion, IsPlannedAs)
{
    const auto& [name, self, peers, rules, expected] = GetParam();
    EXPECT_EQ(to_text(plan_promotion(self, peers, rules)), expected);
}

INSTANTIATE_TEST_SUITE_P(
    PlannedMove,
    APositionPromotion,
    testing::Values(
        Scenario{
            "WaitsForTheOldWritersLastPlace",
            Host("m2").executed("m1", "3:700"),
            {Host("m1").log_at("3:900").executed("m2", "5:800"),
             Host("s1").executed("m1", "3:900")},
            Rules(),
            "wait until binlog.000003:900 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"},
        Scenario{
            "DoesNotWaitForADelay",
            Host("m2").executed("m1", "3:700").delayed(3600),
            {Host("m1").log_at("3:900")},
            Rules(),
            "apply the relay log without the replication delay\n"
            "stop replication\n"
            "start replication\n"
            "wait until binlog.000003:900 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"},
        Scenario{
            "StartsALinkThatStands",
            Host("m2").executed("m1", "3:700").stands(),
            {Host("m1").log_at("3:900")},
            Rules(),
            "start replication\n"
            "wait until binlog.000003:900 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"},
        Scenario{
            "StartsAnApplierThatStands",
            Host("m2").executed("m1", "3:700").applier_stopped(),
            {Host("m1").log_at("3:900")},
            Rules(),
            "start the replication SQL thread\n"
            "wait until binlog.000003:900 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"},
        Scenario{
            "LetsCommitsWaitWhereSemiSyncIsThere",
            Host("m2").executed("m1", "3:900").with_semi_sync(),
            {Host("m1").log_at("3:900")},
            Rules().lossless(),
            "wait until binlog.000003:900 of m1 is applied\n"
            "enable semi-synchronous replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"},
        Scenario{
            "BackToTheLastWriterNeedsNothing",
            Host("m2").log_at("5:800").executed("m1", "3:900").stands(),
            {Host("m1").executed("m2", "5:800"), Host("s1").executed("m2", "5:700")},
            Rules().last_writer("m2"),
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m2 was the last writer itself\n"},
        Scenario{
            "OfAnOpenHostIsDone",
            Host("m2").executed("m1", "3:900").open(),
            {Host("m1").log_at("3:900")},
            Rules(),
            "# m2 is already writable\n"},
        Scenario{
            "ForTheFirstTimeNeedsNothing",
            Host("m2"),
            {Host("m1"), Host("s1")},
            Rules().first_ever(),
            "make the server writable\n"
            "take over the scheduled events\n"},
        Scenario{
            "ForTheFirstTimeWaitsForItsSource",
            Host("m2").executed("m1", "3:700"),
            {Host("m1").log_at("3:900").executed("m2", "5:800"),
             Host("s1").executed("m1", "3:900")},
            Rules().first_ever(),
            "wait until binlog.000003:900 of m1 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"},
        Scenario{
            "LeavesASlaveThatItWasCaughtUpFrom",
            Host("m2").executed("s1", "7:100"),
            {Host("s1").log_at("7:400").executed("m1", "3:900").connecting()},
            Rules(),
            "wait until binlog.000007:400 of s1 is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "! the last writer m1 does not answer and may have committed transactions after binlog "
            "position binlog.000003:900 that no replica received\n"}),
    name_of);

INSTANTIATE_TEST_SUITE_P(
    Failover,
    APositionPromotion,
    testing::Values(
        Scenario{
            "WithAllEqualAppliesWhatWasReceived",
            Host("m2").executed("m1", "3:700").received("3:900").connecting(),
            {Host("m1").silent(), Host("s1").executed("m1", "3:900").connecting()},
            Rules(),
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "! the last writer m1 does not answer and may have committed transactions after binlog "
            "position binlog.000003:900 that no replica received\n"},
        Scenario{
            "StartsTheApplierFirst",
            Host("m2").executed("m1", "3:700").received("3:900").stands(),
            {Host("s1").executed("m1", "3:600").received("3:900").connecting()},
            Rules(),
            "start the replication SQL thread\n"
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "! the last writer m1 does not answer and may have committed transactions after binlog "
            "position binlog.000003:900 that no replica received\n"},
        Scenario{
            "BackToALosslessLastWriterThatMayLackWhatItWroteIsRefused",
            Host("m2").log_at("5:800").with_semi_sync(),
            {Host("m1").silent(), Host("s1").executed("m2", "5:700")},
            Rules().last_writer("m2").lossless(),
            "refuse: m1 does not answer and may hold acknowledged transactions that no other host "
            "has; bring that host back or fix it, or promote anyway and accept the loss: "
            "mmm_control promote --accept-loss m2\n"},
        Scenario{
            "BackToALosslessLastWriterThatHasAllMissesOneHostAtMost",
            Host("m2").log_at("5:800").with_semi_sync(),
            {Host("m1").silent(), Host("s1").executed("m2", "5:700")},
            Rules().last_writer("m2").lossless().has_all_it_wrote(),
            "enable semi-synchronous replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# m2 was the last writer itself\n"},
        Scenario{
            "OfALosslessClusterLosesNothing",
            Host("m2").executed("m1", "3:900").connecting().with_semi_sync(),
            {Host("m1").silent(), Host("s1").executed("m1", "3:900").connecting()},
            Rules().lossless(),
            "apply the rest of the relay log\n"
            "stop replication\n"
            "enable semi-synchronous replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# every commit that the last writer m1 acknowledged is also on another host\n"},
        Scenario{
            "OfALosslessClusterWithoutSemiSyncIsRefused",
            Host("m2").executed("m1", "3:900").connecting(),
            {Host("m1").silent(), Host("s1").executed("m1", "3:900").connecting()},
            Rules().lossless(),
            "refuse: durability=lossless needs semi-synchronous replication, which the server of "
            "m2 does not have; load its plugins, or set durability=available, with which a "
            "failover can lose commits\n"},
        Scenario{
            "OfALosslessClusterWithASilentSlaveIsRefused",
            Host("m2").executed("m1", "3:900").connecting().with_semi_sync(),
            {Host("m1").silent(), Host("s1").silent()},
            Rules().lossless(),
            "refuse: s1 does not answer and may hold acknowledged transactions that no other host "
            "has; bring that host back or fix it, or promote anyway and accept the loss: "
            "mmm_control promote --accept-loss m2\n"},
        Scenario{
            "CatchesUpFromASlaveThatIsAhead",
            Host("m2").executed("m1", "3:700").stands(),
            {Host("s1").log_at("7:400").executed("m1", "3:900").connecting()},
            Rules().catch_up_at("7:222"),
            "replicate from s1 (addr-s1) from binlog.000007:222 on\n"
            "wait until binlog.000007:400 of s1 is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# s1 received the binary log of m1 up to binlog.000003:900, m2 only up to "
            "binlog.000003:700\n"
            "! the last writer m1 does not answer and may have committed transactions after binlog "
            "position binlog.000003:900 that no replica received\n"},
        Scenario{
            "CatchesUpFromAMasterAndStaysThere",
            Host("m2").executed("m1", "3:700").stands(),
            {Host("m3").log_at("7:400").executed("m1", "3:900").connecting(),
             Host("s1").executed("m1", "3:800").connecting()},
            Rules().catch_up_at("7:222"),
            "replicate from m3 (addr-m3) from binlog.000007:222 on\n"
            "wait until binlog.000007:400 of m3 is applied\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m3 received the binary log of m1 up to binlog.000003:900, m2 only up to "
            "binlog.000003:700\n"
            "! the last writer m1 does not answer and may have committed transactions after binlog "
            "position binlog.000003:900 that no replica received\n"},
        Scenario{
            "WaitsForASlaveThatIsAheadToApply",
            Host("m2").executed("m1", "3:700").stands(),
            {Host("s1").log_at("7:400").executed("m1", "3:800").received("3:900").connecting()},
            Rules().catch_up_at("7:222"),
            "refuse: s1 received the binary log of m1 up to binlog.000003:900, m2 only up to "
            "binlog.000003:700; s1 is still applying its relay log\n"},
        Scenario{
            "TellsWhatASlaveHasThatCannotBeFetched",
            Host("m2").executed("m1", "3:700").stands(),
            {Host("s1").log_at("7:400").executed("m1", "3:900").connecting()},
            Rules().no_catch_up("the logs differ: X"),
            "start the replication SQL thread\n"
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "! s1 received the binary log of m1 up to binlog.000003:900, m2 only up to "
            "binlog.000003:700, and cannot fetch the rest from s1: the logs differ: X\n"
            "! the last writer m1 does not answer and may have committed transactions after binlog "
            "position binlog.000003:700 that no replica received\n"},
        Scenario{
            "OfALosslessClusterRefusesWhenThatCannotBeFetched",
            Host("m2").executed("m1", "3:700").stands().with_semi_sync(),
            {Host("s1").log_at("7:400").executed("m1", "3:900").connecting()},
            Rules().lossless().no_catch_up("the logs differ: X"),
            "refuse: s1 received the binary log of m1 up to binlog.000003:900, m2 only up to "
            "binlog.000003:700, and cannot fetch the rest from s1: the logs differ: X; bring that "
            "host back or fix it, or promote anyway and accept the loss: mmm_control promote "
            "--accept-loss m2\n"},
        Scenario{
            "OpensAllTheSameWhenTheOperatorAccepts",
            Host("m2").executed("m1", "3:700").stands().with_semi_sync(),
            {Host("s1").log_at("7:400").executed("m1", "3:900").connecting()},
            Rules().lossless().no_catch_up("the logs differ: X").accepted(),
            "start the replication SQL thread\n"
            "apply the rest of the relay log\n"
            "stop replication\n"
            "enable semi-synchronous replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# every commit that the last writer m1 acknowledged is also on another host\n"
            "! accepted by root on m2: s1 received the binary log of m1 up to binlog.000003:900, "
            "m2 only up to binlog.000003:700, and cannot fetch the rest from s1: the logs differ: "
            "X; bring that host back or fix it, or promote anyway and accept the loss: mmm_control "
            "promote --accept-loss m2\n"},
        Scenario{
            "TellsOfASlaveWhoseApplierBroke",
            Host("m2").executed("m1", "3:700").stands(),
            {Host("s1")
                 .log_at("7:400")
                 .executed("m1", "3:800")
                 .received("3:900")
                 .connecting()
                 .applier_stopped(1062, "duplicate")},
            Rules(),
            "start the replication SQL thread\n"
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "! s1 received the binary log of m1 up to binlog.000003:900, m2 only up to "
            "binlog.000003:700, and the replication SQL thread of s1 stopped before the end of its "
            "relay log\n"
            "! the last writer m1 does not answer and may have committed transactions after binlog "
            "position binlog.000003:700 that no replica received\n"},
        Scenario{
            "TellsOfASlaveThatReplicatesFromSomewhereElse",
            Host("m2").executed("m1", "3:900").connecting(),
            {Host("s1").executed("m3", "9:100")},
            Rules(),
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "! s1 replicates from addr-m3, so it cannot be compared with m1\n"
            "! the last writer m1 does not answer and may have committed transactions after binlog "
            "position binlog.000003:900 that no replica received\n"},
        Scenario{
            "TellsOfASlaveOfAServerThatWasReplaced",
            Host("m2").executed("m1", "3:900").connecting(),
            {Host("s1").executed("m1", "4:100").knows_another_source().connecting()},
            Rules(),
            "apply the rest of the relay log\n"
            "stop replication\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "! s1 replicated from another server at the address of m1, so its binlog position "
            "cannot be compared\n"
            "! the last writer m1 does not answer and may have committed transactions after binlog "
            "position binlog.000003:900 that no replica received\n"}),
    name_of);

INSTANTIATE_TEST_SUITE_P(
    Refused,
    APositionPromotion,
    testing::Values(
        Scenario{
            "WithAnApplierThatBroke",
            Host("m2").executed("m1", "3:700").received("3:900").applier_stopped(1032, "no row"),
            {Host("m1").log_at("3:900")},
            Rules(),
            "refuse: the replication SQL thread of m2 stopped with error 1032 (no row) at "
            "binlog.000003:700 of m1, before the end of its relay log (binlog.000003:900); repair "
            "replication on m2 or promote another host\n"},
        Scenario{
            "WithoutALink",
            Host("m2"),
            {Host("s1").executed("m1", "3:900").connecting()},
            Rules(),
            "refuse: m2 does not replicate, so without GTID it cannot be compared with m1; set up "
            "replication on m2, or promote another host\n"},
        Scenario{
            "ForTheFirstTimeWhenOthersReplicateFromSomewhereElse",
            Host("m2"),
            {Host("s1").executed("m1", "3:900").connecting()},
            Rules().first_ever(),
            "refuse: m2 does not replicate, so without GTID it cannot be compared with addr-m1; "
            "set up replication on m2, or promote another host\n"},
        Scenario{
            "WhenItNeverConnected",
            Host("m2").executed("m1", "3:4").never_connected(),
            {Host("m1").silent()},
            Rules(),
            "refuse: m2 was pointed at addr-m1 and never connected, so its binlog position cannot "
            "be trusted; start its replication, or mmm_clone m2\n"},
        Scenario{
            "WhenTheOldWriterWasRebuilt",
            Host("m2").executed("m1", "3:700").knows_another_source(),
            {Host("m1").log_at("3:900")},
            Rules(),
            "refuse: the server of m1 is not the one that m2 replicated from, so the stored binlog "
            "position is not valid; mmm_clone m2, or point it at m1 by hand\n"},
        Scenario{
            "WhenTheOldWriterHasLostItsLog",
            Host("m2").executed("m1", "3:700"),
            {Host("m1").log_at("1:120")},
            Rules(),
            "refuse: m1 no longer has the binary log that m2 applied up to binlog.000003:700 (the "
            "log was purged, reset or lost in a crash); mmm_clone m2\n"},
        Scenario{
            "WhenTheOldWriterCannotGive",
            Host("m2").executed("m1", "3:700").receiver_stopped(1236),
            {Host("m1").log_at("3:900")},
            Rules(),
            "refuse: m1 no longer has the binary log that m2 applied up to binlog.000003:700 (the "
            "log was purged, reset or lost in a crash); mmm_clone m2\n"},
        Scenario{
            "WhenTheOldWriterCannotGiveInTheWordsOfMysql8",
            Host("m2").executed("m1", "3:700").receiver_stopped(13114),
            {Host("m1").log_at("3:900")},
            Rules(),
            "refuse: m1 no longer has the binary log that m2 applied up to binlog.000003:700 (the "
            "log was purged, reset or lost in a crash); mmm_clone m2\n"},
        Scenario{
            "WhenItsSilentSourceIsNotTheLastWriter",
            Host("m2").executed("m3", "3:700").connecting(),
            {Host("m1").silent(), Host("s1").executed("m1", "3:900").connecting()},
            Rules(),
            "refuse: m2 replicates from addr-m3, which does not answer and is not the last writer "
            "m1, so missing transactions cannot be identified; promote a host that replicated from "
            "m1\n"},
        Scenario{
            "WhenASourceThatIsNotTheLastWriterStillApplies",
            Host("m2").executed("s1", "7:100"),
            {Host("s1").log_at("7:400").executed("m1", "3:800").received("3:900").connecting()},
            Rules(),
            "refuse: s1 is still applying its relay log from m1, up to binlog.000003:900\n"},
        Scenario{
            "WhenOthersRunWithGtid",
            Host("m2").executed("m1", "3:900"),
            {Host("m1").log_at("3:900").with_gtid()},
            Rules(),
            "refuse: m1 runs with GTID and m2 without, so their transactions cannot be compared; "
            "set the same gtid_mode on all hosts\n"},
        Scenario{
            "WhenItIsQuarantinedItself",
            Host("m2").executed("m1", "3:900").quarantined(),
            {Host("m1").log_at("3:900")},
            Rules(),
            "refuse: m2 is quarantined with transactions no other host has; to see them: "
            "mmm_control quarantine m2\n"}),
    name_of);

} // namespace
} // namespace mmm::model

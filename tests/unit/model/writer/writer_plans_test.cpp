// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How hosts follow the writer, and how the writer follows the other master.
#include "lib/model/promotion/obstacles.h"
#include "tests/unit/model/host/host_builder.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

struct Following {
    std::string name;
    HostFacts self;
    HostFacts writer;
    std::string expected;
};

void PrintTo(const Following& scenario, std::ostream* out)
{
    *out << scenario.name;
}

class AFollower : public testing::TestWithParam<Following> {};

TEST_P(AFollower, PlansTo)
{
    EXPECT_EQ(to_text(plan_follow(GetParam().self, GetParam().writer)), GetParam().expected);
}

const HostFacts m2_writer = Host("m2").has("0-1-100,0-2-110").open();

INSTANTIATE_TEST_SUITE_P(
    Scenarios,
    AFollower,
    testing::Values(
        Following{
            "DoNothingWhenItFollowsAlready",
            Host("s1").has("0-1-100,0-2-105").follows("m2").received("0-2-108"),
            m2_writer,
            "# s1 already replicates from m2\n"},
        Following{"StartFromScratch", Host("s1"), m2_writer, "replicate from m2 (addr-m2)\n"},
        Following{
            "LeaveADeadSource",
            Host("s1").has("0-1-100").follows("m1").connecting(),
            m2_writer,
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"},
        Following{
            "LeaveALivingSource",
            Host("s1").has("0-1-100,0-2-103").follows("m1"),
            m2_writer,
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"},
        Following{
            "FetchAgainWhatTheNewWriterHas",
            Host("s1").has("0-1-90").follows("m1").received("0-1-100").connecting(),
            m2_writer,
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"},
        Following{
            "ReturnAsTheOldWriterWithoutADifference",
            Host("m1").has("0-1-100"),
            m2_writer,
            "replicate from m2 (addr-m2)\n"},
        Following{
            "ReturnWithTheLinkOfTheRing",
            Host("m1").has("0-1-100").follows("m2").receiver_stopped().applier_stopped(),
            m2_writer,
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"},
        Following{
            "StartAnApplierThatStandsStill",
            Host("s1").has("0-1-90").follows("m2").received("0-2-110").applier_stopped(),
            m2_writer,
            "start the replication SQL thread\n"},
        Following{
            "StayApartWithWhatTheWriterHasLost",
            Host("s1").has("0-2-105").follows("m2").receiver_stopped(
                1236,
                "Got fatal error 1236 from master when reading data from binary log: 'The "
                "binlog on the master is missing the GTID 0-2-105 requested by the slave (even "
                "though both a prior and a subsequent sequence number does exist), and GTID "
                "strict mode is enabled'"),
            Host("m2").has("0-2-1000000007").open(),
            "quarantine: s1 has transactions that the writer m2 lacks: 0-2-105; they are kept on "
            "this host, and the writer refuses it as a replica; to see them: mmm_control "
            "quarantine s1\n"},
        Following{
            "KeepTheRelayLogWhenOnlyTheReceiverStopped",
            Host("s1").has("0-1-100").follows("m2").receiver_stopped(),
            m2_writer,
            "start replication\n"},
        Following{
            "TurnALinkByPositionIntoOneByGtid",
            Host("s1").has("0-1-100").follows("m2").by_position(),
            m2_writer,
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"},
        Following{
            "NotLoseARelayLogThatNobodyCanRead",
            Host("s1").has("0-1-100").follows("m1").by_position().connecting(),
            m2_writer,
            "refuse: s1 replicates from addr-m1 by binlog position, so its relay log may hold "
            "unknown transactions; apply the relay log (START SLAVE SQL_THREAD), then RESET SLAVE "
            "ALL\n"},
        Following{
            "GoOnWhereApplyingAKeptRelayLogWasInterrupted",
            Host("s1")
                .has("0-1-90")
                .follows("m1")
                .by_position()
                .received("0-1-100")
                .first_unapplied_at("relay.000002", 400)
                .receiver_stopped()
                .applier_stopped(),
            m2_writer,
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"},
        Following{
            "FetchAgainWhatARelayLogHeldThatCannotBeOpened",
            Host("s1")
                .has("0-1-100")
                .follows("m2")
                .receiver_stopped()
                .applier_stopped()
                .lost_relay_log(),
            m2_writer,
            "stop replication\n"
            "remove the replication settings\n"
            "replicate from m2 (addr-m2)\n"
            "# the server of s1 cannot open its relay log; those transactions are fetched again "
            "from m2\n"},
        Following{
            "NotLoseARelayLogOfAnotherThatCannotBeOpened",
            Host("s1")
                .has("0-1-100")
                .follows("m1")
                .receiver_stopped()
                .applier_stopped()
                .lost_relay_log(),
            m2_writer,
            "refuse: the server of s1 cannot open its relay log from addr-m1, which may hold "
            "unapplied transactions; save what you need of the relay log files, then RESET SLAVE "
            "ALL\n"},
        Following{
            "QuarantineItselfWithWritesTheWriterLacks",
            Host("m1").has("0-1-105"),
            m2_writer,
            "quarantine: m1 has transactions that the writer m2 lacks: 0-1-101..105; they are kept "
            "on this host and not replicated; to see them: mmm_control quarantine m1\n"},
        Following{
            "QuarantineItselfEvenWhileReplicationRuns",
            Host("m1").has("0-1-100,0-2-105,0-1-106").follows("m2"),
            m2_writer,
            "quarantine: m1 has transactions that the writer m2 lacks: 0-1-106; they are kept on "
            "this host and not replicated; to see them: mmm_control quarantine m1\n"},
        Following{
            "QuarantineARelayLogTheWriterLacks",
            Host("s1").has("0-1-90").follows("m1").received("0-1-105").connecting(),
            m2_writer,
            "quarantine: s1 received transactions that the writer m2 lacks: 0-1-101..105; its "
            "relay log is kept and replication stays stopped; to see them: mmm_control quarantine "
            "s1\n"},
        Following{
            // 0-1-105 is not what m2 has as 0-2-105, although m2 is at a higher number.
            "NotTakeAnotherTransactionOfThatNumberForItsOwn",
            Host("s1").has("0-1-100").follows("m1").received("0-1-105").connecting(),
            Host("m2").has("0-1-104,0-2-110").open(),
            "quarantine: s1 received transactions that the writer m2 lacks: 0-1-105; its "
            "relay log is kept and replication stays stopped; to see them: mmm_control "
            "quarantine s1\n"},
        Following{
            "QuarantineASlaveThatWroteItself",
            Host("s1").has("0-1-100,0-11-101").follows("m1"),
            Host("m1").has("0-1-105").open(),
            "quarantine: s1 has transactions that the writer m1 lacks: 0-11-101; they are kept on "
            "this host and not replicated; to see them: mmm_control quarantine s1\n"},
        Following{
            "FollowAWriterThatWasMadeFromACopy",
            // Of what m2 wrote once, m1 knows nothing but the data.
            Host("m2").has("0-2-50,0-1-100"),
            Host("m1").copied_at("0-1-90").has("0-1-105").open(),
            "replicate from m1 (addr-m1)\n"},
        Following{
            "FollowAWriterThatWasJustMadeFromACopy",
            Host("m2").has("0-2-50,0-1-90"),
            Host("m1").copied_at("0-1-90").open(),
            "replicate from m1 (addr-m1)\n"},
        Following{
            "TellWhyItCannot",
            Host("s1").has("0-1-100"),
            Host("m2").silent("connection refused"),
            "refuse: could not reach the server of the writer m2: connection refused\n"},
        Following{
            // Compared with a host that is not the writer, its data would look like a difference.
            "NotJudgeItselfByAHostThatIsNotOpen",
            Host("s1").has("0-1-100,0-2-110").follows("m2"),
            Host("m1").has("0-1-100"),
            "refuse: m1 is not writable, so no host is made its replica\n"},
        Following{
            "NotFollowWhileItIsOpenItself",
            Host("m1").has("0-1-100").open(),
            m2_writer,
            "refuse: m1 is writable, so it is not made a replica; demote it before it replicates "
            "from m2\n"}),
    [](const testing::TestParamInfo<Following>& example) { return example.param.name; });

class AReplicaOfALostWriter : public testing::TestWithParam<Following> {};

TEST_P(AReplicaOfALostWriter, TurnsToTheNextOneBeforeThatOpens)
{
    EXPECT_EQ(
        to_text(Decision{plan_turn(GetParam().self, GetParam().writer)}), GetParam().expected);
}

INSTANTIATE_TEST_SUITE_P(
    Scenarios,
    AReplicaOfALostWriter,
    testing::Values(
        Following{
            "WhenBothHaveAppliedAll",
            Host("s1").has("0-1-100").follows("m1"),
            Host("m2").has("0-1-100"),
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"
            "# m2 has all transactions of s1\n"},
        Following{
            "NotWhileItHasToApply",
            Host("s1").has("0-1-90").follows("m1").received("0-1-100"),
            Host("m2").has("0-1-100"),
            ""},
        Following{
            "NotWhileTheNextOneLacksSomething",
            Host("s1").has("0-1-101").follows("m1"),
            Host("m2").has("0-1-100"),
            ""},
        Following{
            "NotWhenTheNextOneHasWhatTheWriterDidNotWrite",
            Host("s1").has("0-1-100").follows("m1"),
            Host("m2").has("0-1-100,4294967293-2-1"),
            ""},
        Following{
            "NotWhenItFollowsAlready",
            Host("s1").has("0-1-100").follows("m2"),
            Host("m2").has("0-1-100"),
            ""},
        Following{
            "NotWhenTheNextOneDoesNotAnswer",
            Host("s1").has("0-1-100").follows("m1"),
            Host("m2").silent("connection refused"),
            ""}),
    [](const testing::TestParamInfo<Following>& example) { return example.param.name; });

struct Ring {
    std::string name;
    HostFacts self;
    std::vector<HostFacts> peers;
    std::string expected;
};

void PrintTo(const Ring& scenario, std::ostream* out)
{
    *out << scenario.name;
}

class TheWriter : public testing::TestWithParam<Ring> {};

TEST_P(TheWriter, ClosesTheRing)
{
    EXPECT_EQ(to_text(Decision{plan_ring(GetParam().self, GetParam().peers)}), GetParam().expected);
}

const HostFacts m1_writer = Host("m1").has("0-1-100").open();

INSTANTIATE_TEST_SUITE_P(
    Scenarios,
    TheWriter,
    testing::Values(
        Ring{
            "WithTheMasterThatFollowsCleanly",
            m1_writer,
            {Host("s1").has("0-1-100").follows("m1"), Host("m2").has("0-1-100").follows("m1")},
            "replicate from m2 (addr-m2)\n"
            "# the other master m2 replicates from the writer and has not diverged\n"},
        Ring{
            "WithAMasterThatLags",
            m1_writer,
            {Host("m2").has("0-1-60").follows("m1").received("0-1-90")},
            "replicate from m2 (addr-m2)\n"
            "# the other master m2 replicates from the writer and has not diverged\n"},
        Ring{
            "WithAMasterThatIsRefusedForWhatItWroteByItself",
            Host("m1").has("0-1-100,4294967293-2-1").open(),
            {Host("m2").has("0-1-90,4294967293-2-2").follows("m1").receiver_stopped(1236)},
            "replicate from m2 (addr-m2)\n"
            "# the other master m2 can replicate once the writer has fetched that master's local "
            "transactions\n"},
        Ring{
            "NotWithAMasterThatIsRefusedForAnythingElse",
            m1_writer,
            {Host("m2").has("0-1-90").follows("m1").receiver_stopped(1236)},
            ""},
        Ring{
            "InPlaceOfALinkThatStandsStill",
            Host("m1").has("0-1-100").open().follows("m2").receiver_stopped().applier_stopped(),
            {Host("m2").has("0-1-100").follows("m1")},
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"
            "# the other master m2 replicates from the writer and has not diverged\n"},
        Ring{
            "InPlaceOfALinkToALostHost",
            Host("m1").has("0-1-100").open().follows("m3").connecting(),
            {Host("m2").has("0-1-100").follows("m1")},
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"
            "# the other master m2 replicates from the writer and has not diverged\n"},
        Ring{
            "InPlaceOfALinkWithAWrongPassword",
            Host("m1").has("0-1-100").open().follows("m2").receiver_stopped(1045).connecting(),
            {Host("m2").has("0-1-100").follows("m1")},
            "stop replication\n"
            "replicate from m2 (addr-m2)\n"
            "# the other master m2 replicates from the writer and has not diverged\n"},
        Ring{
            "OnceOnly",
            Host("m1").has("0-1-100").open().follows("m2"),
            {Host("m2").has("0-1-100").follows("m1")},
            ""},
        Ring{
            "NotWithAMasterThatHasMore",
            m1_writer,
            {Host("m2").has("0-1-100,0-2-101").follows("m1")},
            ""},
        Ring{
            "WithAMasterThatWroteWhileItWasClosed",
            m1_writer,
            {Host("m2").has("0-1-100,4294967293-2-3").follows("m1")},
            "replicate from m2 (addr-m2)\n"
            "# the other master m2 replicates from the writer and has not diverged\n"},
        Ring{
            "NotWithAMasterThatFollowsAnother",
            m1_writer,
            {Host("m2").has("0-1-100").follows("m3")},
            ""},
        Ring{
            "NotWithAMasterWhoseApplierStandsStill",
            m1_writer,
            {Host("m2").has("0-1-90").follows("m1").applier_stopped()},
            ""},
        Ring{
            "NotWithAMasterThatDoesNotReachIt",
            m1_writer,
            {Host("m2").has("0-1-100").follows("m1").connecting()},
            ""},
        Ring{"NotWithAMasterThatFollowsNobody", m1_writer, {Host("m2").has("0-1-100")}, ""},
        Ring{
            "NotWithAMasterThatIsOpen",
            m1_writer,
            {Host("m2").has("0-1-100").follows("m1").open()},
            ""},
        Ring{
            "NotWithAQuarantinedMaster",
            m1_writer,
            {Host("m2").has("0-1-100").follows("m1").quarantined()},
            ""},
        Ring{
            "NotWithAMasterThatDoesNotAnswer",
            m1_writer,
            {Host("m2").silent("connection refused")},
            ""},
        Ring{"NotWithASlave", m1_writer, {Host("s1").has("0-1-100").follows("m1")}, ""},
        Ring{"NotWithNobody", m1_writer, {}, ""}),
    [](const testing::TestParamInfo<Ring>& example) { return example.param.name; });

TEST(ARing, IsNotBegunWhereTheWriterWouldWaitForItsOnlyReplica)
{
    HostFacts m1 = m1_writer;
    m1.facts->semi_sync.waits_alone = true;
    m1.facts->semi_sync.replicas = 1;
    const auto begins_ring = [&m1](const std::string& own) {
        const HostFacts m2 = Host("m2").has("0-1-100," + own).follows("m1");
        return !plan_ring(m1, {m2}).steps.empty();
    };
    EXPECT_TRUE(begins_ring("4294967293-2-1"));
    EXPECT_FALSE(begins_ring("4294967293-2-2"));
    m1.facts->semi_sync.replicas = 2;
    EXPECT_TRUE(begins_ring("4294967293-2-2"));
}

TEST(ARing, ResumesAtTheOtherMastersPositionIfThatMasterRefusesTheWriter)
{
    const auto start = [](int error, const std::string& other_has) {
        const HostFacts m1 =
            Host("m1").has("0-2-50,0-1-100").open().follows("m2").receiver_stopped(error);
        const auto plan = plan_ring(m1, {Host("m2").has(other_has).follows("m1")});
        return std::get<ReplicateFrom>(plan.steps.back()).known_own.to_text();
    };
    EXPECT_EQ(start(1236, "0-2-50,0-1-100"), "0-1-100");
    EXPECT_EQ(start(1236, "0-2-50,0-1-90,4294967293-2-3"), "0-1-90");
    EXPECT_EQ(start(1236, "0-2-40"), "") << "the writer would execute 0-2-41..50 again";
    EXPECT_EQ(start(1045, "0-2-50,0-1-90"), "");
}

TEST(WhatAClosedServerWrote, IsNoDivergence)
{
    const HostFacts m1 = Host("m1").has("0-1-105");
    const HostFacts m2 = Host("m2").has("0-1-100,4294967293-2-4");
    const HostFacts of_a_writer = Host("m2").has("0-1-100,7-2-4");
    EXPECT_EQ(any_divergence({&m1, &m2}), std::nullopt);
    EXPECT_NE(any_divergence({&m1, &of_a_writer}), std::nullopt);
}

TEST(WhatASlaveOfMysqlWrote, IsNoDivergence)
{
    const std::string writers = "00000000-0000-0000-0000-000000000001:";
    const std::string own = "00000000-0000-0000-0000-00000000000b:1";
    const HostFacts m2 = Host("m2").has_set(writers + "1-105");
    const HostFacts s1 = Host("s1").has_set(writers + "1-100," + own);
    const HostFacts m1 = Host("m1").has_set(writers + "1-100," + own);
    EXPECT_EQ(any_divergence({&m2, &s1}), std::nullopt);
    EXPECT_NE(any_divergence({&m2, &m1}), std::nullopt) << "a master passes on what it has";
    const HostFacts ahead = Host("s1").has_set(writers + "1-105," + own);
    EXPECT_EQ(any_divergence({&m1, &ahead}), std::nullopt) << "both have what the slave wrote";
}

TEST(WhatTheWritersCommitsWaitFor, IsNoDivergence)
{
    const std::string writers = "00000000-0000-0000-0000-000000000002:";
    const HostFacts s1 = Host("s1").has_set(writers + "1-104");
    HostFacts m2 = Host("m2").has_set(writers + "1-100").open();
    m2.facts->semi_sync.waiting = 1; // MySQL counts only the leader of a group commit
    m2.facts->committing = *Transactions::parse(writers + "101-103");
    EXPECT_EQ(std::get<Refusal>(plan_follow(s1, m2)).extra, writers + "104");
    m2.facts->committing = *Transactions::parse(writers + "101-104");
    EXPECT_TRUE(std::holds_alternative<Plan>(plan_follow(s1, m2)));
    const HostFacts others = Host("s1").has_set("00000000-0000-0000-0000-000000000001:1");
    EXPECT_TRUE(std::holds_alternative<Refusal>(plan_follow(others, m2)));
}

/// Restarted: it received up to 0-1-102 and had not applied the last two.
Host restarted()
{
    return Host("s1")
        .has("0-1-100")
        .follows("m1")
        .received("0-1-102")
        .receiver_stopped()
        .applier_stopped()
        .first_unapplied_at("relay.000002", 400);
}

TEST(ASalvage, AppliesWhatWasReceivedAndForgetsTheSource)
{
    const auto plan = plan_salvage(restarted());
    ASSERT_TRUE(plan);
    EXPECT_EQ(
        to_text(Decision{*plan}),
        "apply the existing relay log from relay.000002:400\n"
        "wait until 0-1-102 of the relay log is applied\n"
        "stop replication\n"
        "remove the replication settings\n"
        "# there is no writer, and other hosts can fetch only applied transactions from s1\n");
}

TEST(ASalvage, LeavesOtherLinksAlone)
{
    EXPECT_FALSE(plan_salvage(Host("s1").has("0-1-100")));
    EXPECT_FALSE(plan_salvage(Host("s1").has("0-1-100").follows("m1").received("0-1-102")));
    EXPECT_FALSE(plan_salvage(restarted().received("0-1-100")));
    EXPECT_FALSE(plan_salvage(restarted().applier_stopped(1062, "Duplicate entry")));
    EXPECT_FALSE(plan_salvage(restarted().delayed(3600)));
}

TEST(AStep, IsToldInWords)
{
    EXPECT_EQ(
        to_text(Step{WaitUntilApplied{*Transactions::parse("0-1-7"), "m1"}}),
        "wait until 0-1-7 of m1 is applied");
    EXPECT_EQ(to_text(Decision{Refusal{"no way", false}}), "refuse: no way\n");
    EXPECT_EQ(to_text(Decision{Refusal{"no way", true}}), "quarantine: no way\n");
}

TEST(AFormerWriterOfMysql, NeverGetsBackWhatItHasLostOfItsOwn)
{
    const std::string former = "00000000-0000-0000-0000-0000000000aa";
    WriterRecord own;
    own.identity = {1, former};
    const auto with_up_to = [&](const std::string& host, const std::string& last) {
        return Host(host).has_set(former + ":1-" + last);
    };
    const HostFacts writer = with_up_to("m2", "52").open();
    EXPECT_EQ(
        lacks_own_writes(with_up_to("m1", "51"), writer, own),
        "m1 has lost transactions of its own that the writer m2 has: " + former +
            ":52; replication does not bring them back; mmm_clone m1");
    EXPECT_FALSE(lacks_own_writes(with_up_to("m1", "52"), writer, own));
    EXPECT_FALSE(lacks_own_writes(with_up_to("m1", "51").numbered(7), writer, own));
    EXPECT_FALSE(lacks_own_writes(with_up_to("m1", "51"), with_up_to("m2", "52"), own))
        << "not open";
    EXPECT_FALSE(lacks_own_writes(with_up_to("m1", "51"), writer, std::nullopt));
    HostFacts reverted = with_up_to("m1", "51");
    reverted.facts->identity.uuid = former;
    EXPECT_TRUE(lacks_own_writes(reverted, writer, std::nullopt)) << "a snapshot has the same UUID";
}

TEST(AReplicaThatConnects, IsCutOffOnceItHasAppliedAll)
{
    const auto is_cut_off = [](const HostFacts& host) {
        return is_cut_off_from_source(*host.facts);
    };
    auto replica = Host("m2").has("0-1-10").follows("m1");
    EXPECT_FALSE(is_cut_off(replica));
    EXPECT_TRUE(is_cut_off(replica.connecting()));
    EXPECT_FALSE(is_cut_off(replica.received("0-1-11")));
}

} // namespace
} // namespace mmm::model

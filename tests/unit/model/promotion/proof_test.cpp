// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether m2 may become the writer, by what clients were told and who can have it. m1 is the last
// writer.
#include "lib/base/cat.h"
#include "lib/model/promotion/decide.h"
#include "tests/unit/model/host/host_builder.h"

#include <gtest/gtest.h>

#include <functional>

namespace mmm::model {
namespace {

constexpr const char* give_up = "; bring that host back, or promote anyway and accept the loss: "
                                "mmm_control promote --accept-loss m2\n";
constexpr const char* both_are_silent =
    "refuse: m1 does not answer and may hold acknowledged transactions that no other host has; "
    "bring that host back. Also, s1 does not answer and may hold acknowledged transactions that no "
    "other host has";
constexpr const char* opens = "enable semi-synchronous replication\n"
                              "make the server writable\n"
                              "take over the scheduled events\n";

WriterRecord record_of_m1(Durability durability)
{
    WriterRecord record;
    record.move = 7;
    record.writer = "m1";
    record.identity.server_id = 1;
    record.durability = durability;
    record.opened = *Transactions::parse("0-1-50");
    return record;
}

PromotionRules lossless()
{
    PromotionRules rules;
    rules.durability = Durability::lossless;
    rules.record = record_of_m1(Durability::lossless);
    rules.hosts = {"m1", "m2", "s1"};
    return rules;
}

PromotionRules with(PromotionRules rules, const std::function<void(PromotionRules&)>& change)
{
    change(rules);
    return rules;
}

void make_m2_the_last_writer(PromotionRules& rules)
{
    rules.record->writer = "m2";
    rules.record->identity.server_id = 2;
}

/// m2 itself was the last writer, and nothing that it wrote got lost.
PromotionRules of_the_last_writer()
{
    return with(lossless(), [](PromotionRules& rules) {
        make_m2_the_last_writer(rules);
        rules.has_all_it_wrote = true;
    });
}

PromotionRules available()
{
    auto rules = lossless();
    rules.durability = Durability::available;
    rules.record = record_of_m1(Durability::available);
    return rules;
}

HostFacts m2()
{
    return Host("m2").has("0-1-100").with_semi_sync();
}

TEST(TheUnreadRelayLogOfADelayedSlave, IsReadOnlyIfNoBoundOfItsAcknowledgementsIsKnown)
{
    HostFacts slave =
        Host("s2").has("0-1-10").follows("m1").delayed(86400).receiver_stopped().applier_stopped();
    slave.unread = true;
    PromotionInputs inputs{
        .self = m2(),
        .peers = {Host("m1").silent("connection refused"), Host("s1").has("0-1-100"), slave},
        .rules = lossless()};
    inputs.rules.hosts.emplace_back("s2");
    const auto is_needed = [&] {
        return needs_unread_relay_log(inputs, decide_promotion(inputs, {}, false, 0));
    };
    EXPECT_TRUE(is_needed());
    inputs.rules.departed["s2"] = *Transactions::parse("0-1-60");
    EXPECT_FALSE(is_needed());
    inputs.peers.back().facts->link->delay_seconds = 0;
    EXPECT_TRUE(is_needed()) << "another replica may have more than the candidate";
}

TEST(ACandidate, IsRefusedForALocalWriteThatTheWriterHasOvertaken)
{
    PromotionInputs inputs{
        .self = m2(),
        .peers = {Host("m1").silent("connection refused"), Host("s1").has("0-1-100")},
        .rules = lossless()};
    EXPECT_TRUE(std::holds_alternative<Plan>(decide_promotion(inputs, {}, false, 0).decision));
    inputs.rules.local_writes = "rows of (app.accounts) (4294967293-2-1)";
    EXPECT_NE(
        to_text(decide_promotion(inputs, {}, false, 0).decision).find("somebody has written on m2"),
        std::string::npos);
}

TEST(ARefusalThatCanBeOverridden, NamesAllThatWouldBeGivenUp)
{
    PromotionInputs inputs{
        .self = m2(),
        .peers = {Host("m1").silent("connection refused"), Host("s1").silent("timed out")},
        .rules = lossless()};
    inputs.rules.has_inherited_data = true;
    EXPECT_EQ(
        std::get<Refusal>(decide_promotion(inputs, {}, false, 0).decision).reason,
        cat("m2 ",
            inherited_data_words,
            "; while m1 is the writer, run mmm_control compare or mmm_clone m2. Also, s1 does not "
            "answer and may hold acknowledged transactions that no other host has; bring that host "
            "back, or promote anyway and accept the loss: mmm_control promote --accept-loss m2"));
}

HostFacts silent(const std::string& name)
{
    return Host(name).silent("connection refused");
}

HostFacts with_lost_relay_log(const std::string& name, const std::string& source)
{
    return Host(name)
        .has("0-1-100")
        .with_semi_sync()
        .follows(source)
        .receiver_stopped()
        .applier_stopped()
        .lost_relay_log();
}

HostFacts s1(const std::string& state)
{
    return Host("s1").has(state);
}

struct Scenario {
    std::string name;
    HostFacts self;
    std::vector<HostFacts> peers;
    PromotionRules rules;
    std::string expected;
};

void PrintTo(const Scenario& scenario, std::ostream* out)
{
    *out << scenario.name;
}

class AProof : public testing::TestWithParam<Scenario> {};

TEST_P(AProof, Decides)
{
    const auto& given = GetParam();
    EXPECT_EQ(to_text(plan_promotion(given.self, given.peers, given.rules)), given.expected);
}

std::string name_of(const testing::TestParamInfo<Scenario>& info)
{
    return info.param.name;
}

INSTANTIATE_TEST_SUITE_P(
    Lossless,
    AProof,
    testing::Values(
        Scenario{
            "TheDeadWriterMattersNotWhenEveryReplicaAnswers",
            m2(),
            {silent("m1"), s1("0-1-100")},
            lossless(),
            std::string(opens) +
                "# m1 did not answer: connection refused\n"
                "# every commit that the last writer m1 acknowledged is also on another host\n"},
        Scenario{
            "AReplicaThatIsSilentMayHaveAcknowledged",
            m2(),
            {silent("m1"), silent("s1")},
            lossless(),
            std::string(
                "refuse: s1 does not answer and may hold acknowledged transactions that no "
                "other host has") +
                give_up},
        Scenario{
            "AReplicaThatTheClusterDoesNotRunMayHaveAcknowledgedTheSame",
            m2(),
            {silent("m1")},
            lossless(),
            std::string(
                "refuse: s1 does not answer and may hold acknowledged transactions that no "
                "other host has") +
                give_up},
        Scenario{
            "TheLastWriterItselfHasAllThatItWrote",
            m2(),
            {silent("m1"), s1("0-1-100")},
            of_the_last_writer(),
            std::string(opens) + "# m1 did not answer: connection refused\n"
                                 "# m2 was the last writer and still has all its transactions\n"},
        Scenario{
            "TheLastWriterItselfNeedsNoRelayLogThatNobodyCanRead",
            m2(),
            {Host("m1").unread("the server shows nothing of it"), s1("0-1-100")},
            of_the_last_writer(),
            std::string(opens) + "# m1 did not answer: the server shows nothing of it\n"
                                 "# m2 was the last writer and still has all its transactions\n"},
        Scenario{
            "TheLastWriterItselfNeedNotWaitUntilAllOthersHaveApplied",
            m2(),
            {Host("m1").has("0-1-90").follows("m2").by_position().receiver_stopped(),
             Host("s1").has("0-1-90").follows("m2").by_position().receiver_stopped()},
            of_the_last_writer(),
            std::string(opens) + "# m2 was the last writer and still has all its transactions\n"},
        Scenario{
            "TheLastWriterItselfForgetsARelayLogOfItsOwnThatItCannotOpen",
            Host("m2")
                .has("0-1-100")
                .with_semi_sync()
                .follows("m1")
                .receiver_stopped()
                .applier_stopped()
                .lost_relay_log(),
            {Host("m1").has("0-1-100,0-2-101").follows("m2"), s1("0-1-100")},
            of_the_last_writer(),
            "stop replication\n"
            "remove the replication settings\n"
            "replicate from m1 (addr-m1)\n"
            "wait until 0-2-101 of m1 is applied\n"
            "stop replication\n"
            "enable semi-synchronous replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# the server of m2 cannot open its relay log, so the relay log is discarded\n"
            "# m1 is 1 transaction ahead (0-2-101)\n"},
        Scenario{
            "TheRelayLogOfTheLastWriterDoesNotMatterWhenAllAnswer",
            m2(),
            {with_lost_relay_log("m1", "m2"), s1("0-1-100")},
            lossless(),
            opens},
        Scenario{
            "TheLastWriterOpensDespiteItsRelayLogWhenAllAnswer",
            with_lost_relay_log("m2", "m1"),
            {Host("m1").has("0-1-100").follows("m2"), s1("0-1-100")},
            with(lossless(), make_m2_the_last_writer),
            "stop replication\n"
            "remove the replication settings\n" +
                std::string(opens) +
                "# the server of m2 cannot open its relay log, so the relay log is discarded\n"},
        Scenario{
            "TheRelayLogOfTheLastWriterMattersWhileALaterWriterMayBeSilent",
            with_lost_relay_log("m2", "m1"),
            {silent("m1"), s1("0-1-100")},
            with(lossless(), make_m2_the_last_writer),
            "refuse: the relay log of m2 was not read to its end, so it may hold unknown "
            "transactions (could not open it); if the relay log is just long, raise the time-out "
            "of promote (a third of it is for reading); or on that host apply the relay log (START "
            "SLAVE SQL_THREAD) or discard it (RESET SLAVE ALL)\n"},
        Scenario{
            "ARelayLogThatNobodyCanReadMayHaveTheRestOfAnotherWriter",
            m2(),
            {silent("m1"), Host("s1").unread("the server shows nothing of it")},
            lossless(),
            "refuse: the relay log of s1 was not read to its end, so it may hold unknown "
            "transactions (the server shows nothing of it); if the relay log is just long, raise "
            "the time-out of promote (a third of it is for reading); or on that host apply the "
            "relay log (START SLAVE SQL_THREAD) or discard it (RESET SLAVE ALL)\n"},
        Scenario{
            "TheLastWriterItselfProvesNothingWhileTwoHostsAreSilent",
            m2(),
            {silent("m1"), silent("s1")},
            of_the_last_writer(),
            std::string(both_are_silent) + give_up},
        Scenario{
            "TheLastWriterItselfNeedsNobodyWhoLeftWithLess",
            m2(),
            {silent("m1"), silent("s1")},
            with(
                of_the_last_writer(),
                [](PromotionRules& rules) {
                    rules.departed["m1"] = *Transactions::parse("0-1-80");
                }),
            std::string(opens) + "# m1 did not answer: connection refused\n"
                                 "# s1 did not answer: connection refused\n"
                                 "# m2 was the last writer and still has all its transactions\n"},
        Scenario{
            "TheLastWriterWhoseDataMayLackSomethingProvesNothing",
            m2(),
            {silent("m1"), s1("0-1-100")},
            with(lossless(), make_m2_the_last_writer),
            std::string(
                "refuse: m1 does not answer and may hold acknowledged transactions that no "
                "other host has") +
                give_up},
        Scenario{
            "AReplicaThatLeftWithLessDoesNotMatter",
            m2(),
            {silent("m1")},
            with(
                lossless(),
                [](PromotionRules& rules) {
                    rules.departed["s1"] = *Transactions::parse("0-1-80");
                }),
            std::string(opens) +
                "# m1 did not answer: connection refused\n"
                "# every commit that the last writer m1 acknowledged is also on another host\n"
                "# s1 left the cluster earlier, with no transaction that m2 lacks\n"},
        Scenario{
            "AReplicaThatLeftWithMoreDoesMatter",
            m2(),
            {silent("m1")},
            with(
                lossless(),
                [](PromotionRules& rules) {
                    rules.departed["s1"] = *Transactions::parse("0-1-120");
                }),
            std::string(
                "refuse: s1 does not answer and may hold acknowledged transactions that no "
                "other host has") +
                give_up},
        Scenario{
            "TheWritersOwnWordSettlesIt",
            m2(),
            {Host("m1").has("0-1-100"), silent("s1")},
            with(
                lossless(),
                [](PromotionRules& rules) { rules.closed = *Transactions::parse("0-1-100"); }),
            std::string(opens) +
                "# s1 did not answer: connection refused\n"
                "# m2 will have applied all transactions of m1 before it accepts writes\n"},
        Scenario{
            "TheWritersOwnWordCountsWhenItIsGoneSince",
            m2(),
            {silent("m1"), s1("0-1-100")},
            with(
                lossless(),
                [](PromotionRules& rules) { rules.closed = *Transactions::parse("0-1-110"); }),
            std::string(
                "refuse: m1 became read-only with transactions that no reachable host has "
                "(0-1-110)") +
                give_up},
        Scenario{
            "WhatAWriterThatDidNotWaitAcknowledgedIsUnknown",
            m2(),
            {silent("m1"), s1("0-1-100")},
            with(
                lossless(),
                [](PromotionRules& rules) { rules.record = record_of_m1(Durability::available); }),
            std::string(
                "refuse: the last writer m1 does not answer and may have committed "
                "transactions after 0-1-100 that no replica received") +
                give_up},
        Scenario{
            "AHostThatWasAwayDoesNotTakeItsOldDataForTheLatest",
            Host("m2").has("0-1-40").with_semi_sync(),
            {silent("m1"), s1("0-1-40")},
            lossless(),
            std::string(
                "refuse: neither m2 nor any host that answers has the transactions that "
                "the last writer m1 had when it became writable (0-1-50)") +
                give_up},
        Scenario{
            "WhatAReplicaHasIsFetchedAndCounts",
            Host("m2").has("0-1-40").follows("m1").connecting().with_semi_sync(),
            {silent("m1"), s1("0-1-100")},
            lossless(),
            std::string(
                "apply the rest of the relay log\n"
                "stop replication\n"
                "replicate from s1 (addr-s1)\n"
                "wait until 0-1-100 of s1 is applied\n"
                "stop replication\n"
                "enable semi-synchronous replication\n"
                "make the server writable\n"
                "remove the replication settings\n"
                "take over the scheduled events\n"
                "# m1 did not answer: connection refused\n"
                "# s1 is 60 transactions ahead (0-1-100)\n"
                "# every commit that the last writer m1 acknowledged is also on another host\n")},
        Scenario{
            "TheVeryFirstWriterNeedsNoProof",
            m2(),
            {},
            with(lossless(), [](PromotionRules& rules) { rules.record.reset(); }),
            opens},
        Scenario{
            "TheLastWriterItselfComesBackFirst",
            Host("m1").has("0-1-100").with_semi_sync(),
            {Host("m2").has("0-1-100"), s1("0-1-100")},
            lossless(),
            opens},
        Scenario{
            "WithoutSemiSyncThereIsNoSuchPromise",
            Host("m2").has("0-1-100"),
            {Host("m1").has("0-1-100"), s1("0-1-100")},
            lossless(),
            "refuse: durability=lossless needs semi-synchronous replication, which the server of "
            "m2 does not have; load its plugins, or set durability=available, with which a "
            "failover can lose commits\n"},
        Scenario{
            "TheOperatorsWordLiftsIt",
            m2(),
            {silent("m1"), silent("s1")},
            with(
                lossless(),
                [](PromotionRules& rules) { rules.loss_accepted = "by root on M2 at 1795272818"; }),
            std::string(opens) +
                "# m1 did not answer: connection refused\n"
                "# s1 did not answer: connection refused\n"
                "# every commit that the last writer m1 acknowledged is also on another host\n"
                "! accepted by root on M2 at 1795272818: s1 does not answer and may hold "
                "acknowledged transactions that no other host has" +
                give_up},
        Scenario{
            "TheOperatorsWordNeverMakesTwoWriters",
            m2(),
            {Host("m1").has("0-1-100").open()},
            with(
                lossless(),
                [](PromotionRules& rules) { rules.loss_accepted = "by root on M2 at 1795272818"; }),
            "refuse: m1 is still writable; demote or fence it before m2 is made writable\n"}),
    name_of);

/// The last writer m1 is whole again; m2 was written to by hand while m1 was the writer.
PromotionRules m1_is_whole()
{
    auto rules = lossless();
    rules.has_all_it_wrote = true;
    return rules;
}

INSTANTIATE_TEST_SUITE_P(
    WithHostsThatWereSetApart,
    AProof,
    testing::Values(
        Scenario{
            "AHostThatHasWritesOfTheLastWriterCountsAllTheSame",
            Host("m2").has("0-1-90,0-2-95").with_semi_sync(),
            {silent("m1"), Host("s1").has("0-1-100").quarantined()},
            lossless(),
            "refuse: m2 and s1 have diverged: only s1 has 0-1-91..100, only m2 has 0-2-91..95; "
            "decide which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "AHostThatHasWritesOfAnUnrecordedWriterCountsAllTheSame",
            Host("m2").has("0-2-91").with_semi_sync(),
            {silent("m1"), Host("s1").has("0-2-90,0-1-100").quarantined()},
            with(
                of_the_last_writer(),
                [](PromotionRules& rules) { rules.late->other_masters["m1"] = "addr-m1"; }),
            "refuse: m2 and s1 have diverged: only s1 has 0-1-91..100, only m2 has 0-2-91; decide "
            "which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "WhatItReceivedOfTheLastWriterIsFetched",
            m2(),
            {silent("m1"), Host("s1").has("0-1-110").quarantined()},
            lossless(),
            std::string(
                "replicate from s1 (addr-s1)\n"
                "wait until 0-1-110 of s1 is applied\n"
                "stop replication\n"
                "enable semi-synchronous replication\n"
                "make the server writable\n"
                "remove the replication settings\n"
                "take over the scheduled events\n"
                "# m1 did not answer: connection refused\n"
                "# s1 is 10 transactions ahead (0-1-110)\n"
                "# every commit that the last writer m1 acknowledged is also on another host\n")},
        Scenario{
            "AHostThatHasJustWhatTheLastWriterOpenedWithCountsAllTheSame",
            Host("m2").has("0-2-16").with_semi_sync(),
            {silent("m1"), Host("s1").has("0-2-17").quarantined()},
            with(
                lossless(),
                [](PromotionRules& rules) {
                    rules.record->opened = *Transactions::parse("0-2-17");
                }),
            std::string(
                "replicate from s1 (addr-s1)\n"
                "wait until 0-2-17 of s1 is applied\n"
                "stop replication\n"
                "enable semi-synchronous replication\n"
                "make the server writable\n"
                "remove the replication settings\n"
                "take over the scheduled events\n"
                "# m1 did not answer: connection refused\n"
                "# s1 is 1 transaction ahead (0-2-17)\n"
                "# every commit that the last writer m1 acknowledged is also on another host\n")},
        Scenario{
            "ItsOwnClosingDoesNotTellWhatTwoSilentHostsDidAfterwards",
            m2(),
            {silent("m1"), silent("s1")},
            with(
                of_the_last_writer(),
                [](PromotionRules& rules) { rules.closed = *Transactions::parse("0-1-100"); }),
            std::string(both_are_silent) + give_up},
        Scenario{
            "AFormerWriterWithWritesOfItsOwnIsLeftOut",
            m2(),
            {Host("m1").has("0-1-105").quarantined(), s1("0-1-100")},
            with(
                lossless(),
                [](PromotionRules& rules) {
                    rules.record->writer = "m3";
                    rules.record->identity.server_id = 3;
                }),
            std::string(opens) +
                "# m1 is quarantined and is ignored\n"
                "# every commit that the last writer m3 acknowledged is also on another host\n"},
        Scenario{
            "TheLastWriterDoesNotWaitForWhatSomebodyWroteElsewhere",
            Host("m1").has("0-1-100").with_semi_sync(),
            {Host("m2").has("0-1-90,0-2-95"), s1("0-1-100")},
            m1_is_whole(),
            std::string(opens) +
                "# m2 was not the writer and is ignored: it wrote 0-2-91..95 itself\n"
                "# m1 was the last writer and still has all its transactions\n"},
        Scenario{
            "WhatAMasterWroteCountsWhileAReplicaIsSilent",
            Host("m1").has("0-1-100").with_semi_sync(),
            {Host("m2").has("0-1-90,0-2-95"), silent("s1")},
            m1_is_whole(),
            "refuse: m1 and m2 have diverged: only m2 has 0-2-91..95, only m1 has 0-1-91..100; "
            "decide which host's data to keep, rebuild the other host, then promote\n"},
        Scenario{
            "WhatAMasterWroteCountsWhileAReplicaAppliesNobodyKnowsWhat",
            Host("m1").has("0-1-100").with_semi_sync(),
            {Host("m2").has("0-1-100,0-2-101"),
             Host("s1").has("0-1-100").follows("m2").by_position().reached(500, 400)},
            m1_is_whole(),
            "replicate from m2 (addr-m2)\n"
            "wait until 0-2-101 of m2 is applied\n"
            "stop replication\n"
            "enable semi-synchronous replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m2 is 1 transaction ahead (0-2-101)\n"
            "# m1 was the last writer and still has all its transactions\n"},
        Scenario{
            "WhatAFormerWriterWroteWasDecidedAboutWhenTheLastOneOpened",
            Host("m1").has("0-1-100").with_semi_sync(),
            {Host("m2").has("0-1-90,0-2-95"), silent("s1")},
            with(m1_is_whole(), [](PromotionRules& rules) { rules.late->own_moves["m2"] = 6; }),
            std::string(opens) +
                "# m2 was not the writer and is ignored: it wrote 0-2-91..95 itself\n"
                "# s1 did not answer: connection refused\n"
                "# m1 was the last writer and still has all its transactions\n"},
        Scenario{
            "ForAnotherHostEveryMasterCounts",
            m2(),
            {Host("m1").has("0-1-100"), Host("m3").has("0-1-90,0-3-95")},
            lossless(),
            "refuse: m2 and m3 have diverged: only m3 has 0-3-91..95, only m2 has 0-1-91..100; "
            "decide which host's data to keep, rebuild the other host, then promote\n"}),
    name_of);

INSTANTIATE_TEST_SUITE_P(
    Available,
    AProof,
    testing::Values(
        Scenario{
            "TellsWhatAWriterMayHaveHadThatWasOneForAMoment",
            m2(),
            {silent("m1"), s1("0-1-100")},
            with(
                available(),
                [](PromotionRules& rules) {
                    make_m2_the_last_writer(rules);
                    rules.has_all_it_wrote = true;
                    rules.late->promoted_since = "m1";
                }),
            "enable semi-synchronous replication (with a timeout)\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "! m1 does not answer, was promoted after m2 and may have committed transactions that "
            "no replica received\n"},
        Scenario{
            "TellsOfALaterWriterOfWhichOnlyASlaveKnows",
            m2(),
            {silent("m1"), Host("s1").has("0-1-110")},
            with(
                available(),
                [](PromotionRules& rules) {
                    make_m2_the_last_writer(rules);
                    rules.has_all_it_wrote = true;
                }),
            "replicate from s1 (addr-s1)\n"
            "wait until 0-1-110 of s1 is applied\n"
            "stop replication\n"
            "enable semi-synchronous replication (with a timeout)\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# s1 is 10 transactions ahead (0-1-110)\n"
            "! a master that does not answer has written after m2 (0-1-110) and may have committed "
            "transactions that no replica received\n"},
        Scenario{
            "TellsOfALossAlsoWhenTheServerIsOpenAlready",
            Host("m2").has("0-1-100").open(),
            {silent("m1"), s1("0-1-100")},
            available(),
            "# m2 is already writable\n"
            "! the last writer m1 does not answer and may have committed transactions after "
            "0-1-100 that no replica received\n"},
        Scenario{
            "TellsWhatTheDeadWriterMayHaveHadAlone",
            m2(),
            {silent("m1"), s1("0-1-100")},
            available(),
            "enable semi-synchronous replication (with a timeout)\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "! the last writer m1 does not answer and may have committed transactions after "
            "0-1-100 that no replica received\n"},
        Scenario{
            "FetchesWhatTheLastWriterHasThoughItIsNoMasterAnyMore",
            Host("m2").has("0-1-100,0-11-105").with_semi_sync(),
            {s1("0-1-100,0-11-110")},
            with(
                available(),
                [](PromotionRules& rules) {
                    rules.record->writer = "s1";
                    rules.record->identity.server_id = 11;
                }),
            "replicate from s1 (addr-s1)\n"
            "wait until 0-11-110 of s1 is applied\n"
            "stop replication\n"
            "enable semi-synchronous replication (with a timeout)\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# s1 is 5 transactions ahead (0-11-110)\n"},
        Scenario{
            "OpensWithoutAReplicaAsItSays",
            m2(),
            {Host("m1").has("0-1-100"), silent("s1")},
            available(),
            "enable semi-synchronous replication (with a timeout)\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# s1 did not answer: connection refused\n"},
        Scenario{
            "TellsThatItMayHaveLostWhatItWroteAndDoesNotUseTheNumbersAgain",
            m2(),
            {Host("m1").has("0-1-100"), silent("s1")},
            with(
                available(),
                [](PromotionRules& rules) {
                    make_m2_the_last_writer(rules);
                    rules.has_lost_own = true;
                    rules.writer_lost_end = true;
                }),
            "skip the GTID sequence numbers of lost transactions\n"
            "enable semi-synchronous replication (with a timeout)\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "# s1 did not answer: connection refused\n"
            "! m2 was the last writer and lost power, so it may have lost committed transactions "
            "that were not on disk yet\n"},
        Scenario{
            "TellsWhatTheLastWriterMayHaveLostThoughItAnswers",
            m2(),
            {Host("m1").has("0-1-90"), s1("0-1-100")},
            with(available(), [](PromotionRules& rules) { rules.writer_lost_end = true; }),
            "enable semi-synchronous replication (with a timeout)\n"
            "make the server writable\n"
            "take over the scheduled events\n"
            "! m1 was the last writer and lost power, so it may have lost committed transactions "
            "that were not on disk yet\n"},
        Scenario{
            "LeavesALivingSourceToLeaveOutTheNumbersOfWhatItHasLost",
            Host("m2").has("0-1-100").follows("m1"),
            {Host("m1").has("0-1-100"), s1("0-1-100")},
            with(available(), [](PromotionRules& rules) { rules.has_lost_own = true; }),
            "apply the rest of the relay log\n"
            "stop replication\n"
            "skip the GTID sequence numbers of lost transactions\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"},
        Scenario{
            "LeavesOutTheNumbersThatTheClusterHasGivenUp",
            Host("m2").has("0-1-100").follows("m1"),
            {Host("m1").has("0-1-100"), s1("0-1-100")},
            with(available(), [](PromotionRules& rules) { rules.highest_billion = 1'000'000'000; }),
            "apply the rest of the relay log\n"
            "stop replication\n"
            "skip the GTID sequence numbers of lost transactions\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"},
        Scenario{
            "TellsOfOldData",
            Host("m2").has("0-1-40"),
            {silent("m1")},
            available(),
            "make the server writable\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "! neither m2 nor any host that answers has the transactions that the last writer m1 "
            "had when it became writable (0-1-50)\n"
            "! the last writer m1 does not answer and may have committed transactions after 0-1-40 "
            "that no replica received\n"},
        Scenario{
            "TakesTheEventsOver",
            m2(),
            {Host("m1").has("0-1-100"), s1("0-1-100")},
            with(
                available(),
                [](PromotionRules& rules) {
                    rules.events = std::vector<std::string>{"app.purge", "app.report"};
                }),
            "enable semi-synchronous replication (with a timeout)\n"
            "make the server writable\n"
            "take over the scheduled events app.purge, app.report\n"}),
    name_of);

constexpr const char* by_m1 = "00000000-0000-0000-0000-000000000001:1-";

INSTANTIATE_TEST_SUITE_P(
    OnMysql,
    AProof,
    testing::Values(
        Scenario{
            "TheDifferenceIsFetchedAsASet",
            Host("m2").has_set(std::string(by_m1) + "90").follows("m1").connecting(),
            {silent("m1"), Host("s1").has_set(std::string(by_m1) + "100")},
            {},
            "apply the rest of the relay log\n"
            "stop replication\n"
            "replicate from s1 (addr-s1)\n"
            "wait until 00000000-0000-0000-0000-000000000001:91-100 of s1 is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# s1 is 10 transactions ahead (00000000-0000-0000-0000-000000000001:91-100)\n"},
        Scenario{
            "KeptRelayLogIsApplied",
            Host("m2")
                .has_set(std::string(by_m1) + "90")
                .follows("m1")
                .received_set("00000000-0000-0000-0000-000000000001:91-95")
                .receiver_stopped()
                .applier_stopped()
                .first_unapplied_at("relay.000002", 700),
            {silent("m1")},
            {},
            "apply the existing relay log from relay.000002:700\n"
            "wait until 00000000-0000-0000-0000-000000000001:91-95 of the relay log is applied\n"
            "stop replication\n"
            "make the server writable\n"
            "remove the replication settings\n"
            "take over the scheduled events\n"
            "# m1 did not answer: connection refused\n"
            "# the relay log is applied, because no other host has its transactions\n"},
        Scenario{
            "SetsThatNeitherContainsHaveDiverged",
            Host("m2").has_set(std::string(by_m1) + "90,00000000-0000-0000-0000-000000000002:1"),
            {Host("m1").has_set(std::string(by_m1) + "91")},
            {},
            "refuse: m2 and m1 have diverged: only m1 has 00000000-0000-0000-0000-000000000001:91, "
            "only m2 has 00000000-0000-0000-0000-000000000002:1; decide which host's data to keep, "
            "rebuild the other host, then promote\n"}),
    name_of);

TEST(ADemotion, LetsTheCandidateCatchUpFirst)
{
    EXPECT_EQ(
        to_text(Decision{plan_demotion(ServerFacts{}, "m2")}),
        "let m2 catch up\n"
        "end the idle sessions, if there are many\n"
        "stop the scheduled events\n"
        "let short transactions finish\n"
        "make the server read-only\n"
        "end the clients' sessions\n");
}

TEST(APromotionAfterALostWriter, DoesNotMissWhatAClosedServerWroteByItself)
{
    const auto may_open = [](const std::string& opened) {
        auto rules = lossless();
        rules.record->opened = *Transactions::parse(opened);
        return std::holds_alternative<Plan>(
            plan_promotion(m2(), {silent("m1"), s1("0-1-100")}, rules));
    };
    EXPECT_TRUE(may_open("0-1-50,4294967294-1-3"));
    EXPECT_FALSE(may_open("0-1-50,7-1-3"));
}

TEST(ADemotion, WithNobodyToTakeOverJustCloses)
{
    EXPECT_EQ(
        to_text(Decision{plan_demotion(ServerFacts{}, "")}),
        "stop the scheduled events\n"
        "make the server read-only\n"
        "end the clients' sessions\n");
}

ServerFacts with_waiting_commits()
{
    ServerFacts facts;
    facts.semi_sync.available = true;
    facts.semi_sync.source_enabled = true;
    facts.semi_sync.waiting = 3;
    return facts;
}

TEST(ADemotion, OfAServerWhoseCommitsWaitForNobodyEndsItRatherThanThem)
{
    const auto facts = with_waiting_commits();
    EXPECT_EQ(
        to_text(Decision{plan_demotion(facts, "m2")}),
        "stop the scheduled events\n"
        "make the server read-only\n"
        "end the clients' sessions\n"
        "# 3 commits wait for a replica, and none is connected\n");
}

TEST(ABlockedClosing, EndsTheServerOnlyWhenItsCommitsGetNoAcknowledgement)
{
    const auto waiting = with_waiting_commits();
    EXPECT_EQ(judge_blocked_closing(waiting, waiting), InTheWay::end_server);
    EXPECT_EQ(judge_blocked_closing(waiting, ServerFacts{}), InTheWay::end_sessions);
    EXPECT_EQ(judge_blocked_closing(ServerFacts{}, waiting), InTheWay::end_sessions);
    auto under_load = waiting; // others wait by now
    under_load.semi_sync.acknowledged = waiting.semi_sync.acknowledged + 1;
    EXPECT_EQ(judge_blocked_closing(waiting, under_load), InTheWay::end_sessions);
}

TEST(SemiSyncOnTheWriter, IsAsTheProfileWantsItOrIsSet)
{
    using std::chrono::milliseconds;
    auto semi_sync = with_waiting_commits().semi_sync;
    semi_sync.waiting = 0;
    semi_sync.after_sync = true;
    semi_sync.timeout_ms = 1000;
    EXPECT_TRUE(acknowledgement_is_as_wanted(semi_sync, Durability::available, milliseconds(1000)));
    EXPECT_FALSE(acknowledgement_is_as_wanted(semi_sync, Durability::available, milliseconds(500)));
    EXPECT_FALSE(acknowledgement_is_as_wanted(semi_sync, Durability::lossless, milliseconds(1000)));
    semi_sync.timeout_ms = acknowledgement_forever_ms;
    EXPECT_FALSE(acknowledgement_is_as_wanted(semi_sync, Durability::lossless, milliseconds(1000)))
        << "without a replica commits would go on alone";
    semi_sync.waits_alone = true;
    EXPECT_TRUE(acknowledgement_is_as_wanted(semi_sync, Durability::lossless, milliseconds(1000)));
    semi_sync.after_sync = false;
    EXPECT_FALSE(acknowledgement_is_as_wanted(semi_sync, Durability::lossless, milliseconds(1000)));
    semi_sync.only_after_commit = true;
    EXPECT_TRUE(acknowledgement_is_as_wanted(semi_sync, Durability::lossless, milliseconds(1000)));
    semi_sync.timeout_ms = 1000;
    semi_sync.waiting = 1;
    EXPECT_FALSE(acknowledgement_is_as_wanted(semi_sync, Durability::lossless, milliseconds(1000)))
        << "under load some commit always waits";
    EXPECT_TRUE(acknowledgement_is_as_wanted({}, Durability::lossless, milliseconds(1000)));
}

TEST(AFormerWriter, LetsItsCommitsWaitForNobodyWhenItFollows)
{
    EXPECT_EQ(
        to_text(Decision{as_a_replica({}, with_waiting_commits())}),
        "stop waiting for semi-sync acknowledgements\n");
    EXPECT_EQ(to_text(Decision{as_a_replica({}, ServerFacts{})}), "");
}

} // namespace
} // namespace mmm::model

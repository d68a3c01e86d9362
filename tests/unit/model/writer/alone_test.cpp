// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/writer_record.h"
#include "lib/model/writer/alone.h"
#include "tests/unit/model/host/host_builder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

HostFacts acknowledging(std::string_view has)
{
    HostFacts replica = Host("m2").has(has).follows("m1");
    replica.facts->semi_sync.replica_enabled = true;
    return replica;
}

TEST(AWriterWithoutAcknowledgements, WaitsLongestForAReplicaThatReceives)
{
    const HostFacts writer = Host("m1").has("0-1-100").open();
    const auto patience = [&](const HostFacts& member) {
        return patience_with_members(writer, {member}).count();
    };

    EXPECT_EQ(patience(Host("m2").silent("no answer")), 500);
    EXPECT_EQ(patience(Host("m2").follows("m1")), 500) << "a bystander";
    EXPECT_EQ(patience(Host("m2").follows("m1").connecting()), 2000);
    EXPECT_EQ(patience(acknowledging("0-1-90")), 10000);
}

TEST(AWriterAlone, WaitsAgainWhenAReplicaHasWhatItHadAMomentAgo)
{
    const HostFacts writer = Host("m1").has("0-1-100").open();
    const auto earlier = *Transactions::parse("0-1-90");

    EXPECT_TRUE(has_member_caught_up(writer, {acknowledging("0-1-90")}, earlier));
    EXPECT_FALSE(has_member_caught_up(writer, {acknowledging("0-1-89")}, earlier));
    EXPECT_FALSE(has_member_caught_up(writer, {Host("m2").has("0-1-100").follows("m1")}, earlier));
}

TEST(TheRecordOfAWriterAlone, IsSafeOnMostNodesOrWhenTheOnlyOtherIsDown)
{
    using enum NodeStanding;
    EXPECT_TRUE(is_record_safe({joined, unknown}));
    EXPECT_FALSE(is_record_safe({down, down}));
    EXPECT_TRUE(is_record_safe({joined}));
    EXPECT_TRUE(is_record_safe({down}));
    EXPECT_FALSE(is_record_safe({unknown}));
    EXPECT_FALSE(is_record_safe({joined, down, down})) << "the other two may get the quorum device";
}

TEST(TheRecordOfAWriterAlone, HasTheMarkOrHasGivenUpLosslessAsTheParameterHas)
{
    WriterRecord term;
    term.durability = Durability::lossless;
    EXPECT_FALSE(admits_one_copy(term, Durability::lossless));
    EXPECT_FALSE(admits_one_copy(term, Durability::available));

    term.durability = Durability::available;
    EXPECT_FALSE(admits_one_copy(term, Durability::lossless));
    EXPECT_TRUE(admits_one_copy(term, Durability::available));

    term.durability = Durability::lossless;
    term.alone_since = 1798500000;
    EXPECT_TRUE(admits_one_copy(term, Durability::lossless));
    EXPECT_TRUE(admits_one_copy(term, Durability::available));
}

TEST(TheRecordOfAWriterAlone, PromisesNothingToAnOlderVersion)
{
    WriterRecord term;
    term.move = 4;
    term.writer = "m1";
    term.durability = Durability::lossless;
    term.alone_since = 1798500000;

    EXPECT_THAT(term.to_text(), testing::HasSubstr(";durability=available;"));
    EXPECT_EQ(*WriterRecord::parse(term.to_text()), term);
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// After a power cut no host is writable. m1 was the last writer, and m2 lacks its last commits.
#include "lib/model/following/peer_catch_up.h"
#include "tests/unit/model/host/host_builder.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

std::string source_for(const HostFacts& self, const std::vector<HostFacts>& peers)
{
    WriterRecord last;
    last.writer = "m1";
    last.identity.server_id = 1;
    last.opened = Transactions::parse("0-1-50").value_or({});
    const auto step = plan_peer_catch_up(self, peers, last);
    return step ? step->host : "nobody";
}

TEST(AHostWithoutAWriter, CatchesUpWithTheHostThatHasMost)
{
    const HostFacts self = Host("m2").has("0-1-90");
    EXPECT_EQ(source_for(self, {Host("s1").has("0-1-95"), Host("m1").has("0-1-100")}), "m1");
    EXPECT_EQ(source_for(self, {Host("s1").has("0-1-95"), Host("m1").silent("down")}), "s1");
    EXPECT_EQ(source_for(self, {Host("s1").has("0-1-90"), Host("m1").has("0-1-90")}), "nobody");
}

TEST(TheLocalWritesOfMysql, AreAllThatTheLastWriterNeitherHadNorWrote)
{
    const std::string writer = "11111111-1111-1111-1111-111111111111";
    const std::string former = "22222222-2222-2222-2222-222222222222";
    const auto set = [](const std::string& text) { return Transactions::parse(text).value_or({}); };
    WriterRecord last;
    last.identity.uuid = writer;
    last.opened = set(former + ":1-5");
    EXPECT_EQ(
        without_local_writes(set(writer + ":1-9," + former + ":1-6"), ServerFamily::mysql, last),
        set(writer + ":1-9," + former + ":1-5"));
}

TEST(AHostWithoutAWriter, CatchesUpWithAMysqlMasterThatHasTruncatedItsMemoryTables)
{
    const std::string writer = "11111111-1111-1111-1111-111111111111";
    const std::string own = "22222222-2222-2222-2222-222222222222";
    WriterRecord last;
    last.writer = "m1";
    last.identity.uuid = writer;
    const HostFacts self = Host("s1").has_set(writer + ":1-5");
    HostFacts peer = Host("m2").has_set(writer + ":1-9," + own + ":1-2").known_as(own);

    peer.is_master = true;
    EXPECT_TRUE(plan_peer_catch_up(self, {peer}, last));
    peer.is_master = false;
    EXPECT_FALSE(plan_peer_catch_up(self, {peer}, last));
}

TEST(AHostWithoutAWriter, FetchesNothingThatTheLastWriterHasNotWritten)
{
    EXPECT_EQ(source_for(Host("m2").has("0-1-90"), {Host("s1").has("0-1-95,0-11-96")}), "nobody");
}

TEST(AHostWithoutAWriter, FetchesNothingFromAHostWhoseCommitsMayStillWait)
{
    HostFacts waiting = Host("m1").has("0-1-100");
    if (waiting.facts) {
        waiting.facts->semi_sync.source_enabled = true;
    }
    EXPECT_EQ(source_for(Host("m2").has("0-1-90"), {waiting}), "nobody");
}

TEST(AHostWithoutAWriter, StaysAsItIsBesideAWritableHostOrIfItWasTheLastWriter)
{
    EXPECT_EQ(source_for(Host("m2").has("0-1-90"), {Host("m1").has("0-1-100").open()}), "nobody");
    EXPECT_EQ(source_for(Host("m1").has("0-1-90"), {Host("s1").has("0-1-95")}), "nobody");
}

} // namespace
} // namespace mmm::model

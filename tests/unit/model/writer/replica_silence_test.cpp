// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/replica_silence.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace mmm::model {
namespace {

using namespace std::chrono_literals;

TEST(ALinksSilence, CountsFromTheSendAfterAnIdleTime)
{
    LinkSilence link;
    link.add(LinkSample{false, 900ms, 900ms}, 1000);
    EXPECT_EQ(link.silent_at_ms(), std::nullopt);
    link.add(LinkSample{true, 940ms, 30ms}, 1040);
    EXPECT_EQ(link.silent_at_ms(), 1060);
}

TEST(ALinksSilence, IsNotPostponedByFurtherSends)
{
    LinkSilence link;
    link.add(LinkSample{true, 5ms, 5ms}, 1000);
    link.add(LinkSample{true, 45ms, 1ms}, 1040);
    EXPECT_EQ(link.silent_at_ms(), 1045);
}

TEST(ALinksSilence, NeverBeginsWhileAcknowledgementsArrive)
{
    LinkSilence link;
    for (std::int64_t now_ms = 1000; now_ms < 2000; now_ms += 10) {
        link.add(LinkSample{true, 8ms, 0ms}, now_ms);
        EXPECT_GT(link.silent_at_ms(), now_ms + 30);
    }
}

TEST(ALinksSilence, BeginsWhenTheConnectionIsReset)
{
    LinkSilence link;
    link.add(std::nullopt, 1000);
    link.add(std::nullopt, 1040);
    EXPECT_EQ(link.silent_at_ms(), 1050);
}

TEST(TheLimitOfSilence, OutlastsADelayedAcknowledgementOnAnyLink)
{
    EXPECT_EQ(silence_limit(0ms), 50ms);
    for (const auto round_trip : {1ms, 20ms, 40ms, 300ms}) {
        EXPECT_GT(silence_limit(round_trip), round_trip + std::max(40ms, round_trip));
    }
}

TEST(SilentReplicas, BlockTheClientsOfAnyWriterThatMayBeCutOff)
{
    for (const auto contact : {Contact::stalled, Contact::no_quorum}) {
        EXPECT_TRUE(must_block_clients({contact, false, true, false}));
    }
}

TEST(SilentReplicas, BlockTheClientsOfAMemberOnlyIfACancelWouldPreventAFailover)
{
    EXPECT_TRUE(must_block_clients({.contact = Contact::present}));
    EXPECT_FALSE(
        must_block_clients({.contact = Contact::present, .confirms_killed_commits = false}));
    EXPECT_FALSE(must_block_clients({.contact = Contact::present, .may_continue_alone = true}));
    EXPECT_FALSE(must_block_clients({.contact = Contact::present, .is_any_a_member = false}));
}

} // namespace
} // namespace mmm::model

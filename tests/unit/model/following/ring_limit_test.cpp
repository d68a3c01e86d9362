// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/ring_limit.h"
#include "tests/unit/model/host/host_builder.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

constexpr const char* all_of_the_writers = "0-0-18446744073709551615";

HostFacts limited(HostFacts host)
{
    host.facts->link->has_limit = true;
    return host;
}

HostFacts writer_in_ring()
{
    return Host("m1").has("0-1-100").open().follows("m2");
}

HostFacts other_master(const std::string& executed = "0-1-100")
{
    return Host("m2").has(executed).follows("m1");
}

std::string limit_in(const Plan& plan)
{
    return std::get<ReplicateFrom>(plan.steps.back()).limit;
}

TEST(TheLimitOfTheRing, IsForLosslessOnMariadb)
{
    ServerFacts facts;
    facts.uses_gtid = true;
    EXPECT_TRUE(needs_ring_limit(facts, Durability::lossless));
    EXPECT_FALSE(needs_ring_limit(facts, Durability::available));
    facts.family = ServerFamily::mysql;
    EXPECT_FALSE(needs_ring_limit(facts, Durability::lossless));
}

TEST(TheLimitOfTheRing, LeavesOutWhatTheOtherMasterHasNotOffered)
{
    const HostFacts writer = Host("m1").has("0-1-100,4294967293-2-1").open();
    const auto master = other_master("0-1-100,4294967293-2-3");
    EXPECT_EQ(ring_limit(*writer.facts, *master.facts, ""), all_of_the_writers);
    const auto offer = ring_offer(*master.facts, *Transactions::parse("4294967293-2-2"));
    EXPECT_EQ(
        ring_limit(*writer.facts, *master.facts, offer),
        std::string(all_of_the_writers) + ",4294967293-2-2");
}

TEST(TheLimitOfTheRing, IsPutOnALinkThatHasNone)
{
    EXPECT_EQ(
        limit_in(plan_ring(writer_in_ring(), {other_master()}, RingOffers{})), all_of_the_writers);
    EXPECT_THAT(
        plan_ring(limited(writer_in_ring()), {other_master()}, RingOffers{}).steps,
        testing::IsEmpty());
}

TEST(TheLimitOfTheRing, MovesWithANewOffer)
{
    const RingOffers offers{{{"m2", "4294967293-2-1"}}, true};
    const auto master = other_master("0-1-100,4294967293-2-1");
    EXPECT_THAT(
        limit_in(plan_ring(limited(writer_in_ring()), {master}, offers)),
        testing::EndsWith(",4294967293-2-1"));
}

TEST(ARingWithoutALimit, IsStoppedIfTheOtherMasterCannotBeAsked)
{
    EXPECT_THAT(
        plan_ring(writer_in_ring(), {Host("m2").silent("timeout")}, RingOffers{}).steps,
        testing::ElementsAre(Step(StopReplication{})));
}

TEST(AFormerWriter, FollowsTheNextOneWithoutTheLimit)
{
    auto former = limited(Host("m1").has("0-1-100").follows("m2"));
    former.facts->semi_sync.source_enabled = true;
    const auto plan = plan_turn(former, other_master());
    EXPECT_EQ(limit_in(plan), "");
    EXPECT_EQ(plan.steps.front(), Step(StopAcknowledgement{}));
}

} // namespace
} // namespace mmm::model

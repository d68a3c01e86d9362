// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/change_to_lossless.h"
#include "tests/unit/model/host/host_builder.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::HasSubstr;

/// The writer m1 has run with the earlier default. m2 has caught up, and there is a third host.
class AWriterWithoutTheParameter : public testing::Test {
protected:
    AWriterWithoutTheParameter()
    {
        writer().uses_gtid = true;
        writer().semi_sync.source_active = true;
        writer().semi_sync.replicas = 1;
        change_.earlier = *Transactions::parse("0-1-90");
        change_.members = {Host("m2").has("0-1-95").follows("m1")};
        change_.members.front().facts->semi_sync.replica_enabled = true;
        change_.reports["m2"].is_lossless = true;
        change_.replicas = 2;
    }

    ServerFacts& writer() { return *change_.writer.facts; }

    ChangeToLossless& change() { return change_; }

    std::string obstacle() { return obstacle_to_lossless(change_).value_or(Doubt{}).text(); }

private:
    ChangeToLossless change_{"mysql", Host("m1").has("0-1-100").open().with_semi_sync()};
};

TEST_F(AWriterWithoutTheParameter, ChangesOnceAReplicaHasCaughtUp)
{
    EXPECT_EQ(obstacle(), "");
    change().earlier = *Transactions::parse("0-1-99");
    EXPECT_THAT(obstacle(), HasSubstr("no replica has caught up"));
    EXPECT_THAT(obstacle(), HasSubstr("pcs resource update mysql durability=available"));
}

TEST_F(AWriterWithoutTheParameter, WaitsForTheUpgradeOfAllHosts)
{
    change().reports["s1"] = {};
    EXPECT_THAT(obstacle(), HasSubstr("mmm-ha is older on s1"));
}

TEST_F(AWriterWithoutTheParameter, StaysAsItIsWithoutSemiSync)
{
    writer().semi_sync = {};
    EXPECT_THAT(obstacle(), HasSubstr("load its plugins"));
}

TEST_F(AWriterWithoutTheParameter, DoesNotDependOnOneReplicaUnlessItIsToldTo)
{
    change().replicas = 1;
    EXPECT_THAT(obstacle(), HasSubstr("writes would stop"));
    change().is_told_to_wait = true;
    EXPECT_EQ(obstacle(), "");
}

TEST_F(AWriterWithoutTheParameter, ChangesInAPairOnlyIfItCanGoOnAlone)
{
    change().replicas = 1;
    change().continues_alone = true;
    EXPECT_THAT(obstacle(), HasSubstr("has not confirmed"));
    change().is_confirmed = true;
    EXPECT_EQ(obstacle(), "");
    writer().uses_gtid = false;
    EXPECT_THAT(obstacle(), HasSubstr("without GTIDs"));
}

TEST(TheDefaultDurability, IsLosslessAndAPairContinues)
{
    EXPECT_EQ(DurabilityParameters{}.wanted(), Durability::lossless);
    EXPECT_TRUE(DurabilityParameters{}.continue_with(2));
    EXPECT_FALSE(DurabilityParameters{}.continue_with(3));
    EXPECT_FALSE((DurabilityParameters{"", "wait"}.continue_with(2)));
    EXPECT_FALSE((DurabilityParameters{"lossless", ""}.continue_with(2))) << "as in 0.6.0";
    EXPECT_FALSE((DurabilityParameters{"available", "continue"}.continue_with(2)));
    EXPECT_TRUE((DurabilityParameters{"", "continue"}.continue_with(3)));
}

} // namespace
} // namespace mmm::model

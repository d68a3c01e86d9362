// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/clone_plan.h"
#include "tests/unit/mmm_clone/looks.h"
#include "tests/unit/model/cluster/a_cluster.h"

#include <gmock/gmock.h>

namespace mmm::clone {
namespace {

using model::ACluster;
using testing::HasSubstr;

model::MmmView roles_of(const ACluster& cluster)
{
    auto roles = model::view_roles(cluster.view, "");
    EXPECT_TRUE(roles);
    return roles ? *roles : model::MmmView{};
}

/// The host whose data the host would get; empty when there is none.
std::string
source_for(const std::string& host, const ACluster& cluster, const Looks& looks = looks_of_all())
{
    const auto plan = plan_clone(roles_of(cluster), looks, {.to = host});
    return plan ? plan->from : "";
}

std::string refusal_of(const CloneWish& wish, const ACluster& cluster)
{
    const auto possible = check_target(cluster.view, roles_of(cluster), wish);
    return possible ? "" : possible.error().message;
}

TEST(APlanForAHost, TakesTheDataOfASlaveFirstThenOfTheOtherMasterAndLastOfTheWriter)
{
    EXPECT_EQ(source_for("M2", {}), "slave1");
    EXPECT_EQ(source_for("slave1", {}), "M2");
    EXPECT_EQ(source_for("slave1", ACluster().database_stopped("M2")), "M1");
}

TEST(APlanForAHost, PrefersWhoDoesNotLagAndTakesNobodyWhoIsSetApart)
{
    EXPECT_EQ(source_for("slave1", ACluster().says("M2", "REPLICATION_DELAY")), "M2");
    EXPECT_EQ(source_for("slave1", ACluster().says("M2", "AWAITING_RECOVERY")), "M1");
    EXPECT_EQ(source_for("slave1", ACluster().says("M2", "REPLICATION_FAIL")), "M1");
}

TEST(APlanForAHost, TakesNoDataOfABystander)
{
    ACluster cluster;
    cluster.node("slave1").attributes["mmm-bystander-mysql"] = "it filters";
    EXPECT_EQ(source_for("M2", cluster), "M1");
}

TEST(APlanForAHost, SaysWhenTheWriterGivesItsData)
{
    const auto plan =
        plan_clone(roles_of(ACluster().database_stopped("M2")), looks_of_all(), {.to = "slave1"});
    ASSERT_TRUE(plan);
    EXPECT_TRUE(plan->from_writer);
    EXPECT_THAT(
        to_text(*plan, {.to = "slave1"}), HasSubstr("the writer, and no other host can be copied"));
}

TEST(APlanForAHost, TakesWhomTheOperatorNamesOrSaysWhyNot)
{
    const auto roles = roles_of({});
    const auto plan = plan_clone(roles, looks_of_all(), {.to = "slave1", .from = "M1"});
    ASSERT_TRUE(plan);
    EXPECT_EQ(plan->from, "M1");
    auto looks = looks_of_all();
    looks["M1"].way = "";
    looks["M1"].way_reason = "apt-get install mariadb-backup";
    const auto refused = plan_clone(roles, looks, {.to = "slave1", .from = "M1"});
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("M1: apt-get install mariadb-backup"));
}

TEST(APlanForAHost, TakesNoDataOfAnotherSeriesAndNoneOfAHostThatIsSilent)
{
    auto looks = looks_of_all();
    looks["M2"].series = "mariadb-11.8";
    EXPECT_EQ(source_for("slave1", {}, looks), "M1");
    looks.erase("M1");
    const auto refused = plan_clone(roles_of({}), looks, {.to = "slave1"});
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("M2: has mariadb-11.8, not mariadb-10.11"));
    EXPECT_THAT(refused.error().message, HasSubstr("M1: did not report on its data"));
}

TEST(APlanForAHost, RatherTakesTheWritersDataThanHoldAServer)
{
    auto looks = looks_of_all();
    looks["M2"].holds_server = true;
    EXPECT_EQ(source_for("slave1", {}, looks), "M1");
    looks["M1"].holds_server = true;
    EXPECT_EQ(source_for("slave1", {}, looks), "M2") << "the writer is not held";
}

TEST(APlanForAHost, GivesAMasterRatherTheWritersDataThanThatOfAHostThatLags)
{
    EXPECT_EQ(source_for("M2", ACluster().says("slave1", "REPLICATION_DELAY")), "M1");
    auto looks = looks_of_all();
    looks["slave1"].lags = true;
    EXPECT_EQ(source_for("M2", {}, looks), "M1");
}

TEST(APlanForAHost, SaysWhenWritesWaitForTheOnlyReplica)
{
    auto looks = looks_of_all();
    for (auto& [host, look] : looks) {
        look.holds_server = true;
        look.is_lossless = true;
    }
    const auto said = [&](const ACluster& cluster) {
        return to_text(*plan_clone(roles_of(cluster), looks, {.to = "slave1"}), {.to = "slave1"});
    };
    EXPECT_THAT(
        said(ACluster().database_stopped("slave1")),
        HasSubstr("Writes will wait while M2 is copied"));
    EXPECT_THAT(said({}), testing::Not(HasSubstr("Writes will wait")));
    looks["M2"].is_lossless = false;
    EXPECT_THAT(
        said(ACluster().database_stopped("slave1")), testing::Not(HasSubstr("Writes will wait")));
}

TEST(APlanForAHost, PacksACloneForAReleaseThatCannotFetchIt)
{
    const auto way = [](const std::string& from, const std::string& to) {
        auto looks = looks_of_all();
        looks["M2"].way = "clone";
        looks["M2"].version = from;
        looks["slave1"].version = to;
        const auto plan = plan_clone(roles_of({}), looks, {.to = "slave1", .from = "M2"});
        return plan ? plan->way : plan.error().message;
    };
    EXPECT_EQ(way("8.0.33", "8.0.33"), "clone");
    EXPECT_EQ(way("8.0.40", "8.0.37"), "clone");
    EXPECT_EQ(way("8.0.33", "8.0.40"), "packed-clone");
    EXPECT_THAT(way("8.0.40", "8.0.33"), HasSubstr("data cannot go to an older server"));
}

TEST(APlanForAHost, KnowsWhetherThereIsRoomForBoth)
{
    auto looks = looks_of_all();
    const auto room = [&](std::uint64_t free) {
        looks["slave1"].free = free << 30U;
        return *plan_clone(roles_of({}), looks, {.to = "slave1"});
    };
    EXPECT_TRUE(room(20).has_room);
    EXPECT_FALSE(room(5).has_room);
    EXPECT_TRUE(room(5).has_room_alone);
    EXPECT_THAT(to_text(room(5), {.to = "slave1"}), HasSubstr("--discard"));
    looks["slave1"].present = 0;
    EXPECT_FALSE(room(5).has_room_alone);
}

TEST(APlanForAHost, IsRefusedForTheWriterAndWhoeverIsAway)
{
    EXPECT_EQ(refusal_of({.to = "slave1"}, {}), "");
    EXPECT_THAT(refusal_of({.to = "M1"}, {}), HasSubstr("mmm_control move_role writer"));
    EXPECT_THAT(
        refusal_of({.to = "M3"}, {}), HasSubstr("unknown host \"M3\"; the hosts are M1, M2"));
    EXPECT_THAT(refusal_of({.to = "M2", .from = "M2"}, {}), HasSubstr("cloned from itself"));
    ACluster away;
    away.node("slave1").online = false;
    EXPECT_THAT(refusal_of({.to = "slave1"}, away), HasSubstr("pcs cluster start slave1"));
    ACluster no_quorum;
    no_quorum.view.status.quorate = false;
    EXPECT_THAT(refusal_of({.to = "slave1"}, no_quorum), HasSubstr("mmm_control why"));
}

TEST(APlanForAHost, CanBeReadByPrograms)
{
    const auto plan = plan_clone(roles_of({}), looks_of_all(), {.to = "slave1"});
    ASSERT_TRUE(plan);
    EXPECT_EQ(
        to_json(*plan),
        R"({"event":"plan","to":"slave1","from":"M2","way":"mariadb-backup","from_writer":false,)"
        R"("holds_server":false,"bytes":10737418240,"old_bytes":11811160064,)"
        R"("free_bytes":107374182400,"has_room":true,"seconds":103,"writes_wait":false})");
}

} // namespace
} // namespace mmm::clone

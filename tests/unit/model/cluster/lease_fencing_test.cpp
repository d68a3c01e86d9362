// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/lease_fencing.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {

namespace {

using testing::HasSubstr;

/// M1 is the writer of four hosts.
struct FencingByLease : testing::Test {
    FencingByLease()
    {
        view.configuration.resources = {
            {"mysql", "ocf:mmm:mysql", "", "", {{"voters", "arbiter"}}, {}},
            {"mmm-lease", std::string(lease_agent), "", "", {}, {}}};
        for (const std::string name : {"M1", "M2", "s1", "s2", "arbiter"}) {
            view.status.nodes.push_back(
                {.name = name, .online = true, .attributes = {}, .is_expected = true});
            auto& instance = view.status.instances.emplace_back();
            instance.id = name == "arbiter" ? "mmm-lease" : "mysql";
            instance.role = name == "M1" ? InstanceRole::promoted : InstanceRole::unpromoted;
            instance.nodes = {name};
        }
        term.writer = "M1";
        term.durability = Durability::lossless;
    }

    ClusterNode& lose(const std::string& name)
    {
        auto& node = *std::ranges::find(view.status.nodes, name, &ClusterNode::name);
        node.online = false;
        node.unclean = true;
        return node;
    }

    void stop(const std::string& name)
    {
        std::erase_if(
            view.status.instances, [&](const auto& each) { return contains(each.nodes, name); });
    }

    std::string plan_for(const std::string& target)
    {
        lose(target);
        const auto plan =
            plan_lease_fencing(view, view.configuration.resources.front(), term, target);
        if (!plan) {
            return plan.error().message;
        }
        return *plan ? "asks " + join(**plan, " ") : "nothing runs there";
    }

    ResourceDefinition&
    add(const std::string& id, const std::string& agent, const std::string& node)
    {
        auto& instance = view.status.instances.emplace_back();
        instance.id = id;
        instance.agent = agent;
        instance.nodes = split(node);
        return view.configuration.resources.emplace_back(
            ResourceDefinition{id, agent, "", "", {}, {}});
    }

    ClusterView view;
    WriterRecord term;
};

TEST_F(FencingByLease, AsksEachHostThatMayAcknowledge)
{
    stop("s2");
    EXPECT_EQ(plan_for("M1"), "asks M2 s1");
}

TEST_F(FencingByLease, DeclinesForAWriterThatNeedsNoAcknowledgementOfOurs)
{
    const auto proper = term;
    term.alone_since = 1;
    EXPECT_EQ(plan_for("M1"), "it may commit without a replica");
    term = proper;
    term.durability = Durability::available;
    EXPECT_EQ(plan_for("M1"), "it may commit without a replica");
    term = proper;
    term.strangers = "192.0.2.1";
    EXPECT_THAT(plan_for("M1"), HasSubstr("outside the cluster"));
}

TEST_F(FencingByLease, DeclinesWhileAReplicaIsLostWithTheWriter)
{
    lose("s1");
    EXPECT_THAT(plan_for("M1"), HasSubstr("s1 is lost too"));
    EXPECT_THAT(plan_for("s1"), HasSubstr("M1 is lost too"));
    view.configuration.permanent_attributes["s1"]["mmm-gone-mysql"] = "0-1-5";
    EXPECT_EQ(plan_for("M1"), "asks M2 s2");
}

TEST_F(FencingByLease, IsNotHeldUpByTwoLostReplicasOfAWriterThatGoesOn)
{
    term.alone_since = 1;
    lose("s1");
    EXPECT_EQ(plan_for("M2"), "asks M1 s2");
}

TEST_F(FencingByLease, AsksOnlyHostsWhoseServerRuns)
{
    auto& address = view.status.instances.emplace_back();
    address.agent = "ocf:mmm:vip";
    address.nodes = {"s1"};
    EXPECT_EQ(plan_for("s1"), "asks M1 M2 s2");
    stop("s1");
    stop("M1");
    EXPECT_EQ(plan_for("M2"), "asks s2");
}

TEST_F(FencingByLease, NeedsNoLeaseOfAVoterOrAStoppedHostButOfOneThatWasNeverSeen)
{
    stop("s1");
    EXPECT_EQ(plan_for("s1"), "nothing runs there");
    lose("arbiter").is_expected = false;
    EXPECT_EQ(plan_for("arbiter"), "nothing runs there");
    lose("s1").is_expected = false;
    EXPECT_EQ(plan_for("s1"), "asks M1 M2 s2");
}

TEST_F(FencingByLease, WaitsUntilTheDatabaseIsManagedAgain)
{
    auto& meta = view.configuration.resources.front().meta;
    meta["is-managed"] = "false";
    EXPECT_EQ(plan_for("M1"), "the database is unmanaged; run: mmm_control set_active");
    meta["is-managed"] = "true";
    EXPECT_EQ(plan_for("M1"), "asks M2 s1 s2");
}

TEST_F(FencingByLease, DeclinesOnlyForTheHostOnWhichAnotherResourceRuns)
{
    add("job", "systemd:job", "s1");
    EXPECT_THAT(view_fencing(view).uncovered, testing::ElementsAre("s1"));
    EXPECT_EQ(plan_for("M2"), "asks M1 s1 s2");
    EXPECT_THAT(plan_for("s1"), HasSubstr("the resource job"));
    view.configuration.resources.back().meta["requires"] = "quorum";
    EXPECT_EQ(plan_for("s1"), "asks M1 s2");
}

TEST_F(FencingByLease, AcceptsAnAddressThatMovesWithThePrimaryButNoStorage)
{
    add("front", "ocf:heartbeat:aws-vpc-move-ip", "M1").group = "cloud";
    EXPECT_THAT(plan_for("M1"), HasSubstr("the resource front"));
    view.configuration.colocations = {{"cloud", "mysql", true, true}};
    EXPECT_EQ(plan_for("M1"), "asks M2 s1 s2");
    add("share", "ocf:heartbeat:Filesystem", "M1").group = "cloud";
    EXPECT_THAT(plan_for("M1"), HasSubstr("the resource share"));
}

TEST_F(FencingByLease, AssumesThatAnyEnabledResourceRunsOnAHostThatWasNeverSeen)
{
    lose("s1").is_expected = false;
    add("job", "systemd:job", "");
    EXPECT_THAT(plan_for("s1"), HasSubstr("the resource job"));
    view.configuration.resources.back().meta["target-role"] = "Stopped";
    EXPECT_EQ(plan_for("s1"), "asks M1 M2 s2");
}

TEST_F(FencingByLease, IsNotCalledFaultyAfterItHasSparedANode)
{
    view.status.fencing = {{.node = "s1", .success = false, .completed = 1}};
    EXPECT_THAT(view_fencing(view).failed, testing::IsEmpty());
    lose("s1");
    EXPECT_THAT(view_fencing(view).failed, testing::ElementsAre("s1"));
}

TEST(AMemberToFence, GetsTimeToRecoverUnlessACommandAsksForTheFencing)
{
    using namespace std::chrono_literals;
    EXPECT_EQ(next_step_for(MemberToFence{.waited = 60s}), MemberStep::spare);
    EXPECT_EQ(next_step_for(MemberToFence{.is_unclean = true, .waited = 1s}), MemberStep::wait);
    EXPECT_EQ(next_step_for(MemberToFence{.is_unclean = true, .waited = 8s}), MemberStep::revoke);
    EXPECT_EQ(next_step_for(MemberToFence{.is_requested = true}), MemberStep::revoke);
}

TEST(AMemberToFence, LosesItsCorosyncOnlyIfTheRevocationHasNoEffect)
{
    using namespace std::chrono_literals;
    const auto step_after = [](std::chrono::seconds time) {
        return next_step_for(
            MemberToFence{.is_unclean = true, .since_revocation = time, .lease = 4s});
    };
    EXPECT_EQ(step_after(5s), MemberStep::wait);
    EXPECT_EQ(step_after(7s), MemberStep::end_corosync);
    EXPECT_EQ(step_after(13s), MemberStep::give_up);
}

TEST_F(FencingByLease, IsImpossibleWhereSomethingWouldGoOnWithoutALease)
{
    const auto proper = view.configuration;
    EXPECT_EQ(obstacle_to_lease(proper), "");
    auto changed = proper;
    changed.permanent_attributes = {{"M1", {}}, {"M2", {}}};
    EXPECT_THAT(obstacle_to_lease(changed), HasSubstr("three nodes"));
    changed = proper;
    changed.properties["no-quorum-policy"] = "freeze";
    EXPECT_THAT(obstacle_to_lease(changed), HasSubstr("freeze"));
    for (const auto& [name, value] : NameValues{{"durability", "available"}, {"lease", "0"}}) {
        changed = proper;
        changed.resources.front().parameters[name] = value;
        EXPECT_THAT(obstacle_to_lease(changed), HasSubstr(name));
    }
}

} // namespace

} // namespace mmm::model

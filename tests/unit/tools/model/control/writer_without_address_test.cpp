// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/tools/model/control/mode_plan.h"
#include "lib/tools/model/control/move_plan.h"
#include "tests/unit/model/cluster/a_cluster.h"
#include "tests/unit/tools/model/findings/observed.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class WithoutAddresses : public testing::Test {
protected:
    WithoutAddresses()
    {
        auto& [status, configuration] = cluster.view;
        std::erase_if(configuration.resources, [](const auto& each) { return each.id != "mysql"; });
        std::erase_if(status.instances, [](const auto& each) { return each.id != "mysql"; });
        configuration.colocations.clear();
        configuration.properties["have-watchdog"] = "true";
        configuration.properties["fencing-watchdog-timeout"] = "10s";
    }

    void add_front(const std::string& id = "front")
    {
        cluster.define(id, "", "ocf:heartbeat:IPaddr2", {});
        cluster.add_instance(id, std::nullopt, "", "M1");
        cluster.view.configuration.colocations.push_back(
            {.resource = id, .with = "mysql-clone", .with_promoted = true, .together = true});
    }

    void promote_m2()
    {
        cluster.database("M1").role = InstanceRole::unpromoted;
        cluster.database("M2").role = InstanceRole::promoted;
        cluster.scored("M1", 500).scored("M2", 1000);
    }

    [[nodiscard]] MmmView roles() const { return *view_roles(cluster.view, ""); }

    [[nodiscard]] MovePlan plan() const
    {
        return std::get<MovePlan>(plan_move(cluster.view.status, roles(), "writer", "M2"));
    }

    [[nodiscard]] MoveProgress progress(const MovePlan& move) const
    {
        return judge_move(move, {}, cluster.view.status, roles());
    }

    [[nodiscard]] std::vector<std::string> why() const
    {
        std::vector<std::string> lines;
        for (const auto& finding : findings_of(cluster.view)) {
            lines.push_back(to_text(finding));
        }
        return lines;
    }

    ACluster cluster;
};

TEST_F(WithoutAddresses, TheWriterIsThePromotedHost)
{
    EXPECT_THAT(roles_on(roles(), "M1"), ElementsAre("writer"));
    EXPECT_THAT(roles_on(roles(), "M2"), IsEmpty());
    EXPECT_THAT(why(), Contains("writer: M1 is the writer"));
    EXPECT_THAT(why(), Not(Contains(HasSubstr("address"))));
    EXPECT_THAT(shown_warnings(cluster.view), IsEmpty());

    cluster.database_stopped("M1");
    EXPECT_THAT(
        shown_warnings(cluster.view), ElementsAre(HasSubstr("no host has the role writer")));
}

TEST_F(WithoutAddresses, AMoveEndsWithThePromotion)
{
    const auto move = plan();
    EXPECT_EQ(move, (MovePlan{MovePlan::Kind::writer, "writer", "mysql-clone", "M1", "M2"}));
    EXPECT_EQ(progress(move).state, MoveProgress::State::waiting);

    promote_m2();
    EXPECT_EQ(progress(move).state, MoveProgress::State::reached);
}

TEST_F(WithoutAddresses, AMoveWaitsForTheWritersResource)
{
    add_front();
    EXPECT_THAT(roles_on(roles(), "M1"), ElementsAre("writer(front)"));
    const auto move = plan();

    promote_m2();
    EXPECT_EQ(progress(move).reason, "resource front is on M1");
    cluster.instance("front").nodes = {"M2"};
    EXPECT_EQ(progress(move).state, MoveProgress::State::reached);
}

TEST_F(WithoutAddresses, AResourceThatFailsToStartIsTold)
{
    add_front();
    const auto move = plan();
    promote_m2();
    cluster.instance("front").nodes.clear();
    cluster.failed("front", "start", "M2", "no route");

    EXPECT_EQ(progress(move).state, MoveProgress::State::failed);
    EXPECT_THAT(
        why(),
        Contains(HasSubstr(
            "M2 is promoted, and its resource front runs on no host: start failed "
            "on M2: no route")));
}

TEST_F(WithoutAddresses, AResourceThatRunsDoesNotHideAnAddressThatIsAway)
{
    cluster = ACluster();
    add_front();
    EXPECT_THAT(
        roles_on(roles(), "M1"), testing::IsSupersetOf({"writer(192.168.0.70)", "writer(front)"}));

    cluster.instance("writer").nodes.clear();
    EXPECT_THAT(why(), Contains(HasSubstr("the address of the role writer is on no host")));
}

TEST_F(WithoutAddresses, AResourceMayBeCalledWriter)
{
    add_front("writer");

    EXPECT_THAT(roles_on(roles(), "M1"), ElementsAre("writer(writer)"));
    EXPECT_EQ(plan().resource, "mysql-clone");
}

TEST_F(WithoutAddresses, AResourceThatNeedNotFollowIsNotTheWriters)
{
    add_front();
    cluster.view.configuration.colocations.back().advisory = true;
    EXPECT_THAT(roles_on(roles(), "M1"), ElementsAre("writer"));

    cluster.view.configuration.colocations.back().advisory = false;
    cluster.view.configuration.resources.back().meta["target-role"] = "Stopped";
    EXPECT_THAT(roles_on(roles(), "M1"), ElementsAre("writer"));
}

TEST_F(WithoutAddresses, PassiveLetsGoOfTheWritersResource)
{
    add_front();
    cluster.define("other", "", "ocf:heartbeat:Dummy", {});

    const auto changes =
        std::get<ModePlan>(plan_mode(cluster.view, roles(), MonitorMode::passive)).changes;

    ASSERT_EQ(changes.size(), 2U);
    EXPECT_EQ(changes.back().resource, "front");
}

TEST_F(WithoutAddresses, AWatchdogFencesUnderBothNamesOfItsWait)
{
    auto& properties = cluster.view.configuration.properties;
    EXPECT_TRUE(view_fencing(cluster.view).works());

    properties["stonith-watchdog-timeout"] = "10";
    properties["fencing-watchdog-timeout"] = "0s";
    EXPECT_FALSE(view_fencing(cluster.view).works());
    EXPECT_THAT(why(), Contains(HasSubstr("sbd runs, but the cluster does not wait")));

    properties.erase("fencing-watchdog-timeout");
    EXPECT_TRUE(view_fencing(cluster.view).works());
    properties["have-watchdog"] = "false";
    EXPECT_FALSE(view_fencing(cluster.view).works());
}

TEST(TheTimesOfAWatchdog, MustFitEachOtherAndBeKnown)
{
    using namespace std::chrono_literals;

    EXPECT_THAT(watchdog_faults({10s, 5s, 0s}), IsEmpty());
    EXPECT_THAT(watchdog_faults({30s, 15s, 10s}), IsEmpty());
    EXPECT_THAT(watchdog_faults({10s, 10s, 0s}), ElementsAre(HasSubstr("only after 10 s")));
    EXPECT_THAT(
        watchdog_faults({30s, 15s, 30s}), ElementsAre(HasSubstr("wait 30 s for the quorum")));
    EXPECT_THAT(watchdog_faults({10s, std::nullopt, 0s}), ElementsAre(HasSubstr("unknown")));
    EXPECT_THAT(watchdog_faults({10s, 5s, std::nullopt}), ElementsAre(HasSubstr("unknown")));
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "mmm-compat/mmm_clone/run_clone.h"
#include "tests/unit/mmm_clone/looks.h"
#include "tests/unit/model/cluster/a_cluster.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <deque>

namespace mmm::clone {
namespace {

using model::TransferPhase;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

/// A cluster whose hosts answer at once, and go from phase to phase with each look.
class AFakeCluster : public CloneCluster {
public:
    Result<model::ClusterView> read_view() override
    {
        if (looks_until_last_is_gone-- == 0) {
            world.view.configuration.resources.pop_back();
        }
        return world.view;
    }

    Result<HostValues> read_attribute(const std::string& name) override
    {
        HostValues values;
        if (name == model::attribute_name("look", "slave1") &&
            resources.contains("mmm-clone-slave1-look")) {
            for (const auto& host : resources["mmm-clone-slave1-look"].nodes) {
                auto look = looks[host];
                look.transfer = transfer;
                values[host] = look.to_text();
            }
        }
        const bool is_of_last = last_has_ended && !resources.contains("mmm-clone-slave1-to");
        if (name == model::attribute_name("transfer", "slave1") && is_of_last) {
            values["slave1"] =
                model::TransferState{.transfer = "1797-1", .phase = TransferPhase::done}.to_text();
        } else if (name == model::attribute_name("transfer", "slave1") && !phases.empty()) {
            model::TransferState state{
                .transfer = transfer, .phase = phases.front(), .from = "M2", .message = "why"};
            values["slave1"] = state.to_text();
            phases.pop_front();
        }
        return values;
    }

    std::vector<model::HostFacts> read_servers(const model::MmmView&) override { return servers; }

    void forget_attribute(const std::string&, const std::string&) override {}

    Result<>
    put(const std::vector<cluster::TemporaryResource>& added,
        const std::vector<std::string>& instead_of) override
    {
        static_cast<void>(drop(instead_of));
        for (const auto& each : added) {
            resources[each.id] = each;
            deeds.push_back(cat("put ", each.id));
        }
        return {};
    }

    Result<> drop(const std::vector<std::string>& names) override
    {
        for (const auto& name : names) {
            resources.erase(name);
            deeds.push_back(cat("drop ", name));
        }
        return {};
    }

    Result<>
    ban(const std::string& constraint, const std::string&, const std::string& host) override
    {
        deeds.push_back(cat("ban ", host));
        bans.push_back(constraint);
        return {};
    }

    Result<> lift_ban(const std::string& constraint) override
    {
        std::erase(bans, constraint);
        return {};
    }

    Result<> set_standby(const std::string& host, bool standby) override
    {
        deeds.push_back(cat(standby ? "standby " : "unstandby ", host));
        return {};
    }

    std::string new_name() override { return transfer; }

    void pause(std::chrono::milliseconds) override {}

    bool interrupted() override { return interrupt && phases.size() <= 1; }

    void say(const std::string& line) override { said.push_back(line); }

    void show_progress(const std::string& line) override { said.push_back(line); }

    bool ask(const std::string&) override { return answer; }

    model::ACluster world;
    std::vector<model::HostFacts> servers;
    Looks looks = looks_of_all();
    std::string transfer = "1797-12";
    std::deque<TransferPhase> phases{
        TransferPhase::waiting, TransferPhase::copying, TransferPhase::done};
    std::map<std::string, cluster::TemporaryResource> resources;
    std::vector<std::string> deeds;
    std::vector<std::string> bans;
    std::vector<std::string> said;
    bool last_has_ended = false;
    int looks_until_last_is_gone = -1;
    bool interrupt = false;
    bool answer = false;
};

CloneCommand for_slave1()
{
    CloneCommand command;
    command.wish.to = "slave1";
    return command;
}

TEST(ATransfer, IsRunByAResourceOnEachOfTheTwoHosts)
{
    AFakeCluster cluster;
    const auto done = run_clone(for_slave1(), cluster);
    ASSERT_TRUE(done) << done.error().message;
    EXPECT_THAT(
        cluster.deeds,
        ElementsAre(
            "put mmm-clone-slave1-look",
            "drop mmm-clone-slave1-look",
            "put mmm-clone-slave1-to",
            "put mmm-clone-slave1-from"));
    const auto& to = cluster.resources["mmm-clone-slave1-to"];
    EXPECT_THAT(to.nodes, ElementsAre("slave1"));
    EXPECT_THAT(cluster.resources["mmm-clone-slave1-from"].nodes, ElementsAre("M2"));
    EXPECT_EQ(to.parameters.find("masters")->second, "M1 M2") << "the database's own parameters";
    EXPECT_EQ(to.parameters.find("database_clone")->second, "mysql-clone");
    EXPECT_THAT(cluster.said.back(), HasSubstr("OK: slave1 was rebuilt from M2"));
}

TEST(ATransfer, IsResumedByTheHostAloneAndOnlyIfThatHasACopy)
{
    AFakeCluster cluster;
    auto command = for_slave1();
    command.wish.resumes = true;
    const auto refused = run_clone(command, cluster);
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("slave1 does not have a complete copy"));
    EXPECT_THAT(cluster.resources, IsEmpty());

    cluster.looks["slave1"].kept_from = "M2";
    cluster.looks["slave1"].kept_for = 600;
    ASSERT_TRUE(run_clone(command, cluster));
    EXPECT_THAT(cluster.said.front(), HasSubstr("its copy of M2 (received 10 min ago)"));
    EXPECT_EQ(cluster.resources["mmm-clone-slave1-to"].parameters["resume"], "true");
    EXPECT_THAT(cluster.deeds, Not(Contains("put mmm-clone-slave1-from")));
}

TEST(ATransfer, KeepsTablesThatTheClusterDidNotMake)
{
    AFakeCluster cluster;
    cluster.looks["slave1"].has_foreign_data = true;
    ASSERT_TRUE(run_clone(for_slave1(), cluster));
    EXPECT_THAT(cluster.said.front(), HasSubstr("kept until you type mmm_restore --remove-old"));
    EXPECT_EQ(cluster.resources["mmm-clone-slave1-to"].parameters["keep_old"], "true");
}

TEST(ATransfer, IsOnlyPlannedWhenThatIsAll)
{
    AFakeCluster cluster;
    auto command = for_slave1();
    command.dry_run = true;
    EXPECT_TRUE(run_clone(command, cluster));
    EXPECT_THAT(cluster.resources, IsEmpty());
    EXPECT_THAT(cluster.said, ElementsAre(HasSubstr("slave1 gets the data of M2")));
}

TEST(ATransfer, WarnsAndKeepsTheOldDataIfAllReplicasContradictTheWriter)
{
    AFakeCluster cluster;
    for (const auto* name : {"M1", "M2", "slave1"}) {
        cluster.servers.emplace_back().name = name;
        cluster.servers.back().facts.emplace().link.emplace().applier_errno = 1032;
    }
    cluster.servers.front().facts.emplace().read_only = false;
    ASSERT_TRUE(run_clone(for_slave1(), cluster));
    EXPECT_THAT(cluster.said.front(), HasSubstr("differ from the writer M1"));
    EXPECT_EQ(cluster.resources["mmm-clone-slave1-to"].parameters["keep_old"], "true");
}

TEST(ATransfer, ThatFailsSaysWhy)
{
    AFakeCluster cluster;
    cluster.phases = {TransferPhase::copying, TransferPhase::failed};
    const auto done = run_clone(for_slave1(), cluster);
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().message, "why");
}

TEST(ATransfer, IsTakenBackWhenTheOperatorInterruptsIt)
{
    AFakeCluster cluster;
    cluster.interrupt = true;
    cluster.phases = {TransferPhase::copying, TransferPhase::copying, TransferPhase::failed};
    EXPECT_FALSE(run_clone(for_slave1(), cluster));
    EXPECT_THAT(cluster.deeds, Contains("drop mmm-clone-slave1-to"));
}

TEST(ATransfer, ThatIsUnderWayIsWatched)
{
    AFakeCluster cluster;
    cluster.world.define("mmm-clone-slave1-to", "", "ocf:mmm:transfer", {});
    EXPECT_TRUE(run_clone(for_slave1(), cluster));
    EXPECT_THAT(cluster.deeds, IsEmpty());
}

TEST(ATransfer, BeginsWhenTheLastOneHasRemovedTheOldData)
{
    AFakeCluster cluster;
    cluster.world.define("mmm-clone-slave1-to", "", "ocf:mmm:transfer", {});
    cluster.last_has_ended = true;
    cluster.looks_until_last_is_gone = 3;
    EXPECT_TRUE(run_clone(for_slave1(), cluster));
    EXPECT_THAT(cluster.deeds, Contains("put mmm-clone-slave1-to"));
    EXPECT_THAT(cluster.deeds, Not(Contains("drop mmm-clone-slave1-to")));
}

TEST(ATransfer, DoesNotWaitForTheLastOneOfAHostThatIsLost)
{
    AFakeCluster cluster;
    cluster.world.define("mmm-clone-slave1-to", "", "ocf:mmm:transfer", {});
    cluster.last_has_ended = true;
    cluster.world.node("slave1").online = false;
    const auto done = run_clone(for_slave1(), cluster);
    ASSERT_FALSE(done);
    EXPECT_THAT(done.error().message, HasSubstr("slave1 has left the cluster"));
}

TEST(ATransfer, ToAHostInStandbyEndsThatAndKeepsItsServerAwayInstead)
{
    AFakeCluster cluster;
    cluster.world.node("slave1").standby = true;
    cluster.world.database_stopped("slave1");
    EXPECT_TRUE(run_clone(for_slave1(), cluster));
    EXPECT_EQ(cluster.deeds[0], "ban slave1");
    EXPECT_EQ(cluster.deeds[1], "unstandby slave1");
    EXPECT_EQ(
        cluster.resources["mmm-clone-slave1-to"].parameters.find("from_standby")->second, "true");
}

TEST(ATransfer, ThatCannotBePlannedLeavesAHostInStandbyThere)
{
    AFakeCluster cluster;
    cluster.world.node("slave1").standby = true;
    cluster.looks["M1"].way = cluster.looks["M2"].way = "";
    EXPECT_FALSE(run_clone(for_slave1(), cluster));
    EXPECT_EQ(cluster.deeds.back(), "standby slave1");
    EXPECT_THAT(cluster.bans, IsEmpty());
}

TEST(ATransfer, WithoutRoomForBothAsksBeforeTheOldDataGoes)
{
    AFakeCluster cluster;
    cluster.looks["slave1"].free = 1;
    EXPECT_FALSE(run_clone(for_slave1(), cluster));
    EXPECT_THAT(cluster.resources, IsEmpty());
    cluster.answer = true;
    EXPECT_TRUE(run_clone(for_slave1(), cluster));
    EXPECT_EQ(cluster.resources["mmm-clone-slave1-to"].parameters.find("discard")->second, "true");
}

} // namespace
} // namespace mmm::clone

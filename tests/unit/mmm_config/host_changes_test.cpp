// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/cluster/removed_nodes.h"
#include "mmm-compat/mmm_config/host_changes.h"
#include "mmm-compat/mmm_config/parameter_change.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/model/cluster/a_cluster.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class AChangedDescription : public testing::Test {
protected:
    HostChange plan(bool fencing_later = true)
    {
        running.status = now.view.status;
        return plan_host_change(
            wanted_by(description_text(hosts, {"a", "r", "c"})).config, running, fencing_later);
    }

    static std::vector<std::string> commands(const std::vector<HostChange::Step>& steps)
    {
        std::vector<std::string> lines;
        for (const auto& step : steps) {
            lines.push_back(join(step.command.argv, " "));
        }
        return lines;
    }

    NewCluster hosts = three_hosts();
    model::ACluster now;
    RunningHosts running{
        wanted_three().description,
        {},
        "node {\nname: M1\n}\nnode {\nname: M2\n}\nnode {\n\tname: slave1\n}\n",
        "M2"};
};

TEST_F(AChangedDescription, LeavesNodesAloneThatAreNoHosts)
{
    now.view.status.nodes.emplace_back().name = "web1";
    EXPECT_TRUE(plan().empty());
}

TEST_F(AChangedDescription, AddsAHostThatRunsNothingBeforeItHasData)
{
    hosts.slaves.push_back({"slave2", "192.168.0.68"});
    EXPECT_THAT(
        commands(plan().before),
        ElementsAre(
            HasSubstr("pcs host auth"),
            HasSubstr("cibadmin --create"),
            "pcs cluster node add slave2 addr=192.168.0.68 --no-watchdog-validation",
            HasSubstr("cluster start"),
            HasSubstr("cluster enable"),
            HasSubstr("standby"),
            HasSubstr("mmm-joining"),
            HasSubstr("cibadmin --delete")));
    EXPECT_THAT(commands(plan().after), Contains("mmm_clone --database mysql slave2"));
    EXPECT_THAT(plan(false).obstacles, ElementsAre(HasSubstr("no fencing device covers slave2")));
}

TEST_F(AChangedDescription, LeavesMembersThatPcsKnowsTheirOwnPassword)
{
    hosts.slaves.push_back({"slave2", "192.168.0.68"});
    running.known_hosts = R"({"known_hosts": {"M1": {}, "M2": {}, "slave1": {}, "slave2": {}}})";

    EXPECT_EQ(
        commands(plan().before).front(), "pcs host auth -u hacluster slave2 addr=192.168.0.68");
}

TEST_F(AChangedDescription, TakesInANewMachineOnlyWhileThereIsAWriter)
{
    now.database_stopped("slave1");
    now.node("slave1").online = false;
    EXPECT_TRUE(plan().empty());
    running.new_machines = {"slave1"};
    EXPECT_THAT(plan().obstacles, IsEmpty());
    EXPECT_THAT(
        commands(plan().before),
        testing::IsSupersetOf(
            {HasSubstr("pcs cluster node remove slave1"),
             HasSubstr("pcs cluster node add slave1")}));
    EXPECT_THAT(commands(plan().after), Contains("mmm_clone --database mysql slave1"));
    now.database_stopped("M1");
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("only while there is a writer")));
}

TEST_F(AChangedDescription, FillsAHostThatWaitsForDataUnlessItIsTheWriter)
{
    running.configuration.node_attributes = {{"slave1", {{"mmm-joining", "1"}}}};
    EXPECT_THAT(plan().before, IsEmpty());
    EXPECT_THAT(commands(plan().after), Contains(HasSubstr("mmm_clone")));
    running.configuration.node_attributes = {{"M1", {{"mmm-joining", "1"}}}};
    EXPECT_THAT(commands(plan().after), ElementsAre(HasSubstr("mmm-joining --delete")));
}

TEST_F(AChangedDescription, RemovesAHostButNotTheWriterOrTheLastReplica)
{
    hosts.slaves.clear();
    EXPECT_THAT(plan().obstacles, IsEmpty());
    EXPECT_THAT(commands(plan().before), Contains("pcs cluster node remove slave1"));
    EXPECT_THAT(plan().lines.back(), HasSubstr("add a third vote"));
    now.node("slave1").online = false;
    EXPECT_THAT(
        commands(plan().before), Contains("pcs cluster node remove slave1 --skip-offline --force"));
    now.node("slave1").unclean = true;
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("has not been fenced")));
    now.node("slave1").unclean = false;
    now.database_stopped("M2");
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("no replica would acknowledge")));
    hosts = three_hosts();
    hosts.masters.erase(hosts.masters.begin());
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("M1 is the writer")));
    EXPECT_THAT(plan().next, Not(IsEmpty()));
}

TEST_F(AChangedDescription, DeletesTheSecretsOfAHostThatLeavesAlsoAfterAnInterruption)
{
    const auto is_slave1 = testing::Field(&model::NamedNode::address, "192.168.0.67");
    EXPECT_THAT(plan().leaving, IsEmpty());
    hosts.slaves.clear();
    EXPECT_THAT(plan().leaving, ElementsAre(is_slave1));
    std::erase_if(now.view.status.nodes, [](const auto& node) { return node.name == "slave1"; });
    EXPECT_THAT(plan().leaving, ElementsAre(is_slave1));
    EXPECT_FALSE(plan().empty());
    hosts.slaves = {{"renamed", "192.168.0.67"}};
    EXPECT_THAT(plan().leaving, IsEmpty());
}

TEST_F(AChangedDescription, RestartsHostByHostForAParameterThatCannotBeReloaded)
{
    const auto steps = [&](const std::string& name) {
        model::ClusterDifference difference;
        difference.resources = {running.configuration.resources.front()};
        model::set_pair(difference.resources.front().parameters, name, "/new");
        HostChange change;
        plan_parameter_change({"", running.configuration, difference, now.view.status}, change);
        auto lines = commands(change.before);
        std::erase_if(lines, [](const auto& line) { return line.find("--pause") == line.npos; });
        return lines;
    };
    EXPECT_THAT(steps("tls_ca"), IsEmpty());
    EXPECT_THAT(
        steps("socket"), ElementsAre(HasSubstr("slave1"), HasSubstr("M2"), HasSubstr("M1")));
}

TEST(ARemovedNode, IsForgottenOnlyIfCorosyncNamesAllOthers)
{
    const auto left = [](std::string_view corosync) {
        std::vector<model::ClusterNode> nodes(3);
        nodes[0].name = "M1";
        nodes[0].online = true;
        nodes[1].name = "M2";
        nodes[2].name = "slave2";
        cluster::forget_removed_nodes(nodes, corosync, [](auto& node) { return node.online; });
        return nodes.size();
    };
    EXPECT_EQ(left("node {\n name: m1\n}\nnode {\n name:M2\n}\n"), 2U);
    EXPECT_EQ(left("node {\n ring0_addr: 10.0.0.1\n}\nnode {\n name: M2\n}\n"), 3U);
    EXPECT_EQ(left(""), 3U);
}

} // namespace
} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "mmm-compat/mmm_config/host_changes.h"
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
            "pcs cluster node add slave2 addr=192.168.0.68",
            HasSubstr("cluster start"),
            HasSubstr("cluster enable"),
            HasSubstr("standby"),
            HasSubstr("mmm-joining"),
            HasSubstr("cibadmin --delete")));
    EXPECT_THAT(commands(plan().after), Contains("mmm_clone --database mysql slave2"));
    EXPECT_THAT(plan(false).obstacles, ElementsAre(HasSubstr("no fencing device names slave2")));
    running.not_reloading = {"M1"};
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("first: mmm_control restart --all")));
}

TEST_F(AChangedDescription, LeavesMembersThatPcsKnowsTheirOwnPassword)
{
    hosts.slaves.push_back({"slave2", "192.168.0.68"});
    running.known_hosts = R"({"known_hosts": {"M1": {}, "M2": {}, "slave1": {}, "slave2": {}}})";

    EXPECT_EQ(
        commands(plan().before).front(), "pcs host auth -u hacluster slave2 addr=192.168.0.68");
}

TEST_F(AChangedDescription, ChangesNoAddressThatWouldRestartAllServers)
{
    running.not_reloading = {"M1"};
    running.changing = running.configuration.resources;
    EXPECT_THAT(plan().obstacles, IsEmpty());
    model::set_pair(running.changing.front().parameters, "host_map", "M1:192.168.1.65");
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("first: mmm_control restart --all")));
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
    EXPECT_EQ(commands(plan().before).back(), "pcs cluster node remove slave1");
    EXPECT_THAT(plan().lines.back(), HasSubstr("add a third vote"));
    now.node("slave1").online = false;
    EXPECT_EQ(
        commands(plan().before).back(), "pcs cluster node remove slave1 --skip-offline --force");
    now.node("slave1").unclean = true;
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("not fenced yet")));
    now.node("slave1").unclean = false;
    now.database_stopped("M2");
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("no replica would acknowledge")));
    hosts = three_hosts();
    hosts.masters.erase(hosts.masters.begin());
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("M1 is the writer")));
    EXPECT_THAT(plan().next, Not(IsEmpty()));
}

TEST(TheHistoryOfActions, TellsWhoWouldBeRestarted)
{
    EXPECT_THAT(
        hosts_not_reloading(
            R"(<lrm_rsc_op id="mysql_last_0" on_node="M1" op-force-restart=" host_map  masters "/>)"
            R"(<lrm_rsc_op id="mysql_last_0" on_node="M2" op-force-restart=" config "/>)"),
        ElementsAre("M1"));
}

} // namespace
} // namespace mmm::config_tool

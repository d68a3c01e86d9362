// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/fencing_devices.h"
#include "mmm-compat/mmm_config/make_cluster.h"
#include "mmm-compat/mmm_config/show_plan.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/fake_host.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

/// Before there is one, and after.
class NoCluster final : public ConfigCluster {
public:
    Result<std::string> read_cib() override { return Error{Errc::unreachable, "no cluster"}; }

    Result<model::ClusterStatus> read_status() override
    {
        model::ClusterStatus status;
        status.nodes = nodes;
        return nodes.empty() ? Result<model::ClusterStatus>(Error{Errc::unreachable, "no cluster"})
                             : Result<model::ClusterStatus>(status);
    }

    Result<> change_cib(std::string_view, std::string_view) override { return {}; }

    Result<> wait_until_settled() override { return {}; }

    std::vector<model::ClusterNode> nodes;
};

class TheHosts : public testing::Test {
protected:
    Outcome make(const HostWish& wish = {.yes = true})
    {
        return make_cluster(wanted_three(), wish, host, cluster, [](const auto&) { return false; });
    }

    void are_nodes(const std::vector<std::string>& names)
    {
        for (const auto& name : names) {
            model::ClusterNode node;
            node.name = name;
            node.online = true;
            cluster.nodes.push_back(node);
        }
    }

    FakeHost host;
    NoCluster cluster;
};

TEST(TheNameOfANewCluster, ComesFromTheDescription)
{
    auto hosts = three_hosts();
    EXPECT_THAT(description_text(hosts, {"a", "r", "c"}), Not(HasSubstr("cluster_name")));
    hosts.name = "shop";
    const auto config = wanted_by(description_text(hosts, {"a", "r", "c"})).config;

    EXPECT_THAT(model::mmm_faults(config), IsEmpty());
    EXPECT_EQ(cluster_commands(config, {}).at(1).argv.at(3), "shop");
}

TEST(TheNameOfANewCluster, IsNeitherAnOptionNorThatOfDebiansExample)
{
    for (const auto* name : {"--force", "a/b", "debian", "debian2"}) {
        auto hosts = three_hosts();
        hosts.name = name;
        EXPECT_THAT(
            model::mmm_faults(wanted_by(description_text(hosts, {"a", "r", "c"})).config),
            ElementsAre(HasSubstr("cluster_name")))
            << name;
    }
}

TEST_F(TheHosts, BecomeACluster)
{
    const auto outcome = make();

    EXPECT_EQ(outcome.exit_status, exit_done);
    EXPECT_THAT(
        host.commands(),
        ElementsAre(
            "pcs host auth -u hacluster M1 addr=192.168.0.65 M2 addr=192.168.0.66 slave1 "
            "addr=192.168.0.67 --request-timeout=600",
            "pcs cluster setup mmm M1 addr=192.168.0.65 M2 addr=192.168.0.66 slave1 "
            "addr=192.168.0.67",
            "pcs cluster enable --all --request-timeout=600",
            "pcs cluster start --all --wait=300 --request-timeout=600"));
    EXPECT_THAT(host.told, testing::Contains("step 3 of 4: pcs cluster enable --all"));
    EXPECT_EQ(host.ran.front().second, "secret-c\n");
    EXPECT_THAT(outcome.text, HasSubstr("pcs stonith create power-slave1 fence_ipmilan"));
    EXPECT_THAT(outcome.text, HasSubstr(" disable_timeout=false pcmk_host_list=slave1"));
    EXPECT_THAT(outcome.text, Not(HasSubstr("secret")));
}

TEST_F(TheHosts, AreNotJoinedAgainAfterAFailedStart)
{
    host.files["/etc/corosync/corosync.conf"] =
        "node {\nring0_addr: 192.168.0.65\n}\nnode {\nring0_addr: 192.168.0.66\n}\nnode "
        "{\nring0_addr: 192.168.0.67\n}\n";

    EXPECT_EQ(make().exit_status, exit_done);
    EXPECT_THAT(host.commands(), Not(testing::Contains(HasSubstr("cluster setup"))));
    EXPECT_THAT(host.commands(), testing::Contains(HasSubstr("cluster sync")));

    host.ran.clear();
    host.files["/var/lib/pacemaker/cib/cib.xml"] = "";
    EXPECT_EQ(make().exit_status, exit_done);
    EXPECT_THAT(host.commands(), Not(testing::Contains(HasSubstr("cluster sync"))))
        << "a cluster that has run may have a newer file elsewhere";
}

TEST_F(TheHosts, AreAllStartedAfterAStartThatTimedOut)
{
    are_nodes({"slave1", "M2", "M1"});
    cluster.nodes.front().online = false;

    EXPECT_EQ(make().exit_status, exit_done);
    EXPECT_THAT(host.commands(), ElementsAre(HasSubstr("cluster start --all")));
}

TEST_F(TheHosts, GetSbdSetUpThoughItsPackageHasEnabledIt)
{
    auto wish = three_hosts();
    wish.watchdog = "/dev/watchdog";
    const auto wanted = wanted_by(description_text(wish, {"a", "r", "c"}));
    const auto planned = [&] {
        return make_cluster(wanted, {.dry_run = true}, host, cluster, {}).text;
    };
    are_nodes({"slave1", "M2", "M1"});
    host.answers = {{"is-active", Error{Errc::tool_failed, "inactive"}}};
    EXPECT_EQ(make_cluster(wanted, {.dry_run = true}, host, cluster, {}).exit_status, exit_failed);
    host.add_watchdog("/dev/watchdog");
    auto& file = host.files["/etc/default/sbd"];

    file = "SBD_WATCHDOG_DEV=/dev/watchdog\nSBD_WATCHDOG_TIMEOUT=5\nSBD_OPTS=\n";
    EXPECT_THAT(planned(), HasSubstr("sbd enable"));
    file += "SBD_OPTS=\"-n M1\"\n";
    EXPECT_THAT(planned(), Not(HasSubstr("sbd enable")));
}

TEST_F(TheHosts, AreLeftAloneWhenTheyAreOne)
{
    are_nodes({"slave1", "M2", "M1"});

    EXPECT_THAT(make().text, HasSubstr("the cluster exists already; next: "));
    EXPECT_THAT(host.ran, IsEmpty());
}

TEST_F(TheHosts, OfAnotherClusterAreNotTaken)
{
    are_nodes({"web1"});

    const auto outcome = make();

    EXPECT_EQ(outcome.exit_status, exit_failed);
    EXPECT_THAT(outcome.messages, ElementsAre(HasSubstr("in a cluster already, with web1")));
    EXPECT_THAT(host.ran, IsEmpty());
}

TEST_F(TheHosts, AreAskedFirst)
{
    EXPECT_EQ(make({}).exit_status, exit_failed);
    EXPECT_THAT(make({.dry_run = true}).text, HasSubstr("pcs cluster setup mmm"));
    EXPECT_THAT(host.ran, IsEmpty());
}

TEST(FencingDevices, AreMissingWhereNoneNamesTheHost)
{
    const auto config = wanted_three().config;
    model::ClusterDescription current;
    current.resources = {
        {.id = "a", .agent = "stonith:x", .parameters = {{"pcmk_host_list", "M1 M2"}}}};

    EXPECT_THAT(missing_devices(config, current), ElementsAre(HasSubstr("power-slave1")));
    current.resources.push_back({.id = "b", .agent = "stonith:y"});
    EXPECT_THAT(missing_devices(config, current), IsEmpty());
}

TEST(ThePlan, FailsWithoutTheReportOfEachHost)
{
    FakeHost host;
    host.answers = {{"ssh ", Error{Errc::tool_failed, "Permission denied"}}};
    NoCluster cluster;
    FakePreflight preflight;

    const auto outcome = show_plan(wanted_three(), {}, {cluster, host, preflight});

    EXPECT_EQ(outcome.exit_status, exit_failed);
    EXPECT_THAT(
        outcome.messages,
        testing::Contains(testing::StartsWith("could not inspect M2: Permission denied; ")));
}

} // namespace
} // namespace mmm::config_tool

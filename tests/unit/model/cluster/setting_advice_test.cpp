// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/cluster/setting_advice.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;

ResourceDefinition resource(const std::string& id, const std::string& agent, const NameValues& meta)
{
    ResourceDefinition definition;
    definition.id = id;
    definition.agent = agent;
    definition.clone = id == "writer" ? "" : id + "-clone";
    definition.meta = meta;
    return definition;
}

/// The documented configuration, with a delay for two masters without a third vote.
ClusterConfiguration documented()
{
    ClusterConfiguration configuration;
    configuration.properties = {
        {"load-threshold", "0%"}, {"transition-delay", "60ms"}, {"priority-fencing-delay", "15s"}};
    configuration.resources = {
        resource(
            "mysql",
            "ocf:mmm:mysql",
            {{"failure-timeout", "5s"}, {"migration-threshold", "1"}, {"priority", "1"}}),
        resource("writer", "ocf:mmm:vip", {{"failure-timeout", "20s"}}),
        resource("reader", "ocf:mmm:vip", {{"failure-timeout", "60s"}, {"priority", "0"}})};
    return configuration;
}

auto advice(const std::string& reason, const std::string& command)
{
    return AllOf(
        Field(&SettingAdvice::reason, HasSubstr(reason)), Field(&SettingAdvice::command, command));
}

TEST(TheDocumentedConfiguration, LacksNothing)
{
    EXPECT_THAT(setting_advice(documented()), IsEmpty());
}

TEST(AnOlderConfiguration, GetsACommandForEachSettingThatItLacks)
{
    auto configuration = documented();
    configuration.properties.clear();
    configuration.resources[0].meta.erase("priority");
    configuration.resources[1].meta.clear();
    configuration.resources[2].meta = {{"priority", "10"}};

    EXPECT_THAT(
        setting_advice(configuration),
        ElementsAre(
            advice("only one action at a time", "pcs property set load-threshold=0%"),
            advice("one or two seconds longer", "pcs property set --force transition-delay=60ms"),
            advice("writer fails to start", "pcs resource meta writer failure-timeout=20s"),
            advice("reader fails to start", "pcs resource meta reader failure-timeout=60s")));
}

TEST(AnAddressThatStartsAfterThePromotion, ShallComeUpWithTheServer)
{
    auto configuration = documented();
    configuration.orderings = {
        {"late", "mysql-clone", "promote", "writer", "start"},
        {"in-time", "mysql-clone", "demote", "writer", "stop"},
        {"of-others", "mysql-clone", "promote", "web", "start"}};
    EXPECT_THAT(
        setting_advice(configuration),
        ElementsAre(advice(
            "constraint late",
            "pcs resource update writer writer_of=mysql && pcs constraint delete late")));

    configuration.resources[1].parameters["writer_of"] = "mysql";
    EXPECT_THAT(
        setting_advice(configuration),
        ElementsAre(advice("constraint late", "pcs constraint delete late")));
}

TEST(AnOrderBehindTheDemotion, MustNotBeMandatory)
{
    auto configuration = documented();
    configuration.orderings = {
        {"blocks", "mysql-clone", "demote", "writer", "stop", true},
        {"of-others", "mysql-clone", "demote", "web", "stop", true}};
    EXPECT_THAT(
        setting_advice(configuration),
        ElementsAre(advice(
            "constraint blocks",
            R"(cibadmin --modify --xml-text '<rsc_order id="blocks" kind="Optional"/>')")));
}

TEST(AFencingDelay, MustNotSpareTheHostWithTheMostReaders)
{
    auto configuration = documented();
    configuration.resources[0].meta.erase("priority");
    configuration.resources[2].meta["priority"] = "10";

    EXPECT_THAT(
        setting_advice(configuration),
        ElementsAre(
            advice("mysql has no priority", "pcs resource meta mysql priority=1"),
            advice("each address counts 10", "pcs resource meta reader priority=0")));
}

TEST(AValueOfTheOperator, IsRespectedUnlessItSwitchesTheSettingOff)
{
    auto configuration = documented();
    configuration.properties["load-threshold"] = "400%";
    configuration.resources[1].meta["failure-timeout"] = "PT5M";
    EXPECT_THAT(setting_advice(configuration), IsEmpty());

    configuration.resources[1].meta["failure-timeout"] = "0s";
    EXPECT_THAT(
        setting_advice(configuration),
        ElementsAre(advice("writer", "pcs resource meta writer failure-timeout=20s")));
}

TEST(ResourcesOfOthers, AreNoneOfOurBusiness)
{
    ClusterConfiguration configuration;
    configuration.properties = {
        {"load-threshold", "80%"}, {"transition-delay", "1s"}, {"priority-fencing-delay", "15s"}};
    configuration.resources = {resource("web", "ocf:heartbeat:IPaddr2", {})};

    EXPECT_THAT(setting_advice(configuration), IsEmpty());
}

TEST(AFencingDevice, ShouldStayOnItsHostUnlessTheOperatorHasDecided)
{
    auto configuration = documented();
    configuration.properties["stonith-max-attempts"] = "1000000";
    configuration.resources.push_back(
        resource("power", "stonith:fence_lab", {{"failure-timeout", "60s"}}));
    EXPECT_THAT(
        setting_advice(configuration),
        ElementsAre(advice(
            "the failover may wait",
            "crm_resource --resource power --meta --set-parameter resource-stickiness "
            "--parameter-value 1")));

    configuration.resources.back().meta["resource-stickiness"] = "0";
    EXPECT_THAT(setting_advice(configuration), IsEmpty());
}

TEST(ADatabaseWithoutMetaAttributes, IsToldOfThoseForAFailover)
{
    auto configuration = documented();
    configuration.resources[0].meta = {{"priority", "1"}};
    EXPECT_THAT(
        setting_advice(configuration),
        ElementsAre(
            advice("instead of failing over", "pcs resource meta mysql migration-threshold=1"),
            advice("stay down", "pcs resource meta mysql failure-timeout=5s")));
}

} // namespace
} // namespace mmm::model

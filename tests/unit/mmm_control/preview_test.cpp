// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/text.h"
#include "mmm-compat/mmm_control/preview.h"
#include "tests/unit/mmm_control/a_fake_cluster.h"
#include "tests/unit/mmm_control/some_fake_servers.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::control {

namespace {

using ::testing::IsEmpty;

Reply preview(AFakeCluster& cluster, SomeFakeServers& servers, std::string_view line)
{
    return plan_move_role(
        parse_command_line(split(line)),
        CommandContext{.cluster = cluster, .servers = servers},
        Limits{});
}

TEST(APlanOfAMove, ChangesNothing)
{
    AFakeCluster cluster;
    SomeFakeServers servers;

    const auto text = preview(cluster, servers, "plan move_role writer M2").output;

    EXPECT_THAT(
        text,
        ::testing::StartsWith(
            "Plan: move role 'writer' from 'M1' to 'M2'. Nothing is changed.\non M1:\n  1. "));
    EXPECT_THAT(text, ::testing::EndsWith("\nnothing prevents the switchover\n"));
    EXPECT_THAT(cluster.calls, IsEmpty());
    EXPECT_TRUE(cluster.attributes.empty());
}

TEST(APlanOfAMove, WaitsForALateScoreAsTheMoveDoes)
{
    AFakeCluster cluster;
    SomeFakeServers servers;
    cluster.idle = false;
    cluster.at_attribute_daemon["master-mysql"]["M2"] = "-1000000";
    cluster.on_pause = [&](int) { cluster.at_attribute_daemon["master-mysql"]["M2"] = "500"; };

    EXPECT_THAT(
        preview(cluster, servers, "plan move_role writer M2").output,
        ::testing::EndsWith("\nnothing prevents the switchover\n"));
    EXPECT_THAT(
        cluster.said, ::testing::ElementsAre("waiting for M2 to report its promotion score"));
    EXPECT_EQ(cluster.pauses, 1) << "a busy cluster is no reason to wait";
    EXPECT_THAT(cluster.calls, IsEmpty());
}

TEST(APlanOfAMove, NamesItsOutcomeInJson)
{
    AFakeCluster cluster;
    SomeFakeServers servers;
    const auto to = [&](const std::string& host) {
        return preview(cluster, servers, "plan move_role --json writer " + host).output;
    };

    EXPECT_THAT(
        to("M2"),
        ::testing::StartsWith(
            R"({"role": "writer", "from": "M1", "to": "M2", "outcome": "moves", )"
            R"("steps": [{"host": "M1", "step": ")"));
    EXPECT_THAT(to("M1"), ::testing::HasSubstr(R"("outcome": "stays")"));
    EXPECT_THAT(to("slave1"), ::testing::HasSubstr(R"("outcome": "refused")"));
    servers.situation.behind(61);
    EXPECT_THAT(to("M2"), ::testing::HasSubstr(R"("outcome": "refused")"));
    servers.error = Error{Errc::no_permission, "could not read the password file"};
    EXPECT_THAT(to("M2"), ::testing::HasSubstr(R"("outcome": "unknown")"));
}

TEST(APlanOfAMove, GivesTheRefusalsOfTheMoveItself)
{
    AFakeCluster cluster;
    SomeFakeServers servers;

    EXPECT_EQ(
        preview(cluster, servers, "plan move_role writer slave1").output,
        "ERROR: Host 'slave1' can't handle role 'writer'. Only following hosts could: M1, M2");
    EXPECT_EQ(servers.asked, 0);

    servers.error = Error{Errc::no_permission, "could not read the password file"};
    EXPECT_THAT(
        preview(cluster, servers, "plan move_role writer M2").output,
        ::testing::EndsWith(
            "not known: the servers were not asked: could not read the password "
            "file\n"));
}

} // namespace

} // namespace mmm::control

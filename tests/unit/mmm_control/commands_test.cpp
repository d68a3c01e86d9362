// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/text.h"
#include "lib/tools/model/control/wrapped_text.h"
#include "mmm-compat/mmm_control/commands.h"
#include "tests/unit/mmm_control/a_fake_cluster.h"
#include "tests/unit/mmm_control/some_fake_servers.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::control {

namespace {

using ::testing::StartsWith;

Reply run(AFakeCluster& cluster, std::string_view line)
{
    SomeFakeServers servers;
    return run_command(
        parse_command_line(split(line)),
        CommandContext{.cluster = cluster, .servers = servers},
        Limits{});
}

Reply run(std::string_view line)
{
    AFakeCluster cluster;
    return run(cluster, line);
}

TEST(ACommand, AnswersFromTheCluster)
{
    EXPECT_EQ(run("ping").output, "OK: Pinged successfully!");
    EXPECT_EQ(run("mode").output, "ACTIVE");
    EXPECT_THAT(run("show").output, StartsWith("  M1(192.168.0.65) master/ONLINE. Roles: reader("));
    EXPECT_THAT(run("checks M2 ping").output, StartsWith("M2  ping  [last change: "));
    EXPECT_THAT(run("checks M2").output, StartsWith("M2  ping         [last change: "));
    EXPECT_THAT(run("checks").output, StartsWith("M1      ping         [last change: "));
    EXPECT_EQ(run("show").exit_status, 0);
}

TEST(ACommand, EndsWithZeroWhateverTheReplySays)
{
    EXPECT_EQ(run("checks M9").output, "ERROR: Unknown host name 'M9'!");
    EXPECT_EQ(run("checks M9").exit_status, 0);
    EXPECT_THAT(run("foo").output, StartsWith("Invalid command 'foo'\n\nValid commands are:\n"));
    EXPECT_EQ(run("foo").exit_status, 0);
}

TEST(ACommand, ResolvesTheNameOfAHostWhoseAddressNobodyTells)
{
    AFakeCluster cluster;
    cluster.now.without("M2", "mmm-address-mysql");

    EXPECT_THAT(run(cluster, "show").output, ::testing::HasSubstr("  M2(M2.example) master/"));
}

TEST(ACommand, HelpsWithoutACluster)
{
    AFakeCluster cluster;
    cluster.unseen = Error{Errc::unreachable, "Pacemaker does not answer on this node"};

    EXPECT_THAT(run(cluster, "help").output, StartsWith("Everyday commands:\n"));
    EXPECT_THAT(run(cluster, "bar").output, StartsWith("Invalid command 'bar'"));
    EXPECT_EQ(run(cluster, "help").exit_status, 0);
}

TEST(ACommand, EndsWithOneAndMmmsSentenceWithoutACluster)
{
    AFakeCluster cluster;
    cluster.unseen = Error{Errc::unreachable, "Pacemaker does not answer on this node"};

    for (const auto* line : {"ping", "show", "mode", "checks", "move_role writer M2"}) {
        const auto reply = run(cluster, line);
        EXPECT_EQ(reply.output, "ERROR: Can't connect to monitor daemon!") << line;
        EXPECT_EQ(reply.exit_status, 1) << line;
        EXPECT_EQ(reply.error, "Pacemaker does not answer on this node") << line;
    }
}

TEST(ACommand, TellsAUserWhomPacemakerDoesNotLetInWhoMayAsk)
{
    AFakeCluster cluster;
    cluster.unseen = Error{Errc::no_permission, "could not read the status: crm_mon: exit code 4"};

    const auto reply = run(cluster, "show");

    EXPECT_EQ(reply.output, "ERROR: Can't connect to monitor daemon!");
    EXPECT_EQ(reply.exit_status, 1);
    EXPECT_EQ(
        reply.error,
        "could not read the status: crm_mon: exit code 4; only root and members of the group "
        "haclient "
        "may ask the cluster");
}

TEST(ACommand, SaysWhatElseIsWrongInItsReply)
{
    AFakeCluster cluster;
    cluster.unseen = Error{Errc::malformed_input, "could not read the cluster's status: not XML"};

    const auto reply = run(cluster, "show");

    EXPECT_EQ(reply.output, "ERROR: could not read the cluster's status: not XML");
    EXPECT_EQ(reply.exit_status, 1);
}

TEST(ACommand, IsMeantForTheClusterThatItNames)
{
    EXPECT_EQ(run("@lab mode").output, "ACTIVE");
    EXPECT_EQ(
        run("@shop mode").output,
        "ERROR: \"shop\" is neither this cluster (\"lab\") nor a resource of type ocf:mmm:mysql in "
        "it");
    EXPECT_EQ(run("@shop mode").exit_status, 1);
}

TEST(ACommand, AnswersProgramsInJson)
{
    EXPECT_THAT(
        run("show --json").output,
        StartsWith(
            R"({"mode": "ACTIVE", "cause": null, "warnings": [], "hosts": [{"name": "M1", )"));
    EXPECT_EQ(
        run("checks --json M2 ping").output,
        R"({"checks": [{"host": "M2", "check": "ping", "ok": true, "since": 1763719200, )"
        R"("message": "OK"}]})");
    EXPECT_EQ(run("checks --json M2 foo").output, "ERROR: Unknown check 'foo'!");
    EXPECT_EQ(run("mode --json").output, R"({"mode": "ACTIVE", "cause": null})");
    EXPECT_EQ(run("ping --json").output, R"({"ok": true})");
    EXPECT_THAT(
        run("why --json").output,
        ::testing::HasSubstr(
            R"({"subject": "writer", "cause": "M1 is the writer", )"
            R"("next": null, "is_problem": false, "code": null)"));
}

TEST(ACommand, HasTheSameStrictStatusWithJson)
{
    const auto refused = run("promote M2 --json");
    EXPECT_THAT(
        refused.output,
        StartsWith(R"({"host": "M2", "writer": "M1", "refusal": null, "message": "ERROR: )"));
    EXPECT_EQ(strict_status(refused), 1);
    EXPECT_EQ(strict_status(run("promote --json M1")), 0);
    EXPECT_EQ(strict_status(run("plan move_role --json writer slave1")), 1);
    EXPECT_EQ(strict_status(run("shwo")), 2);
}

TEST(TheAnswerToWhy, HasProblemsFirstThenAdviceThenInformation)
{
    AFakeCluster cluster;
    cluster.now.node("slave1").standby = true;
    cluster.now.view.configuration.properties.erase("load-threshold");

    const auto text = run(cluster, "why").output;

    const auto problem = text.find("slave1: node is in standby");
    const auto advice = text.find("load-threshold");
    const auto information = text.find("M1 is the writer.\n");
    EXPECT_LT(problem, advice) << text;
    EXPECT_LT(advice, information) << text;
    EXPECT_NE(information, std::string::npos) << text;
}

TEST(TheAnswerToWhy, IsWrappedOnATerminalWithTheNextStepOnItsOwnLine)
{
    AFakeCluster cluster;
    SomeFakeServers servers;
    cluster.now.node("slave1").standby = true;

    const auto reply = run_command(
        parse_command_line({"why"}),
        CommandContext{.cluster = cluster, .servers = servers, .width = 40},
        Limits{});

    EXPECT_THAT(
        reply.output,
        ::testing::HasSubstr("slave1: node is in standby.\n    Next: pcs node unstandby slave1\n"));
    for (const auto& line : split(reply.output, "\n")) {
        EXPECT_LE(line.size(), 40U) << line;
    }
}

TEST(AWrappedText, BreaksAtBlanksAndKeepsLongWordsWhole)
{
    EXPECT_EQ(model::wrap_text("one two three four", 7, 2), "one two\n  three\n  four");
    EXPECT_EQ(model::wrap_text("at 0-1-48211,0-2-5 now\n", 8, 0), "at\n0-1-48211,0-2-5\nnow\n");
    EXPECT_EQ(model::wrap_text("  a  b\n\nc", 20, 4), "  a  b\n\nc");
    EXPECT_EQ(model::wrap_text("one two", 0, 2), "one two");
}

TEST(ACommand, ShowsThePictureAnewWhenItChangesUntilItIsInterrupted)
{
    AFakeCluster cluster;
    cluster.on_pause = [&cluster](int pauses) {
        if (pauses == 3) {
            cluster.now.says("M2", "REPLICATION_FAIL");
        }
        cluster.signal = pauses == 6 ? SIGINT : 0;
    };

    const auto reply = run(cluster, "show --watch 5");

    ASSERT_EQ(cluster.said.size(), 2U);
    EXPECT_THAT(cluster.said[0], StartsWith("  M1(192.168.0.65) master/ONLINE."));
    EXPECT_THAT(
        cluster.said[1], ::testing::HasSubstr("  M2(192.168.0.66) master/REPLICATION_FAIL."));
    EXPECT_TRUE(reply.silent);
    EXPECT_EQ(reply.exit_status, 128 + SIGINT);
}

TEST(TheStrictExitStatus, TellsRefusalsAndInvalidCommands)
{
    EXPECT_EQ(strict_status(run("show")), 0);
    EXPECT_EQ(strict_status(run("set_online M1")), 0);
    EXPECT_EQ(strict_status(run("set_online M9")), 1);
    EXPECT_EQ(strict_status(Refused{"Error: Role writer has no IP."}), 1);
    EXPECT_EQ(strict_status(Reply{"ERROR: a quoted check"}), 0) << "the words do not count";
    for (const auto* line :
         {"checks M9",
          "checks --json M1 foo",
          "why M9",
          "move_role writer M9",
          "set_ip 1.2.3.4 M1",
          "switchover slave1",
          "restart M9",
          "promote M2",
          "plan lose M9"}) {
        EXPECT_EQ(strict_status(run(line)), 1) << line;
    }
    for (const auto* line : {"move_role writer M1", "set_active", "promote M1"}) {
        EXPECT_EQ(strict_status(run(line)), 0) << line;
    }
    EXPECT_EQ(strict_status(run("foo")), 2);
    EXPECT_EQ(strict_status(Refused{"ERROR: Interrupted.", 130}), 130);
}

} // namespace

} // namespace mmm::control

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/cluster/mmm_view.h"
#include "lib/tools/setup/host_hand_over.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/interim_settings.h"
#include "lib/tools/setup/leave_plan.h"
#include "mmm-compat/mmm_config/take_over_steps.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/a_survey.h"
#include "tests/unit/mmm_config/fake_host.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <iterator>

namespace mmm::config_tool {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

/// M1 takes the writes, and M2 and slave1 replicate from it.
class ATakeOver : public testing::Test {
protected:
    TakeOverPlan plan(Preparation stage = Preparation::to_come)
    {
        return plan_take_over(wanted_.config, hosts_, stage);
    }

    ServerSurvey& server(std::size_t host) { return *hosts_.at(host).server; }

    Wanted wanted_ = wanted_three();
    std::vector<SurveyedHost> hosts_{
        {"M1", primary_server()}, {"M2", replica_server(12)}, {"slave1", replica_server(13)}};
};

TEST_F(ATakeOver, KeepsThePrimaryAndComparesItsReplicas)
{
    ASSERT_TRUE(needs_take_over(wanted_.config, hosts_));
    EXPECT_EQ(plan().primary, "M1");
    EXPECT_THAT(plan().replicas, ElementsAre("M2", "slave1"));
    EXPECT_THAT(plan().obstacles, IsEmpty());
}

TEST_F(ATakeOver, FindsThePrimaryWhereverItIsListed)
{
    hosts_ = {
        {"M1", replica_server(12, "192.168.0.66")},
        {"M2", primary_server()},
        {"slave1", replica_server(13, "192.168.0.65")}};
    server(0).facts.read_only = false;

    EXPECT_EQ(plan().primary, "M2");
    EXPECT_THAT(plan().lines, Contains(HasSubstr("it is writable, and becomes read-only")));
    EXPECT_THAT(plan().obstacles, IsEmpty());
}

TEST_F(ATakeOver, IsNotForNewServers)
{
    std::ranges::for_each(hosts_, [](SurveyedHost& host) { host.server = empty_server(); });
    EXPECT_FALSE(needs_take_over(wanted_.config, hosts_));
}

TEST_F(ATakeOver, JudgesNoHostWhileOneIsNotSeen)
{
    hosts_[2].server = Error{Errc::unreachable, "no route"};

    EXPECT_EQ(plan().primary, "");
    EXPECT_THAT(plan().obstacles, ElementsAre(StartsWith("could not inspect slave1")));
    hosts_[2].is_in_standby = true;
    EXPECT_THAT(plan().obstacles, IsEmpty());
}

TEST_F(ATakeOver, TakesTheWritableOneOfTwoMastersAndDoesNotGuess)
{
    hosts_[0].server = replica_server(11, "192.168.0.66");
    server(0).facts.read_only = false;
    EXPECT_EQ(plan().primary, "M1");
    EXPECT_THAT(plan().obstacles, IsEmpty());

    server(1).facts.read_only = false;
    EXPECT_EQ(plan().primary, "");
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("M1 and M2 are writable")));
}

TEST_F(ATakeOver, ComparesFirstWhenNothingShowsWhichServerIsTheCopy)
{
    hosts_[1].server = primary_server(12);
    hosts_[2].server = primary_server(13);
    EXPECT_THAT(plan().rivals, ElementsAre("M2", "slave1"));

    server(0).facts.read_only = server(2).facts.read_only = true;
    EXPECT_EQ(plan().primary, "M2");
    EXPECT_THAT(plan().rivals, IsEmpty());
}

TEST_F(ATakeOver, CopiesTheDataToEmptyHostsOnly)
{
    hosts_[2].server = empty_server();
    hosts_[2].is_in_standby = hosts_[1].is_in_standby = true;

    EXPECT_THAT(plan().empty_hosts, ElementsAre("slave1"));
    EXPECT_THAT(plan().replicas, IsEmpty());
    EXPECT_THAT(plan().obstacles, IsEmpty());
}

TEST_F(ATakeOver, IsRefusedIfCommitsWouldWaitForEver)
{
    hosts_[2].is_in_standby = hosts_[1].is_in_standby = true;
    EXPECT_THAT(plan().obstacles, ElementsAre(HasSubstr("no other host could acknowledge")));
}

TEST_F(ATakeOver, NamesAllThatIsInTheWayAtOnce)
{
    server(0).events = {"shop.purge"};
    server(0).variables["binlog_do_db"] = "shop";
    server(1).facts.executed = *model::Transactions::parse("0-12-101");
    hosts_[1].has_writers_address = true;
    server(2).facts.link->applier_running = false;

    EXPECT_THAT(
        plan().obstacles,
        ElementsAre(
            HasSubstr("the cluster would run shop.purge"),
            StartsWith("the writer's address is on M2"),
            StartsWith("M2 has transactions that M1 lacks"),
            StartsWith("replication on slave1 is not running"),
            StartsWith("M1: binlog_do_db is \"shop\"")));
}

TEST_F(ATakeOver, AcceptsAReplicaThatWasAskedLater)
{
    server(1).facts.executed = *model::Transactions::parse("0-11-105");
    EXPECT_THAT(plan().obstacles, IsEmpty());
}

TEST_F(ATakeOver, IsRefusedForASourceOutside)
{
    hosts_[0].server = replica_server(11, "10.0.0.1");
    server(0).facts.read_only = false;
    EXPECT_THAT(
        plan().obstacles,
        ElementsAre(StartsWith("M1 replicates from 10.0.0.1, which is not in cluster.conf")));
}

TEST_F(ATakeOver, ForeseesTheIdOfANewServer)
{
    server(0) = primary_server(2);
    hosts_[1].server = empty_server();
    EXPECT_THAT(plan().obstacles, Contains(HasSubstr("server_id 2 is used by M2 as well")));
}

TEST_F(ATakeOver, TellsOfTheSitesOtherReplicasAndOfOtherSettings)
{
    server(0).readers = {"192.168.0.66", "192.168.0.67", "192.168.0.99"};
    server(0).variables["sql_mode"] = "";
    server(1).variables["sql_mode"] = "STRICT_TRANS_TABLES";

    EXPECT_THAT(
        plan().warnings,
        AllOf(
            Contains(StartsWith("192.168.0.99 replicates from M1")),
            Contains(HasSubstr("M2 has a different sql_mode"))));
}

TEST_F(ATakeOver, NeedsTheReplicasToLogWhatTheyReplicateButNotThePrimary)
{
    server(2).variables["log_slave_updates"] = "ON";
    EXPECT_THAT(
        plan(Preparation::done).obstacles, ElementsAre(StartsWith("M2 has log_slave_updates=OFF")));
}

TEST_F(ATakeOver, SetsWhatTheClusterReliesOn)
{
    EXPECT_THAT(
        statements_for_cluster(server(1), foreseen_settings(wanted_.config, "M2", server(1))),
        ElementsAre(
            "SET GLOBAL sync_binlog = 1",
            "SET GLOBAL gtid_strict_mode = 1",
            "SET GLOBAL auto_increment_increment = 2",
            "SET GLOBAL auto_increment_offset = 2"));
}

TEST_F(ATakeOver, LetsNoOtherHostBePromotedAndNoCommitWaitUntilItEnds)
{
    const auto early = description_in_take_over(wanted_.description, "M2", false);

    EXPECT_EQ(primary_in_take_over(early), "M2");
    EXPECT_EQ(primary_in_take_over(wanted_.description), "");
    ASSERT_EQ(early.resources.size(), 1U);
    EXPECT_EQ(*model::find_pair(early.resources.front().parameters, "durability"), "available");
}

/// The steps of "mmm_config host" for M2, whose server is in use.
class AServerInUse : public testing::Test {
protected:
    Result<std::vector<HostStep>> plan(const ServerSurvey& server)
    {
        situation_.name = "M2";
        situation_.series = model::series_of_version(server.facts.version).value();
        situation_.server_id = server.facts.identity.server_id;
        situation_.unit = situation_.unit_to_mask = "mariadb";
        situation_.enabled_units = {"mariadb.service"};
        situation_.survey = server;
        situation_.replicates = server.facts.link.has_value();
        situation_.is_in_use = server.is_in_use();
        situation_.can_load_semi_sync = true;
        return plan_host(wanted_three().config, situation_);
    }

    std::vector<std::string> steps_for(const ServerSurvey& server)
    {
        std::vector<std::string> lines;
        std::ranges::transform(*plan(server), std::back_inserter(lines), describe);
        return lines;
    }

    std::string settings_for(const ServerSurvey& server)
    {
        const auto steps = *plan(server);
        for (const auto& step : steps) {
            if (const auto* written = std::get_if<WriteSettings>(&step)) {
                return written->text;
            }
        }
        return situation_.settings;
    }

    HostSituation situation_;
};

TEST_F(AServerInUse, KeepsRunningWithItsRoleItsUnitAndItsId)
{
    EXPECT_THAT(
        steps_for(primary_server(1)),
        testing::Each(Not(testing::ContainsRegex("^restart|disable|^mask|server_id"))));
    const auto settings = settings_for(primary_server(1));
    EXPECT_THAT(settings, HasSubstr("\nserver_id = 1\n"));
    EXPECT_THAT(settings, Not(testing::ContainsRegex("\n(read_only|skip_slave|gtid_strict)")));
    EXPECT_EQ(
        final_settings(settings), settings_text(situation_.series, {.server_id = 1, .master = 2}));
}

TEST_F(AServerInUse, IsRestartedOnlyForWhatCannotWait)
{
    auto server = primary_server();
    server.variables["log_bin"] = "OFF";
    EXPECT_THAT(steps_for(server), Contains(HasSubstr("once, because it has no binary log")));
    EXPECT_THAT(steps_for(replica_server(12)), Contains(HasSubstr("because it does not log")));

    auto in_ring = replica_server(12);
    in_ring.facts.read_only = false;
    in_ring.readers = {"192.168.0.65"};
    EXPECT_THAT(steps_for(in_ring), Not(Contains(StartsWith("restart"))));
}

TEST_F(AServerInUse, KeepsThePasswordOfTheSitesOwnLink)
{
    EXPECT_THAT(steps_for(replica_server(12)), Not(Contains(HasSubstr("new password"))));
}

TEST_F(AServerInUse, KeepsAnAccountWithAnotherPassword)
{
    situation_.taken_users = {"mmm_replication"};
    EXPECT_THAT(
        plan(primary_server()).error().message, HasSubstr("would lock out whoever uses it"));
}

TEST_F(AServerInUse, GetsGtidsWhileItRunsUnlessItReplicates)
{
    auto server = as_mysql(primary_server(), "OFF");
    EXPECT_THAT(
        steps_for(server),
        AllOf(Contains(StartsWith("enable GTIDs")), Contains(StartsWith("load the semi-sync"))));

    server.readers = {"192.168.0.65"};
    EXPECT_THAT(plan(server).error().message, HasSubstr("add the line \"gtid_mode off\""));
}

TEST_F(AServerInUse, KeepsTheNamesOfItsSemiSyncPlugins)
{
    auto server = as_mysql(primary_server(), "ON");
    EXPECT_THAT(settings_for(server), HasSubstr("semisync_master.so"));

    server.variables["rpl_semi_sync_source_enabled"] = "ON";
    const auto first = situation_.settings = settings_for(server);
    EXPECT_THAT(first, HasSubstr("semisync_source.so"));
    EXPECT_EQ(settings_for(server), first);
}

TEST_F(AServerInUse, KeepsTheRoleWithWhichItHasLeftACluster)
{
    situation_.settings = plain_settings("[mysqld]\nread_only = 1\n", false, true);
    const auto first = situation_.settings = settings_for(replica_server(12));

    EXPECT_THAT(first, HasSubstr("\nread_only = 1\n"));
    EXPECT_EQ(settings_for(replica_server(12)), first);
    EXPECT_THAT(final_settings(first), Not(HasSubstr("event_scheduler")));
}

TEST(AHostThatIsHandedOver, GetsItsFinalSettingsAndLosesItsUnit)
{
    constexpr const char* path = "/etc/mysql/mariadb.conf.d/zz-mmm.cnf";
    FakeHost host;
    host.folders = {"/etc/mysql/mariadb.conf.d"};
    host.files = {
        {"/lib/systemd/system/mariadb.service", ""},
        {"/etc/systemd/system/multi-user.target.wants/mariadb.service", ""},
        {path, interim_settings("[mysqld]\nread_only = 1\n", "")}};
    host.answers = {
        {"address show",
         std::string(
             "1: lo inet 192.168.0.71/32 scope host lo\n"
             "2: eth0 inet 192.168.0.65/24 brd 192.168.0.255 scope global eth0\n"
             "2: eth0 inet 192.168.0.70/32 scope global eth0\n"
             "2: eth0 inet 192.168.0.99/32 scope global eth0\n")}};

    ASSERT_TRUE(hand_host_to_cluster(host, {"192.168.0.70", "192.168.0.71"}));
    EXPECT_EQ(host.files[path], "[mysqld]\nread_only = 1\n");
    EXPECT_THAT(
        host.commands(),
        ElementsAre(
            "systemctl disable mariadb.service",
            "systemctl mask mariadb",
            "ip -oneline address show",
            "ip address replace 192.168.0.70/24 dev eth0",
            "ip address delete 192.168.0.70/32 dev eth0"));
}

TEST(TheAnswersOfAServer, AreReadAsTheClientPrintsThem)
{
    auto text = answers_of_new_server();
    EXPECT_FALSE(survey_of(answers_in(text))->is_in_use());

    text += answer_text("tables", "name", {"shop.a\tb\\", "shop.#answer"});
    EXPECT_THAT(survey_of(answers_in(text))->tables, ElementsAre("shop.#answer", "shop.a\tb\\"));
    EXPECT_FALSE(survey_of(answers_in(text.substr(0, text.find("#answer\nlog")))));
}

} // namespace
} // namespace mmm::config_tool

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "mmm-compat/mmm_control/commands.h"
#include "tests/unit/mmm_control/a_fake_cluster.h"
#include "tests/unit/mmm_control/some_fake_servers.h"

#include <gmock/gmock.h>

namespace mmm::control {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

/// Its servers stop and start at once, by the attribute standby.
class ARestart : public testing::Test {
protected:
    ARestart()
    {
        servers.situation.now.catch_up = model::CatchUp();
        servers.situation.now.catch_up->round = std::chrono::milliseconds(1);
        cluster.on_change = [this] { follow_standby(); };
        cluster.on_add = [this] {
            cluster.now.writer_on("M2");
            cluster.now.node("M2").attributes["master-mysql"] = "1000";
            cluster.now.node("M1").attributes["master-mysql"] = "500";
        };
    }

    void follow_standby()
    {
        for (auto& [host, attributes] : cluster.now.view.configuration.permanent_attributes) {
            const bool standby = attributes["standby"] == "on";
            if (std::exchange(cluster.now.node(host).standby, standby) == standby) {
                continue;
            }
            if (standby) {
                stopped.push_back(host);
                instances[host] = &cluster.now.database(host);
                cluster.now.database_stopped(host);
                cluster.now.says(host, state_after_stop);
            } else {
                instances[host]->role = model::InstanceRole::unpromoted;
                instances[host]->nodes = {host};
                cluster.now.says(host, state_after_start);
            }
        }
    }

    std::string run(const std::string& words)
    {
        Limits limits;
        limits.restart = patience;
        limits.flush = patience;
        return run_command(
                   parse_command_line({words}), {.cluster = cluster, .servers = servers}, limits)
            .output;
    }

    void mark(const std::string& host, std::string_view phase, std::int64_t age)
    {
        cluster.now.view.configuration.permanent_attributes[host]["mmm-restart-mysql"] =
            cat(phase, "-", cluster.wall_clock_ms() / 1000 - age);
    }

    /// To slave1, until the second pause.
    void transfer(model::TransferPhase phase)
    {
        cluster.now.add_instance("mmm-clone-slave1-to", std::nullopt, "", "slave1");
        cluster.now.instance("mmm-clone-slave1-to").agent = "ocf:mmm:transfer";
        cluster.now.node("slave1").attributes[model::attribute_name("transfer", "slave1")] =
            model::TransferState{.transfer = "1", .phase = phase, .from = "M2"}.to_text();
        cluster.on_pause = [this](int pause) {
            if (pause == 2) {
                cluster.now.view.status.instances.pop_back();
            }
        };
    }

    /// Longer than the patience, by the clock that the command uses.
    [[nodiscard]] Deadline a_long_time() const { return Deadline::after(4 * patience); }

    static std::string work(model::HostProgress::Work kind, std::int64_t since = 1)
    {
        model::HostProgress progress;
        progress.work = kind;
        progress.since = since;
        return progress.to_text();
    }

    model::NameValues& parameters()
    {
        return std::ranges::find(
                   cluster.now.view.configuration.resources,
                   "mysql",
                   &model::ResourceDefinition::id)
            ->parameters;
    }

    AFakeCluster cluster;
    SomeFakeServers servers;
    std::map<std::string, model::ResourceInstance*> instances;
    std::vector<std::string> stopped;
    std::chrono::milliseconds patience{20};
    std::string state_after_stop = "HARD_OFFLINE";
    std::string state_after_start = "ONLINE";
};

TEST_F(ARestart, FirstTellsWhatItUndoes)
{
    servers.settings["slave1"] = {{{"max_connections", "500"}}, {{"max_connections", "statement"}}};

    EXPECT_THAT(run("restart slave1"), testing::StartsWith("OK"));
    ASSERT_FALSE(cluster.said.empty());
    EXPECT_EQ(
        cluster.said.front(),
        "slave1: these SET GLOBAL values will be lost unless they are also in my.cnf: "
        "max_connections = "
        "\"500\"");
}

TEST_F(ARestart, IsRefusedWhileAnyReplicaHasTemporaryTables)
{
    servers.memories["M2"].temporary_tables = 2;

    EXPECT_THAT(
        run("restart --all"),
        HasSubstr("M2, so nothing was changed: a restart would lose 2 temporary tables"));
    EXPECT_THAT(run("restart M2"), HasSubstr("end all sessions: mmm_control move_role writer M2"));
    EXPECT_THAT(stopped, IsEmpty());
}

TEST_F(ARestart, EmptiesMemoryTablesOnlyIfToldSo)
{
    servers.memories["slave1"].memory_tables = {"shop.carts"};

    EXPECT_THAT(run("restart slave1"), HasSubstr("would empty its MEMORY tables (shop.carts)"));
    EXPECT_THAT(stopped, IsEmpty());
    EXPECT_THAT(run("restart --empty-memory-tables slave1"), testing::StartsWith("OK"));
}

TEST_F(ARestart, OfAllTakesTheWriterLastAndMovesItOnce)
{
    EXPECT_EQ(run("restart --all"), "OK: Restarted slave1, M2, M1. M2 is the writer.");
    EXPECT_EQ(
        std::ranges::count_if(
            cluster.calls, [](const auto& call) { return call.starts_with("add "); }),
        1);
    EXPECT_THAT(run("why"), Not(HasSubstr("restart")));
}

TEST_F(ARestart, WaitsForATransferThatHasToldItsEnd)
{
    patience = std::chrono::seconds(10);
    transfer(model::TransferPhase::done);
    EXPECT_EQ(run("restart M2"), "OK: Restarted M2. M1 is the writer.");
}

TEST_F(ARestart, IsRefusedForAHostThatIsRemovedDuringThatWait)
{
    patience = std::chrono::seconds(10);
    transfer(model::TransferPhase::done);
    cluster.on_pause = [this](int) {
        std::erase_if(cluster.now.view.status.nodes, [](const model::ClusterNode& node) {
            return node.name == "slave1";
        });
    };
    EXPECT_EQ(run("restart slave1"), "ERROR: Unknown host name 'slave1'!");
    EXPECT_THAT(cluster.calls, IsEmpty());
}

TEST_F(ARestart, DoesNotWaitForATransferThatIsUnderWay)
{
    transfer(model::TransferPhase::copying);
    EXPECT_THAT(run("restart M2"), HasSubstr("data is being copied on slave1"));
    EXPECT_EQ(cluster.pauses, 0);
}

TEST_F(ARestart, StartsNoServerBeforeItsStopIsReported)
{
    state_after_stop = "ONLINE";
    EXPECT_THAT(run("restart slave1"), HasSubstr("the server has not stopped yet"));
}

TEST_F(ARestart, LetsTheServerWriteItsPagesInServiceWhileTheirNumberFalls)
{
    auto& pool = servers.pools["slave1"];
    pool.counts.dirty = 1000000000;
    cluster.on_pause = [&, end = a_long_time()](int) {
        if (pool.is_hurried) {
            EXPECT_THAT(stopped, IsEmpty());
            pool.counts.dirty = end.passed() ? 0 : pool.counts.dirty - 1;
        }
    };
    EXPECT_THAT(run("restart slave1"), HasSubstr("OK: Restarted slave1"));
    EXPECT_EQ(pool.counts.dirty, 0U);
    EXPECT_FALSE(pool.is_hurried);
}

TEST(AFlush, GetsOnDuringABatchThatDoesNotLowerTheCountYet)
{
    model::FlushHeadway headway;
    headway.is_made({.dirty = 5000, .written = 700});
    EXPECT_FALSE(headway.is_made({.dirty = 5000, .written = 701}));
    EXPECT_TRUE(headway.is_made({.dirty = 5000, .written = 4000}));
    EXPECT_FALSE(headway.is_made({.dirty = 5000, .written = 11000}));
    EXPECT_TRUE(headway.is_made({.dirty = 3000, .written = 11000}));
}

TEST_F(ARestart, GoesOnWhenTheChangedPagesOnlyWaver)
{
    auto& pool = servers.pools["slave1"];
    pool.counts.dirty = 5000;
    cluster.on_pause = [&](int) {
        pool.counts.dirty ^= 1U;
        pool.counts.written += 100;
    };
    EXPECT_THAT(run("restart slave1"), HasSubstr("OK: Restarted slave1"));
    EXPECT_THAT(cluster.said, Contains(HasSubstr("dirty pages for the shutdown to flush")));
}

TEST_F(ARestart, ThatIsInterruptedWhilePagesAreWrittenLeavesAllAsItWas)
{
    auto& pool = servers.pools["slave1"];
    pool.counts.dirty = 5000;
    cluster.on_pause = [&](int) { cluster.signal = pool.is_hurried ? SIGINT : 0; };
    EXPECT_THAT(run("restart slave1"), HasSubstr("interrupted before the server was stopped"));
    EXPECT_FALSE(pool.is_hurried);
    EXPECT_THAT(cluster.calls, IsEmpty());
}

TEST_F(ARestart, IsNotPausedWhileTheServerShutsDownAndPassesAKillOn)
{
    auto& attributes = cluster.now.node("M2").attributes;
    attributes["mmm-progress-mysql"] = work(model::HostProgress::Work::stopping);
    cluster.on_pause = [&, end = a_long_time()](int) {
        if (end.passed()) {
            attributes.erase("mmm-progress-mysql");
            attributes["mmm-reason-mysql"] = "its server was killed";
        }
    };
    EXPECT_EQ(
        run("restart --pause M2"),
        "PAUSED: M2 is stopped (its server was killed). Next: mmm_control restart "
        "M2");
    EXPECT_THAT(cluster.said, Contains("M2: its server was killed"));
}

TEST_F(ARestart, HeedsAShutdownThatHasNotReachedTheStatusYet)
{
    cluster.at_attribute_daemon["mmm-progress-mysql"]["M2"] =
        work(model::HostProgress::Work::stopping);
    EXPECT_THAT(run("restart --pause M2"), HasSubstr("the server is still shutting down"));
}

TEST_F(ARestart, SaysNothingOfAnOrdinaryStop)
{
    cluster.at_attribute_daemon["mmm-reason-mysql"]["M2"] = "the server does not run";
    EXPECT_THAT(run("restart --pause M2"), HasSubstr("is stopped. Next"));
}

TEST_F(ARestart, WaitsForALongStart)
{
    state_after_start = "HARD_OFFLINE";
    auto& attributes = cluster.now.node("slave1").attributes;
    attributes["mmm-progress-mysql"] = work(model::HostProgress::Work::starting);
    cluster.on_pause = [&, end = a_long_time()](int) {
        if (end.passed()) {
            attributes.erase("mmm-progress-mysql");
            cluster.now.says("slave1", "ONLINE");
        }
    };
    EXPECT_THAT(run("restart slave1"), HasSubstr("OK: Restarted slave1"));
}

TEST_F(ARestart, EndsAtAServerThatKeepsStartingOver)
{
    state_after_start = "HARD_OFFLINE";
    cluster.on_pause = [&](int pause) {
        cluster.now.node("slave1").attributes["mmm-progress-mysql"] =
            work(model::HostProgress::Work::starting, pause);
    };
    EXPECT_THAT(run("restart slave1"), HasSubstr("(no progress for"));
}

TEST_F(ARestart, WaitsWhileTheBacklogFallsAndNotWhileItGrows)
{
    patience = std::chrono::milliseconds(100);
    state_after_start = "REPLICATION_DELAY";
    auto& backlog = servers.situation.now.catch_up->backlog;
    backlog = 1000000000;
    cluster.on_pause = [&, end = a_long_time()](int) {
        --*backlog;
        if (end.passed()) {
            cluster.now.says("slave1", "ONLINE");
        }
    };
    EXPECT_THAT(run("restart slave1"), HasSubstr("OK: Restarted slave1"));
    cluster.on_pause = [&](int) { ++*backlog; };
    EXPECT_THAT(run("restart slave1"), HasSubstr("it is REPLICATION_DELAY (no progress for"));
}

TEST_F(ARestart, GoesOnWithAHostThatStartsAndStillReportsItsOldSettings)
{
    mark("M2", "starting", 1);
    cluster.now.says("M2", "HARD_OFFLINE").node("M2").attributes["mmm-settings-mysql"] = "back_log";
    EXPECT_THAT(
        run("restart --all"), HasSubstr("Can't restart M2: the host is not back in service"));
}

TEST_F(ARestart, OfAMasterIsNotOverWithoutItsScore)
{
    cluster.on_change = [this] {
        follow_standby();
        if (!stopped.empty()) {
            cluster.now.node("M2").attributes.erase("master-mysql");
        }
    };
    EXPECT_THAT(
        run("restart M2"), HasSubstr("the host is not back in service: it has no promotion score"));
}

TEST_F(ARestart, LeavesOutWhatIsDoneUnlessThatIsOldOrASettingWaits)
{
    mark("slave1", "done", 60);
    mark("M2", "done", 90000);
    mark("M1", "done", 60);
    cluster.now.node("M1").attributes["mmm-settings-mysql"] = "back_log";
    EXPECT_THAT(
        run("why M1"),
        HasSubstr("M1: a setting waits for a restart: back_log. Next: mmm_control restart M1"));
    run("restart --all");
    EXPECT_THAT(stopped, testing::ElementsAre("M2", "M1"));
}

TEST_F(ARestart, EndsAtAHostThatDoesNotCatchUpOrIsQuarantined)
{
    servers.situation.now.catch_up.reset();
    EXPECT_THAT(
        run("restart --all"),
        HasSubstr(
            "slave1: the host is not back in service: its lag behind the writer could not "
            "be measured"));
    cluster.now.says("slave1", "AWAITING_RECOVERY").node("slave1").attributes["mmm-reason-mysql"] =
        "has more";
    cluster.now.node("slave1").attributes["mmm-why-mysql"] = "quarantine";
    EXPECT_THAT(run("restart --all"), HasSubstr("it is AWAITING_RECOVERY: has more. Next"));
    EXPECT_THAT(stopped, testing::ElementsAre("slave1"));
}

TEST_F(ARestart, SetsAHostOnlineThatWaitsForAnOperator)
{
    parameters()["auto_set_online"] = "0";
    state_after_start = "AWAITING_RECOVERY";
    auto& attributes = cluster.now.node("slave1").attributes;
    attributes["mmm-reason-mysql"] =
        model::make_reason(model::HostReason::recovery, "an operator").text;
    attributes["mmm-why-mysql"] = "recovery";
    attributes["mmm-since-mysql"] = "77";
    run("restart slave1");
    EXPECT_THAT(cluster.calls, Contains("write slave1 mmm-admin-mysql=online-77").Times(1));
}

TEST_F(ARestart, StaysPausedWithoutAnAnswerAndGoesOnLater)
{
    EXPECT_EQ(run("restart --pause M2"), "PAUSED: M2 is stopped. Next: mmm_control restart M2");
    EXPECT_THAT(run("restart slave1"), HasSubstr("an earlier restart of M2 has not finished"));
    EXPECT_EQ(
        run("restart M2 --json"),
        R"({"restarted":["M2"],"restarted_before":[],"left":[],"paused":null,"writer":"M1"})");
    EXPECT_THAT(stopped, testing::ElementsAre("M2"));
}

TEST_F(ARestart, GoesOnWhenPacemakerIsSlowAfterEachChange)
{
    patience = std::chrono::seconds(10);
    cluster.on_change = [this] {
        follow_standby();
        cluster.unseen = Error{Errc::timeout, "cibadmin did not finish in time"};
    };
    cluster.on_pause = [this](int) { cluster.unseen.reset(); };
    EXPECT_EQ(run("restart M2"), "OK: Restarted M2. M1 is the writer.");
}

TEST_F(ARestart, DoesNotStopAWriterThatWasNotMoved)
{
    servers.situation.now.blockers.reset();
    cluster.on_add = {};
    cluster.add_error = Error{Errc::tool_failed, "no"};
    EXPECT_THAT(run("restart M1"), HasSubstr("the switchover to M2 failed"));
    EXPECT_THAT(stopped, IsEmpty());
}

TEST_F(ARestart, IsRefusedBeforeAnythingIsChanged)
{
    cluster.now.node("M2").standby = true;
    EXPECT_THAT(run("restart M2"), HasSubstr("it is ADMIN_OFFLINE"));
    EXPECT_THAT(run("restart M1"), HasSubstr("no other master can take over"));
    parameters()["durability"] = "lossless";
    EXPECT_THAT(run("restart slave1"), HasSubstr("commits would block"));
    cluster.now.node("slave1").attributes["mmm-settings-mysql"] = "?unreadable";
    EXPECT_THAT(run("restart slave1"), HasSubstr("would not start again"));
    EXPECT_THAT(run("restart M9"), HasSubstr("Unknown host name"));
    servers.error = Error{Errc::no_permission, "not root"};
    EXPECT_THAT(run("restart --all"), HasSubstr("could not query the servers: not root"));
    EXPECT_THAT(cluster.calls, IsEmpty());
}

TEST(TheWordsOfAChore, AreRefusedWhenTheyDoNotFit)
{
    for (const auto* words :
         {"restart",
          "restart --all M1",
          "restart --all --all",
          "restart M1 M2",
          "quarantine",
          "quarantine --end --sql M1",
          "quarantine --sql --json M1",
          "quarantine M1 --login",
          "report --hours 0",
          "report --hours",
          "report a b"}) {
        EXPECT_FALSE(parse_command_line({words}).command) << words;
    }
    EXPECT_EQ(parse_command_line({"quarantine --login f M1"}).command->login, "f");
    EXPECT_EQ(parse_command_line({"report f --hours 2"}).command->hours, 2);
}

} // namespace
} // namespace mmm::control

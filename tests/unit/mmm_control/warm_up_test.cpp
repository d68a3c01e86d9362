// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/warm_plan.h"
#include "mmm-compat/mmm_control/commands.h"
#include "tests/unit/mmm_control/a_fake_cluster.h"
#include "tests/unit/mmm_control/some_fake_servers.h"

#include <gmock/gmock.h>

namespace mmm::control {
namespace {

using model::PageRuns;
using model::WarmMessage;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

TEST(ALoadPlan, TakesTheDensestRunsThatFitAndTheNextWritersNumbers)
{
    const auto plan = model::plan_load(
        {{{1, 0}, 100, 50}, {{2, 8}, 50, 50}, {{0, 0}, 30, 30}},
        {{"a/t", 1}, {"a/u", 2}},
        {{"a/t", 12}, {"a/u", 11}},
        {.size = 100});
    EXPECT_EQ(plan.runs, (PageRuns{{{11, 8}, 50, 50}, {{12, 0}, 40, 20}}));
    EXPECT_EQ(plan.pages, 90U);
    EXPECT_EQ(plan.covered_percent, 70U);
}

TEST(ALoadPlan, ReadsNoWholeTableForAFewPagesAndNoneThatTheHostLacks)
{
    const auto plan = model::plan_load(
        {{{1, 0}, 100000, 10}, {{2, 0}, 10, 10}},
        {{"a/t", 1}, {"a/u", 2}},
        {{"a/t", 2}},
        {.size = 1000000});
    EXPECT_EQ(plan.pages, 80U);
    EXPECT_EQ(plan.covered_percent, 0U);
}

TEST(TheListOfPages, IsAsLongAsTheOtherPoolAllows)
{
    EXPECT_EQ(model::percent_to_list({.used = 1000}, {.size = 500}), 42);
    EXPECT_EQ(model::percent_to_list({.used = 1000}, {.size = 5000}), 100);
    EXPECT_EQ(model::percent_to_list({.used = 100000}, {.size = 5}), 1);
}

/// M1 has a full pool. Each host answers an order at the next pause.
class AWarmUp : public testing::Test {
protected:
    AWarmUp()
    {
        servers.pools["M1"] = {.counts = {.size = 8000, .used = 8000}, .spaces = {{"a/t", 7}}};
        servers.pools["M2"] = {.counts = {.size = 8000}, .spaces = {{"a/t", 9}}};
        cluster.on_pause = [this](int) { answer_orders(); };
        cluster.on_add = [this] {
            loaded_before_the_move = loaded;
            cluster.now.writer_on("M2");
            cluster.now.node("M2").attributes["master-mysql"] = "1000";
            cluster.now.node("M1").attributes["master-mysql"] = "500";
        };
    }

    void answer_orders()
    {
        for (const std::string host : {"M1", "M2"}) {
            auto message = WarmMessage::parse(cluster.attributes[cat("mmm-warm-mysql ", host)]);
            if (!message || !servers.pools[host].is_ordered) {
                continue;
            }
            const bool lists = message->kind == WarmMessage::Kind::list;
            loaded = lists ? loaded : message->runs;
            message->kind = lists ? WarmMessage::Kind::done : answer_to_load;
            message->runs = lists ? PageRuns{{{7, 4}, 3000, 3000}} : PageRuns();
            message->error = "its disk is full";
            cluster.at_attribute_daemon["mmm-warm-mysql"][host] = message->to_text();
        }
    }

    std::string run(const std::string& words)
    {
        auto reply = run_command(
            parse_command_line({words}), {.cluster = cluster, .servers = servers}, limits);
        for (const std::string host : {"M1", "M2"}) {
            EXPECT_FALSE(servers.pools[host].is_ordered);
            EXPECT_EQ(cluster.attributes[cat("mmm-warm-mysql ", host)], "");
        }
        return std::move(reply.output);
    }

    void expect_move(const std::string& words = "move_role writer M2")
    {
        EXPECT_EQ(
            run(words),
            "OK: Role 'writer' has been moved from 'M1' to 'M2'. Now you can wait some time and "
            "check new roles info!");
    }

    AFakeCluster cluster;
    SomeFakeServers servers;
    Limits limits;
    WarmMessage::Kind answer_to_load = WarmMessage::Kind::done;
    PageRuns loaded;
    PageRuns loaded_before_the_move;
    const PageRuns of_the_writer{{{9, 4}, 3000, 3000}};
};

TEST_F(AWarmUp, ComesBeforeTheMoveAndTheServersAreAskedAgain)
{
    expect_move();
    EXPECT_EQ(loaded_before_the_move, of_the_writer);
    EXPECT_EQ(servers.asked, 2);
}

TEST_F(AWarmUp, ComesBeforeTheWriterIsSetOfflineButNoOtherHost)
{
    limits.move = {};
    run("set_offline slave1");
    run("set_offline --cold M1");
    EXPECT_THAT(loaded, IsEmpty());
    cluster.now.view.configuration.permanent_attributes.clear();
    cluster.on_change = [this] { loaded_before_the_move = loaded; };
    run("set_offline M1");
    EXPECT_EQ(loaded_before_the_move, of_the_writer);
}

TEST_F(AWarmUp, IsSkippedByAnOption)
{
    expect_move("move_role --cold writer M2");
    EXPECT_THAT(cluster.said, IsEmpty());
}

TEST_F(AWarmUp, IsSkippedByAMoveInAHurry)
{
    expect_move("move_role --now writer M2");
    EXPECT_THAT(cluster.said, IsEmpty());
}

TEST_F(AWarmUp, IsSkippedForASmallDatabase)
{
    servers.pools["M1"].counts.used = 1500;
    expect_move();
    EXPECT_THAT(cluster.said, IsEmpty());
}

TEST_F(AWarmUp, IsNotBegunForAMoveThatIsRefused)
{
    servers.situation.now.difference = "its data differs";
    EXPECT_THAT(run("move_role writer M2"), StartsWith("ERROR"));
    EXPECT_THAT(cluster.said, IsEmpty());
}

TEST_F(AWarmUp, DoesNotWaitForAnOlderHost)
{
    cluster.on_pause = {};
    limits.warm_answer = {};
    expect_move();
    EXPECT_THAT(cluster.said.back(), HasSubstr("mmm_mond on M1 does not answer"));
}

TEST_F(AWarmUp, ThatFailsIsToldAndTheMoveGoesOn)
{
    answer_to_load = WarmMessage::Kind::failed;
    expect_move();
    EXPECT_THAT(cluster.said.back(), HasSubstr("may be slow: M2: its disk is full"));
}

TEST_F(AWarmUp, ThatTakesTooLongIsEnded)
{
    answer_to_load = WarmMessage::Kind::working;
    limits.warm = std::chrono::milliseconds(50);
    expect_move();
    EXPECT_THAT(cluster.said.back(), HasSubstr("MMM_WARM_TIMEOUT"));
}

TEST_F(AWarmUp, EndsWhenTheWriterIsLost)
{
    answer_to_load = WarmMessage::Kind::working;
    cluster.on_pause = [this](int) {
        answer_orders();
        if (!loaded.empty()) {
            servers.pools["M1"].error = Error{Errc::timeout, "connection lost"};
            cluster.on_add();
        }
    };
    EXPECT_THAT(run("move_role writer M2"), StartsWith("OK: Role is on 'M2' already"));
    EXPECT_THAT(cluster.said, Contains(HasSubstr("M1: connection lost")));
}

TEST_F(AWarmUp, ThatIsInterruptedMovesNothing)
{
    cluster.on_pause = [this](int) { cluster.signal = SIGINT; };
    EXPECT_EQ(run("move_role writer M2"), "ERROR: Interrupted. Nothing was changed.");
    EXPECT_THAT(cluster.calls, IsEmpty());
}

} // namespace
} // namespace mmm::control

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The network, and promotion scores.
#include "lib/model/host/host_reason.h"
#include "lib/model/host/host_state.h"
#include "tests/unit/model/host/host_happenings.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace mmm::model {
namespace {

using namespace happenings;
using Kind = AdminOrder::Kind;

TEST(AMasterThatRefusesLogins, IsALaterChoiceAndStaysOnline)
{
    WatchedHost host;
    host.be_online();
    host.seen().refuses_logins = true;

    const auto judgement = host.look_at(1000);

    EXPECT_EQ(judgement.state(), HostState::online);
    EXPECT_EQ(judgement.score, score::refusing - 1);
}

// The network

class WithoutPing : public testing::Test {
protected:
    WithoutPing()
    {
        host_.be_online();
        host_.seen().ping_answered = false;
        host_.look_at(0);
    }

    WatchedHost host_;
};

TEST_F(WithoutPing, TheStateIsFrozenWhenNobodyHasANetwork)
{
    host_.seen().elsewhere = Elsewhere::nobody;
    host_.lose_source();
    host_.fall_behind(99999);
    host_.look_at(10);

    const auto judgement = host_.look_at(1000);

    EXPECT_EQ(judgement.state(), HostState::online);
    EXPECT_EQ(judgement.reason.text, "its state is frozen: nobody reaches ping_ips");
    EXPECT_EQ(judgement.score, score::following - 1);
}

TEST_F(WithoutPing, TheStateStaysUntilOthersWereAsked)
{
    const auto judgement = host_.look_at(1000);

    EXPECT_EQ(judgement.state(), HostState::online);
    EXPECT_EQ(judgement.log.front(), "Host M1 reaches none of ping_ips");
}

TEST_F(WithoutPing, AHostIsOutWhenOthersHaveANetwork)
{
    host_.seen().elsewhere = Elsewhere::somebody;
    EXPECT_EQ(host_.state_at(9), HostState::online) << "one lost packet proves nothing";

    const auto judgement = host_.look_at(10);

    EXPECT_EQ(judgement.state(), HostState::hard_offline);
    EXPECT_EQ(judgement.reason.text, "reaches none of ping_ips, but other hosts do");
    EXPECT_EQ(judgement.score, score::cut_off - 1) << "better than no writer at all";
}

TEST_F(WithoutPing, TheWriterGoesWhereTheNetworkIs)
{
    be_promoted(host_);
    host_.seen().elsewhere = Elsewhere::somebody;

    const auto judgement = host_.look_at(10);

    EXPECT_EQ(judgement.state(), HostState::hard_offline);
    EXPECT_EQ(judgement.score, score::cut_off_writer);
    EXPECT_LT(*judgement.score, score::recovering - score::most_for_rank);
    EXPECT_LT(score::cut_off, *judgement.score) << "and not to another host without one";
}

TEST_F(WithoutPing, AHostReturnsWithItsNetwork)
{
    host_.seen().elsewhere = Elsewhere::somebody;
    host_.look_at(10);
    host_.seen().ping_answered = true;
    host_.seen().elsewhere = Elsewhere::unknown;

    EXPECT_EQ(host_.state_at(30), HostState::online);
}

TEST_F(WithoutPing, AFrozenHostObeysTheOperator)
{
    host_.seen().elsewhere = Elsewhere::nobody;
    host_.look_at(10);
    host_.order(Kind::offline);

    EXPECT_EQ(host_.state_at(20), HostState::admin_offline);
}

TEST_F(WithoutPing, AFrozenHostThatIsPromotedIsOnline)
{
    host_.seen().elsewhere = Elsewhere::nobody;
    host_.look_at(10);
    host_.reboot();
    host_.seen().ping_answered = false;
    be_promoted(host_);

    EXPECT_EQ(host_.state_at(20), HostState::online);
}

// Who gets to the server

class AServerWithoutClients : public testing::Test {
protected:
    AServerWithoutClients()
    {
        host_.be_online();
        host_.seen().unreached = "connection refused";
    }

    WatchedHost host_;
};

TEST_F(AServerWithoutClients, IsOutWhenThatLasts)
{
    EXPECT_EQ(host_.state_at(0), HostState::online) << "its neighbours may have seen a restart";

    const auto judgement = host_.look_at(10);

    EXPECT_EQ(judgement.state(), HostState::hard_offline);
    EXPECT_EQ(judgement.reason.text, "no client reaches its server: connection refused");
    EXPECT_EQ(judgement.score, score::never);
}

TEST_F(AServerWithoutClients, IsOutAtOnceAfterAStart)
{
    host_.go_down();
    host_.look_at(0);
    host_.start();

    EXPECT_EQ(host_.state_at(5), HostState::hard_offline);
}

TEST_F(AServerWithoutClients, ReturnsWithThem)
{
    host_.look_at(0);
    host_.look_at(10);
    host_.seen().unreached.clear();

    EXPECT_EQ(host_.state_at(20), HostState::online);
}

TEST_F(AServerWithoutClients, GivesTheWriterToOneThatHasThem)
{
    be_promoted(host_);
    host_.look_at(0);

    EXPECT_EQ(host_.look_at(10).score, score::cut_off_writer);
}

class AHostKeptOut : public testing::Test {
protected:
    AHostKeptOut()
    {
        host_.be_online();
        host_.seen().facts.reset();
        host_.seen().kept_out = "Access denied for user 'mmm_agent'";
    }

    WatchedHost host_;
};

TEST_F(AHostKeptOut, KeepsItsStateAndTellsAtOnce)
{
    const auto judgement = host_.look_at(0);

    EXPECT_EQ(judgement.state(), HostState::online);
    EXPECT_EQ(
        judgement.reason.text,
        "waits for access to its server: Access denied for user 'mmm_agent'");
    EXPECT_FALSE(host_.passes("mysql"));
}

TEST_F(AHostKeptOut, ObeysTheOperator)
{
    host_.order(Kind::offline);

    EXPECT_EQ(host_.state_at(0), HostState::admin_offline);
}

TEST_F(AHostKeptOut, IsNotTakenForOneWhoseServerIsDown)
{
    host_.reboot();

    EXPECT_EQ(host_.state_at(0), HostState::awaiting_recovery);
}

// Clients of the writer

TEST(AWriterWhoseCommitsWait, SaysSoInTheWordsOfOlderVersions)
{
    WatchedHost host;
    host.be_online();
    be_promoted(host);
    host.seen().commit_wait = CommitWait{1000, CommitWait::Cause::no_replica};
    EXPECT_EQ(
        host.look_at(0).reason.text,
        "clients' commits wait, since no semi-sync replica is connected to acknowledge them");

    host.seen().commit_wait.reset();
    EXPECT_EQ(host.look_at(1).reason.text, "");
}

TEST(AHostWhosePromotionIsRefused, StaysOnlineWithoutAScore)
{
    WatchedHost host;
    host.be_online();
    host.seen().is_refused = true;

    const auto judged = host.look_at(0);
    EXPECT_EQ(judged.state(), HostState::online);
    EXPECT_EQ(judged.score, score::never);
}

// Promotion scores

struct Candidate {
    const char* name;
    void (*make)(WatchedHost&);
    std::optional<int> score;
};

class APromotionScore : public testing::TestWithParam<Candidate> {};

TEST_P(APromotionScore, IsThatOfTheState)
{
    WatchedHost host;
    GetParam().make(host);

    EXPECT_EQ(host.look_at(0).score, GetParam().score);
}

INSTANTIATE_TEST_SUITE_P(
    Examples,
    APromotionScore,
    testing::Values(
        Candidate{"second_master", online, score::following - 1},
        Candidate{
            "first_master",
            [](WatchedHost& host) {
                online(host);
                host.seen().rank = 0;
            },
            score::following},
        Candidate{
            "writer",
            [](WatchedHost& host) {
                online(host);
                be_promoted(host);
            },
            score::writer},
        Candidate{"writer_right_after_its_start", be_promoted, score::writer},
        Candidate{"slave", [](WatchedHost& host) { host.seen().is_master = false; }, std::nullopt},
        Candidate{
            "slave_that_somebody_opened",
            [](WatchedHost& host) {
                host.seen().is_master = false;
                host.seen().facts->read_only = false;
            },
            std::nullopt},
        Candidate{"server_down", hard_offline, std::nullopt},
        Candidate{
            "new_cluster",
            [](WatchedHost& host) {
                host.lose_writer();
                host.seen().facts->link.reset();
                online(host);
            },
            score::unattached - 1},
        Candidate{
            "closed_writer",
            [](WatchedHost& host) {
                online(host);
                host.seen().was_writer = true;
            },
            score::closed_writer - 1},
        Candidate{"dead_source", failed, score::detached - 1},
        Candidate{"late", delayed, score::behind - 1},
        Candidate{
            "broken_applier",
            [](WatchedHost& host) {
                online(host);
                host.link().applier_running = false;
                host.link().applier_errno = 1032;
            },
            score::never},
        Candidate{
            "quarantined",
            [](WatchedHost& host) { host.seen().quarantine = "reason"; },
            score::never},
        Candidate{
            "full_disk",
            [](WatchedHost& host) {
                host.seen().has_room = false;
                online(host);
            },
            score::never},
        Candidate{"flapping_and_failed", flapping_failed, score::flapping - 1},
        Candidate{"flapping", flapping_recovered, score::flapping - 1},
        Candidate{
            "unreached",
            [](WatchedHost& host) { host.seen().unreached = "nobody listens"; },
            score::never},
        Candidate{
            "in_offline_mode",
            [](WatchedHost& host) {
                host.seen().unreached = "offline_mode is ON there";
                host.seen().facts->offline_mode = true;
            },
            score::cut_off - 1},
        Candidate{
            "kept_out",
            [](WatchedHost& host) {
                online(host);
                host.seen().facts.reset();
                host.seen().kept_out = "access denied";
            },
            score::never},
        Candidate{
            "writer_that_keeps_its_agent_out",
            [](WatchedHost& host) {
                online(host);
                host.seen().facts.reset();
                host.seen().kept_out = "access denied";
                host.seen().was_writer = true;
            },
            score::writer}),
    [](const auto& example) { return example.param.name; });

TEST(PromotionScores, NeverMakeACandidateOvertakeTheWriter)
{
    const std::vector<int> falling{
        score::writer,
        score::following,
        score::unattached,
        score::closed_writer,
        score::detached,
        score::behind,
        score::recovering,
        score::flapping,
        score::cut_off_writer,
        score::cut_off};
    for (std::size_t i = 1; i < falling.size(); ++i) {
        EXPECT_GT(falling[i - 1] - score::most_for_rank, falling[i]);
    }
    EXPECT_GT(falling.back(), score::most_for_rank);
    EXPECT_EQ(score::never, -1000000) << "Pacemaker's -INFINITY";
}

} // namespace
} // namespace mmm::model

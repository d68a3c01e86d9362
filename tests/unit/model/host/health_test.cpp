// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/health.h"
#include "lib/model/host/voters.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr std::int64_t health_now = 1000000;

HealthSigns a_replica()
{
    return {
        .now_ms = health_now,
        .server = ServerSign::answers,
        .state = HostState::online,
        .look = ServerLook{health_now - 2000, true, 4}};
}

/// Promoted just now: the last look is that at a replica.
HealthSigns a_new_writer()
{
    auto signs = a_replica();
    signs.opened_at_ms = health_now;
    signs.lease_left_ms = 7000;
    return signs;
}

HealthAnswer
ask(const HealthSigns& signs,
    std::string_view path,
    const QueryArguments& arguments = {},
    std::int64_t later_ms = 0)
{
    return answer_health(
        *parse_health_question(path, arguments),
        report_health(signs),
        signs.opened_at_ms.has_value(),
        signs.now_ms + later_ms);
}

std::vector<std::string> passed(const HealthSigns& signs, std::int64_t later_ms = 0)
{
    std::vector<std::string> paths;
    for (const auto* path : {"primary", "replica", "read-only", "health", "liveness"}) {
        if (ask(signs, path, {}, later_ms).yes) {
            paths.emplace_back(path);
        }
    }
    return paths;
}

TEST(AWritersHealth, IsPrimaryAndNoReplica)
{
    EXPECT_THAT(passed(a_new_writer()), ElementsAre("primary", "read-only", "health", "liveness"));
    for (const auto* path : {"/", "/master", "/read-write", "/leader", "/primary/"}) {
        EXPECT_TRUE(ask(a_new_writer(), path).yes) << path;
    }
    EXPECT_TRUE(ask(a_new_writer(), "/read-only", {{"lag", "0"}}).yes);
}

TEST(AWritersHealth, EndsWithTheMarkBeforeTheNextReport)
{
    const auto answer = answer_health({}, report_health(a_new_writer()), false, health_now);

    EXPECT_FALSE(answer.yes);
    EXPECT_EQ(answer.reason, "this host is not the writer");
}

TEST(AWritersHealth, DoesNotBeginWithTheMarkAlone)
{
    EXPECT_FALSE(answer_health({}, report_health(a_replica()), true, health_now).yes);
}

TEST(AWritersHealth, EndsWithItsLeaseThoughNobodyReports)
{
    auto signs = a_new_writer();
    signs.lease_left_ms = 400;

    EXPECT_TRUE(ask(signs, "primary", {}, 399).yes);
    EXPECT_FALSE(ask(signs, "primary", {}, 400).yes);
    signs.lease_left_ms = 0;
    EXPECT_THAT(passed(signs), ElementsAre("health", "liveness"));
    EXPECT_EQ(
        ask(signs, "primary").reason,
        "the self-demotion timeout has passed without quorum or contact with the cluster");
    signs.lease_left_ms.reset();
    EXPECT_TRUE(ask(signs, "primary").yes);
}

TEST(AWritersHealth, EndsWhenALaterLookFindsTheServerClosed)
{
    auto signs = a_new_writer();
    signs.now_ms += 2000;
    signs.look->at_ms = health_now + 100; // perhaps of an answer before the promotion
    EXPECT_TRUE(ask(signs, "primary").yes);

    signs.look->at_ms = signs.now_ms;
    EXPECT_THAT(passed(signs), ElementsAre("health", "liveness"));
}

TEST(AWritersHealth, IsNotThatOfTheNextProcessOfItsServer)
{
    auto signs = a_new_writer();
    signs.look = ServerLook{health_now + 10, false};
    signs.server_since_ms = health_now + 20;
    signs.now_ms += 30;
    EXPECT_FALSE(ask(signs, "primary").yes);

    signs.look->at_ms = signs.now_ms;
    EXPECT_TRUE(ask(signs, "primary").yes);
}

TEST(AServersHealth, IsGoneWhenItIsStoppedOrSilent)
{
    for (auto signs : {a_new_writer(), a_replica()}) {
        for (const auto sign : {ServerSign::stopped, ServerSign::silent}) {
            signs.server = sign;
            EXPECT_THAT(passed(signs), ElementsAre("liveness"));
        }
    }
}

TEST(AServersHealth, IsUnknownWithoutAFreshReport)
{
    EXPECT_THAT(passed(a_replica(), 2999), testing::SizeIs(4));
    EXPECT_THAT(passed(a_replica(), 3000), testing::IsEmpty());
    EXPECT_THAT(passed(a_new_writer(), 3000), testing::IsEmpty());
    EXPECT_EQ(
        to_json(answer_health({}, Error{Errc::unreachable, "no \"mysql\""}, true, health_now)),
        R"({"state": "unknown", "role": "unknown", "host_state": "UNKNOWN", "lag": null, )"
        R"("reason": "no \"mysql\""})"
        "\n");
}

TEST(AReplicasHealth, NeedsTheStateOnline)
{
    auto signs = a_replica();
    EXPECT_THAT(passed(signs), ElementsAre("replica", "read-only", "health", "liveness"));
    for (const auto state :
         {HostState::admin_offline,
          HostState::awaiting_recovery,
          HostState::replication_delay,
          HostState::replication_fail,
          HostState::unknown}) {
        signs.state = state;
        EXPECT_THAT(passed(signs), ElementsAre("health", "liveness"));
    }
}

TEST(AReplicasHealth, NeedsARecentLookAtAClosedServer)
{
    auto signs = a_replica();
    signs.look->at_ms = health_now - 12000;
    EXPECT_FALSE(needs_a_look(signs));
    signs.look->at_ms = health_now - 20000;
    EXPECT_TRUE(needs_a_look(signs));
    EXPECT_TRUE(ask(signs, "replica").yes);
    --signs.look->at_ms;
    EXPECT_FALSE(ask(signs, "replica").yes);

    signs.look = ServerLook{health_now, false};
    EXPECT_THAT(passed(signs), ElementsAre("health", "liveness"));
}

TEST(AReplicasHealth, KeepsALimitOfItsLag)
{
    auto signs = a_replica();
    EXPECT_TRUE(ask(signs, "replica", {{"lag", "4s"}}).yes);
    EXPECT_EQ(ask(signs, "read-only", {{"lag", "3"}}).reason, "the replica is 4 s behind");

    signs.look->lag_seconds.reset();
    EXPECT_EQ(ask(signs, "replica", {{"lag", "3600"}}).reason, "the lag is unknown");
}

TEST(AHealthQuestion, IsNotGuessed)
{
    EXPECT_EQ(parse_health_question("/primry", {}).error().code, Errc::unsupported);
    for (const auto* lag : {"", "-1", "10MB", "1.5", "s", "99999999999999999999"}) {
        EXPECT_THAT(
            parse_health_question("/replica", {{"lag", lag}}).error().message,
            HasSubstr("whole number of seconds"));
    }
    EXPECT_FALSE(parse_health_question("/replica", {{"lags", "1"}}));
    EXPECT_FALSE(parse_health_question("/replica", {{"lag", "1"}, {"lag", "9"}}));
    EXPECT_FALSE(parse_health_question("/primary", {{"lag", "1"}}));
}

TEST(AVoter, IsNoHostUnlessItCanHaveAServer)
{
    const std::vector<std::string> nodes{"M1", "M2", "slave1", "arbiter"};

    EXPECT_THAT(
        hosts_without_voters(nodes, {"arbiter"}, {"M1", "M2"}, {"M2"}),
        ElementsAre("M1", "M2", "slave1"));
    EXPECT_THAT(
        hosts_without_voters(nodes, nodes, {"M1", "M2"}, {"slave1"}),
        ElementsAre("M1", "M2", "slave1"));
}

} // namespace
} // namespace mmm::model

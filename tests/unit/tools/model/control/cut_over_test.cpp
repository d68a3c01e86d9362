// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/chores.h"
#include "lib/model/following/follow_source.h"
#include "lib/model/promotion/decide.h"
#include "lib/model/term/site_terms.h"
#include "lib/tools/model/control/cut_over.h"
#include "lib/tools/model/control/site_differences.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using testing::HasSubstr;

const std::string old_writer = "192.168.0.70:3306";

HostFacts server_at(std::string name, std::uint32_t id, std::string_view has)
{
    HostFacts host;
    host.name = std::move(name);
    host.address = is_outside(host.name) ? "192.168.0.70" : host.name;
    host.is_master = !is_outside(host.name);
    host.facts.emplace();
    host.facts->version = "10.11.6-MariaDB";
    host.facts->identity.server_id = id;
    host.facts->executed = *Transactions::parse(has);
    host.facts->semi_sync.available = true;
    return host;
}

HostFacts standby_host(std::string name, std::uint32_t id, std::string_view has = "0-1-50")
{
    auto host = server_at(std::move(name), id, has);
    auto& link = host.facts->link.emplace();
    link.source_host = "192.168.0.70";
    link.source.server_id = 1;
    link.receiver = Receiver::running;
    link.applier_running = link.uses_gtid = true;
    return host;
}

CutOverSituation before_cut_over(bool is_open)
{
    CutOverSituation seen{.source = server_at(old_writer, 1, "0-1-50")};
    seen.source.facts->read_only = !is_open;
    seen.hosts = {standby_host("N1", 101), standby_host("N2", 102)};
    seen.durability = Durability::lossless;
    return seen;
}

std::string against_cut_over(const CutOverSituation& seen)
{
    const auto plan = plan_cut_over(seen);
    return plan ? "" : plan.error().message;
}

std::string promotion_behind(const HostFacts& source, std::string accepted = {})
{
    PromotionRules rules;
    rules.record = term_of_source(old_writer, std::nullopt, 1);
    rules.late.reset();
    rules.hosts = {"N1", "N2", old_writer};
    rules.loss_accepted = std::move(accepted);
    if (source.facts && source.facts->read_only) {
        rules.closed = source.facts->executed;
    }
    return to_text(plan_promotion(standby_host("N1", 101), {source}, rules));
}

TEST(ACutOver, ClosesAnOpenSourceOnlyWhenAsked)
{
    auto seen = before_cut_over(true);
    EXPECT_THAT(against_cut_over(seen), HasSubstr("--close-source"));
    seen.may_close_source = true;
    EXPECT_EQ(plan_cut_over(seen)->closing, CutOverPlan::Closing::by_statement);
    seen.is_of_cluster = true;
    EXPECT_EQ(plan_cut_over(seen)->closing, CutOverPlan::Closing::by_its_cluster);
}

TEST(ACutOver, TrustsAClosedClusterOnlyAfterAHandover)
{
    auto seen = before_cut_over(false);
    seen.is_of_cluster = true;
    EXPECT_THAT(against_cut_over(seen), HasSubstr("may make it writable again"));
    seen.has_handover = true;
    EXPECT_EQ(against_cut_over(seen), "");
}

TEST(ACutOver, RefusesAClosedSourceBehindAnOpenOrUnknownOne)
{
    auto seen = before_cut_over(false);
    seen.upstream = server_at("192.168.0.66:3306", 2, "0-1-50");
    EXPECT_EQ(against_cut_over(seen), "");
    seen.upstream->facts->read_only = false;
    EXPECT_THAT(against_cut_over(seen), HasSubstr("is writable"));
    seen.upstream->facts.reset();
    EXPECT_THAT(against_cut_over(seen), HasSubstr("cannot be queried"));
}

TEST(ACutOver, AcceptsALossOnlyOfASilentSource)
{
    auto seen = before_cut_over(false);
    seen.accepts_loss = true;
    EXPECT_THAT(against_cut_over(seen), HasSubstr("leave out --accept-loss"));
    seen.source.facts.reset();
    EXPECT_EQ(plan_cut_over(seen)->closing, CutOverPlan::Closing::unknown);
    seen.source.denied = true;
    EXPECT_THAT(against_cut_over(seen), HasSubstr("is running, but denies this cluster access"));
}

TEST(ACutOver, NeedsAHostThatCanAcknowledge)
{
    auto seen = before_cut_over(false);
    seen.hosts[1].quarantined = true;
    EXPECT_THAT(against_cut_over(seen), HasSubstr("no second host"));
    seen.hosts[0].facts->link->applier_running = false;
    EXPECT_THAT(against_cut_over(seen), HasSubstr("no master replicates from"));
}

TEST(ThePromotionOfAStandby, FetchesAllOfAClosedSourceAndLeavesIt)
{
    const auto plan = promotion_behind(server_at(old_writer, 1, "0-1-60"));
    EXPECT_THAT(
        plan,
        HasSubstr(to_text(Step(WaitUntilApplied{*Transactions::parse("0-1-60"), old_writer}))));
    EXPECT_THAT(plan, HasSubstr(to_text(Step(ForgetSource{}))));
    EXPECT_THAT(plan, testing::Not(HasSubstr("! ")));
}

TEST(ThePromotionOfAStandby, NeverOpensBesideAnOpenSource)
{
    EXPECT_THAT(promotion_behind(before_cut_over(true).source, "by root"), HasSubstr("refuse: "));
}

TEST(ThePromotionOfAStandby, WaitsForAnOperatorWithEitherDurability)
{
    auto lost = server_at(old_writer, 1, "");
    lost.facts.reset();
    EXPECT_THAT(
        promotion_behind(lost),
        testing::AllOf(HasSubstr("refuse: "), HasSubstr("mmm_site promote --accept-loss")));
    EXPECT_THAT(
        promotion_behind(lost, "by root"),
        testing::AllOf(testing::Not(HasSubstr("refuse: ")), HasSubstr("after 0-1-50")));
}

TEST(AHostOfAStandby, FollowsOnlyWithTheSourcesDataAndAnIdOfItsOwn)
{
    const auto source = before_cut_over(true).source;
    EXPECT_FALSE(refuse_source(standby_host("N1", 101), source));
    EXPECT_TRUE(refuse_source(server_at("N1", 101, ""), source)->quarantine);
    EXPECT_THAT(refuse_source(standby_host("N1", 1), source)->reason, HasSubstr("server_id 1"));
    auto older = standby_host("N1", 101);
    older.facts->version = "10.5.1-MariaDB";
    EXPECT_THAT(refuse_source(older, source)->reason, HasSubstr("cannot replicate from"));
}

TEST(AHostOfAStandby, NeverAcknowledgesAndComparesWithEachNewServer)
{
    ReplicaSituation at{.role = {}, .self = standby_host("N1", 101)};
    at.role.writer = at.role.followed = old_writer;
    at.role.followed_server = server_name({1, ""});
    EXPECT_FALSE(at.role.acknowledges());
    EXPECT_EQ(plan_reconcile(at).chore, Chore::nothing);
    at.self.facts->semi_sync.replica_enabled = true;
    EXPECT_EQ(plan_reconcile(at).chore, Chore::restart_receiver);
    at.self.facts->link->source.server_id = 2;
    EXPECT_EQ(plan_reconcile(at).chore, Chore::follow);
    EXPECT_FALSE(has_lost_its_place(at.self, at.role.followed_server));
    at.self.facts->uses_gtid = false;
    EXPECT_TRUE(has_lost_its_place(at.self, at.role.followed_server));
}

TEST(ApplicationsAtACutOver, HearOfEachSettingThatChanges)
{
    const SiteServer source{"old", {{"sql_mode", ""}, {"init_connect", "secret"}, {"port", "1"}}};
    const ServerVariables ours{{"sql_mode", "ANSI"}, {"init_connect", ""}, {"port", "2"}};

    EXPECT_THAT(
        settings_that_change(source, {{"N1", ours}, {"N2", ours}}),
        testing::ElementsAre(
            "applications get another init_connect on N1 and N2",
            "applications get sql_mode=\"ANSI\" on N1 and N2, and have \"\" on old"));
    EXPECT_THAT(settings_that_change(source, {source}), testing::IsEmpty());
}

TEST(TheSourcesOwnReplicas, MissTheClustersWritesUnlessItLogsThem)
{
    ForeignSource source{.server = {"old", {{"log_slave_updates", "OFF"}}}, .replicas = {"r1"}};
    EXPECT_THAT(effects_of_cut_over(source), testing::ElementsAre(HasSubstr("(r1) miss all")));

    source.server.variables["log_slave_updates"] = "ON";
    EXPECT_THAT(effects_of_cut_over(source), testing::IsEmpty());
}

} // namespace
} // namespace mmm::model

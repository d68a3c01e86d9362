// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/decide.h"
#include "lib/model/promotion/former_writer.h"
#include "tests/unit/model/promotion/promotion_scenario.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using Presence = NodeHistory::Presence;
using LastAction = NodeHistory::LastAction;

TEST(ASilentFormerWriter, IsNotReadOnlyBecausePacemakerHasForgottenIt)
{
    EXPECT_FALSE(is_known_read_only({{Presence::online, LastAction::none}}));
    EXPECT_FALSE(is_known_read_only({{Presence::online, LastAction::other}}));
    EXPECT_FALSE(is_known_read_only({{Presence::lost, LastAction::none}}));
}

TEST(ASilentFormerWriter, IsReadOnlyAfterItsFencingButNotAfterLeavingInMaintenance)
{
    EXPECT_TRUE(is_known_read_only({{Presence::down, LastAction::none}}));
    EXPECT_FALSE(is_known_read_only({{Presence::down, LastAction::other}}));
}

TEST(ASilentFormerWriter, IsReadOnlyIfItsAgentHasSaidSo)
{
    EXPECT_TRUE(is_known_read_only({{Presence::online, LastAction::closed}}));
    EXPECT_TRUE(is_known_read_only({.history = {}, .has_departed = true}));
}

TEST(ASilentFormerWriter, IsReadOnlyAfterAStartButNotAfterAReload)
{
    const NodeHistory started{Presence::online, LastAction::started};
    EXPECT_TRUE(is_known_read_only({.history = started, .has_writers_score = false}));
    EXPECT_FALSE(is_known_read_only({.history = started, .has_writers_score = true}));
}

TEST(ASilentFormerWriter, DependsOnItsLeaseWithoutFencingOnlyIfItWasLost)
{
    FormerWriter writer{.history = {Presence::lost, LastAction::other}};
    writer.is_fencing_enabled = false;
    EXPECT_TRUE(is_known_read_only(writer));
    writer.history.presence = Presence::online;
    EXPECT_FALSE(is_known_read_only(writer));
}

TEST(AFormerWritersAnswer, OutweighsEverythingElse)
{
    FormerWriter removed{.history = {}, .is_node = false};
    EXPECT_TRUE(is_known_read_only(removed));
    removed.is_read_only = false;
    EXPECT_FALSE(is_known_read_only(removed));
    EXPECT_TRUE(is_known_read_only({.history = {}, .is_read_only = true}));
}

TEST(ThePossibleLastWriters, AreAllOtherMastersUnlessTheRecordIsCurrent)
{
    PromotionRules rules;
    rules.masters = {"m1", "m2", "m3"};
    EXPECT_THAT(possible_last_writers("m2", rules), testing::ElementsAre("m1", "m3"));
    rules.record.emplace().writer = "m3";
    EXPECT_THAT(possible_last_writers("m2", rules), testing::ElementsAre("m3"));
    EXPECT_THAT(possible_last_writers("m3", rules), testing::IsEmpty());
    rules.records = Records::outdated;
    EXPECT_THAT(possible_last_writers("m2", rules), testing::ElementsAre("m3", "m1"));
}

TEST(APossibleWriter, RefusesThePromotionEvenIfALossIsAccepted)
{
    PromotionRules rules;
    rules.possible_writer = describe_possible_writer("m1", {});
    rules.loss_accepted = "root";
    EXPECT_THAT(
        to_text(plan_promotion(Host("m2").has("0-1-100").follows("m1"), {}, rules)),
        testing::StartsWith("refuse: m1 may still be writable"));
}

TEST(APossibleWriter, IsNoReasonToPostponeThePromotionForItsTransactions)
{
    PromotionInputs inputs{Host("m2").has("0-1-100").follows("m1"), {}, {}, true};
    inputs.self.facts->link->received = Transactions::parse("0-1-101").value();
    inputs.rules.possible_writer = describe_possible_writer("m1", {});
    ASSERT_TRUE(find_unapplied(*inputs.self.facts, 0));
    EXPECT_EQ(decide_promotion(inputs, {}, true, 0).next, PromotionChoice::Next::refuse);
}

} // namespace
} // namespace mmm::model

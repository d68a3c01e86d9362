// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What each host can have acknowledged, and what the proof makes of that. m1 is the last writer.
#include "lib/model/promotion/decide.h"
#include "tests/unit/model/host/host_builder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class AWitness : public testing::Test {
protected:
    AWitness()
    {
        rules_.durability = Durability::lossless;
        rules_.record.emplace().writer = "m1";
        rules_.record->durability = Durability::lossless;
        rules_.hosts = {"m1", "m2", "s1"};
    }

    [[nodiscard]] std::string decision() const
    {
        return to_text(plan_promotion(self_, {writer_, slave_}, rules_));
    }

    void lets_the_slave_filter()
    {
        slave_ = Host("s1").has("0-1-105").follows("m1").connecting();
        slave_.facts->link->filter = "replicate_ignore_table=app.audit";
    }

    static auto opens()
    {
        return AllOf(HasSubstr("make the server writable\n"), Not(HasSubstr("\n! ")));
    }

    static auto refuses(const std::string& why)
    {
        return AllOf(StartsWith("refuse: "), HasSubstr(why));
    }

    HostFacts self_ = Host("m2").has("0-1-100").follows("m1").connecting().with_semi_sync();
    HostFacts writer_ = Host("m1").silent("no answer");
    HostFacts slave_ = Host("s1").has("0-1-90");
    PromotionRules rules_;
};

TEST_F(AWitness, OfAWriterThatWasAloneIsThatWriterOnly)
{
    rules_.record->alone_since = 1000;
    EXPECT_THAT(decision(), refuses("m1 has committed without a replica"));
    writer_ = Host("m1").has("0-1-120");
    EXPECT_THAT(decision(), AllOf(opens(), HasSubstr("replicate from m1")));
    rules_.writer_lost_end = true;
    EXPECT_THAT(decision(), refuses("m1 has committed without a replica"));
}

TEST_F(AWitness, DoesNotVouchForTheTablesOfAWriterThatHasLostUnsyncedCommits)
{
    rules_.writer_lost_end = true;
    rules_.unproven["m1"] = std::nullopt;
    writer_ = Host("m1").has("0-1-100").with_semi_sync();
    EXPECT_THAT(decision(), opens()) << "the other master";
    rules_.unproven["s1"] = std::nullopt;
    EXPECT_THAT(
        decision(), AllOf(refuses("did not sync each commit"), Not(HasSubstr("bring m1 back"))));
    std::swap(self_, writer_);
    EXPECT_THAT(decision(), refuses("its tables may lack committed rows"));
}

TEST_F(AWitness, OfAWriterThatWasAloneCanBeGivenUp)
{
    rules_.record->alone_since = 1000;
    rules_.loss_accepted = "by root";
    EXPECT_THAT(
        decision(), AllOf(HasSubstr("make the server writable\n"), HasSubstr("accepted by root")));
}

TEST_F(AWitness, ProvesNothingByAConfigurationThatMayBeOutdated)
{
    rules_.unheard_node = "m1";
    EXPECT_THAT(decision(), refuses("m1 may have committed without a replica before then"));
}

TEST_F(AWitness, OfWritesThatTheLastWritersLogHasForgottenIsNotFetchedFrom)
{
    rules_.record->writer = "m2";
    rules_.record->opened = *Transactions::parse("0-2-300");
    rules_.record->broken_log = "RESET MASTER?";
    rules_.has_all_it_wrote = true;
    self_ = Host("m2").numbered(2).has("0-2-10").with_semi_sync();
    writer_ = Host("m1").has("0-2-400");
    slave_ = Host("s1").has("0-2-400");
    EXPECT_THAT(decision(), AllOf(opens(), Not(HasSubstr("replicate from"))));
}

TEST_F(AWitness, OfAKnownLossMakesTheLastWriterWorthWaitingFor)
{
    rules_.durability = rules_.record->durability = Durability::available;
    const auto is_worth = [&] {
        const PromotionInputs inputs{self_, {writer_, slave_}, rules_};
        const auto plan = std::get<Plan>(plan_promotion(self_, inputs.peers, rules_));
        EXPECT_TRUE(std::holds_alternative<Plan>(decide_opening(inputs, plan, {})));
        return std::holds_alternative<Refusal>(
            decide_opening(inputs, plan, {.may_last_writer_return = true}));
    };
    EXPECT_FALSE(is_worth()) << "a loss that is only possible delays no failover";
    rules_.record->broken_log = "RESET MASTER?";
    EXPECT_TRUE(is_worth());
    rules_.loss_accepted = "by root";
    EXPECT_FALSE(is_worth());
}

TEST_F(AWitness, ThatHasLostItsPowerProvesNothingWhileTheLastWriterIsSilent)
{
    EXPECT_THAT(decision(), opens());
    rules_.unproven = parse_unproven({{"s1", "unknown"}, {"m2", ""}});
    EXPECT_EQ(rules_.unproven.size(), 1U);
    EXPECT_THAT(
        decision(),
        refuses("s1 may lack transactions that it acknowledged (semi-sync) to the last writer m1"));
    EXPECT_THAT(decision(), HasSubstr("mmm_control promote --accept-loss m2"));
    writer_ = Host("m1").has("0-1-100");
    EXPECT_THAT(decision(), opens());
}

TEST_F(AWitness, ThatLeftWithNoMoreThanThereIsLeavesNoGap)
{
    rules_.unproven = parse_unproven({{"s1", "0-1-90"}});
    EXPECT_THAT(decision(), opens());
    rules_.unproven = parse_unproven({{"s1", "0-1-101"}});
    EXPECT_THAT(decision(), refuses("s1 may lack"));
    slave_ = Host("s1").has("0-1-101");
    EXPECT_THAT(decision(), opens());
}

TEST_F(AWitness, ThatFiltersIsNoSource)
{
    lets_the_slave_filter();
    EXPECT_THAT(decision(), refuses("only s1 has the transactions up to 0-1-105"));
    EXPECT_THAT(decision(), HasSubstr("replicate_ignore_table=app.audit"));
}

TEST_F(AWitness, ThatHasCeasedToAcknowledgeCountsWithWhatItHadThen)
{
    lets_the_slave_filter();
    rules_.departed["s1"] = *Transactions::parse("0-1-80");
    EXPECT_THAT(decision(), opens());
    EXPECT_THAT(decision(), HasSubstr("s1 has acknowledged no transaction that m2 lacks"));
    slave_.facts->semi_sync.replica_enabled = true;
    EXPECT_THAT(decision(), refuses("only s1 has")) << "somebody has switched it on again";
}

TEST_F(AWitness, ThatIsDelayedIsNamedWithItsDelay)
{
    slave_ = Host("s1").has("0-1-90").follows("m1").received("0-1-105").delayed(3600);
    EXPECT_THAT(decision(), refuses("delayed by 3600 s"));
}

TEST_F(AWitness, OutsideTheClusterIsAGapUntilTheWriterIsHeard)
{
    rules_.record->strangers = "a replica outside the cluster (10.0.0.9) acknowledges commits";
    EXPECT_THAT(decision(), refuses("10.0.0.9"));
    rules_.loss_accepted = "by root on m2";
    EXPECT_THAT(decision(), AllOf(HasSubstr("make the server writable\n"), HasSubstr("10.0.0.9")));
    rules_.loss_accepted.clear();
    writer_ = Host("m1").has("0-1-100");
    EXPECT_THAT(decision(), opens());
}

TEST_F(AWitness, ProvesNothingByALogThatDoesNotBringTheData)
{
    writer_ = Host("m1").has("0-1-100");
    rules_.record->broken_log = "a dump has set GTID_PURGED";
    EXPECT_THAT(decision(), refuses("GTID_PURGED"));
}

TEST_F(AWitness, ProvesNothingByRecordsThatMayBeOld)
{
    EXPECT_THAT(decision(), opens());
    rules_.records = Records::outdated;
    EXPECT_THAT(decision(), refuses("pushed a saved configuration"));
}

TEST_F(AWitness, CannotVouchForCommitsThatAShutdownReleased)
{
    rules_.record->unreplicated = *Transactions::parse("0-1-100");
    EXPECT_THAT(decision(), opens());
    rules_.record->unreplicated = *Transactions::parse("0-1-102");
    EXPECT_THAT(decision(), refuses("was shut down outside the cluster"));
}

TEST_F(AWitness, ThatWasOffBeforeTheLastTermHasAcknowledgedNothingOfIt)
{
    rules_.hosts.emplace_back("m3");
    rules_.late.reset();
    EXPECT_THAT(decision(), refuses("m3 does not answer"));
    rules_.departed["m3"] = {};
    EXPECT_THAT(decision(), opens());
}

TEST_F(AWitness, MayShowAWriterThatAReleasedVersionHasNotRecorded)
{
    self_ = Host("m1").has("0-1-13").with_semi_sync();
    writer_ = Host("m2").silent("no answer");
    rules_.has_all_it_wrote = true;
    rules_.late->other_masters = {{"m2", "addr-m2"}};
    rules_.unproven = {{"s1", std::nullopt}};
    const auto later_writer = refuses("m2 does not answer and may have been a later writer");
    for (const auto* address : {"", "addr-m1"}) { // unknown where the own name means loopback
        rules_.last_writer_address = address;
        slave_ = Host("s1").has("0-1-13").follows("m2");
        EXPECT_THAT(decision(), later_writer);
        slave_ = Host("s1").has("0-1-13").follows("m1");
        EXPECT_THAT(decision(), opens());
    }
    slave_ = Host("s1").has("0-1-13,0-11-14");
    EXPECT_THAT(decision(), Not(later_writer)) << "the slave's own";
    rules_.departed["m2"] = {};
    slave_ = Host("s1").has("0-1-13").follows("m2");
    EXPECT_THAT(decision(), opens()) << "the move of m2 is on record";
    slave_ = Host("s1").has("0-1-13,0-2-53");
    EXPECT_THAT(decision(), later_writer);
}

TEST_F(AWitness, ThatCouldNotBeReadMakesThePromotionWaitAndThenFail)
{
    using Next = PromotionChoice::Next;
    PromotionInputs inputs{self_, {writer_, slave_}, rules_, true};
    EXPECT_EQ(decide_promotion(inputs, {}, true, 0).next, Next::open);
    inputs.unread_memory = "attrd_updater failed";
    EXPECT_EQ(decide_promotion(inputs, {}, true, 0).next, Next::wait);
    EXPECT_EQ(decide_promotion(inputs, {}, false, 0).next, Next::refuse);
}

TEST_F(AWitness, ThatIsSilentIsWaitedForUnlessTheClusterHasEndedIt)
{
    using Next = PromotionChoice::Next;
    PromotionInputs inputs{self_, {writer_, Host("s1").silent("no answer")}, rules_, false};
    EXPECT_EQ(decide_promotion(inputs, {}, true, 0).next, Next::ask_more);
    inputs.is_complete = true;
    EXPECT_EQ(decide_promotion(inputs, {{}, {"m1"}, {}}, true, 0).next, Next::wait);
    EXPECT_EQ(decide_promotion(inputs, {{}, {"m1", "s1"}, {}}, true, 0).next, Next::refuse);
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/chores.h"
#include "tests/unit/model/host/host_builder.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

class AFollower : public testing::Test {
protected:
    AFollower()
    {
        at_.role.writer = at_.role.followed = "m1";
        at_.role.followed_address = "addr-m1";
        at_.self = Host("s1").has("0-1-100").follows("m1");
    }

    [[nodiscard]] Chore chore() const { return plan_reconcile(at_).chore; }

    ReplicaSituation at_;
};

TEST_F(AFollower, ThatFollowsTheWriterNeedsNothing)
{
    EXPECT_EQ(chore(), Chore::nothing);
}

TEST_F(AFollower, ComparesItsDataWhenTheWriterOrItsOwnWritesAreNew)
{
    at_.is_news = true;
    EXPECT_EQ(chore(), Chore::follow);
    at_.is_news = false;
    at_.has_new_own_writes = true;
    EXPECT_EQ(chore(), Chore::follow);
    at_.role.writer.clear();
    EXPECT_EQ(chore(), Chore::nothing);
}

TEST_F(AFollower, ThatSomebodyHasPointedElsewhereIsBroughtBack)
{
    at_.self = Host("s1").follows("m2");
    EXPECT_EQ(chore(), Chore::follow);
    EXPECT_NE(plan_reconcile(at_).warning, "");
}

TEST_F(AFollower, StaysStoppedUntilTheWritersCommitsAreStuck)
{
    at_.self.facts->link->receiver = Receiver::stopped;
    at_.self.facts->link->applier_running = false;
    at_.writer = Host("m1").open();
    at_.writer->facts->semi_sync.replicas = at_.writer->facts->semi_sync.waiting = 1;
    EXPECT_EQ(chore(), Chore::nothing);
    at_.is_writer_stuck = true;
    EXPECT_EQ(chore(), Chore::follow);
}

TEST_F(AFollower, LeavesItsQuarantineOnlyWhenTheWriterHasItsTransactions)
{
    at_.role.quarantine = "it has more";
    EXPECT_EQ(chore(), Chore::ask_writer);
    at_.writer = Host("m1").has("0-1-99").open();
    EXPECT_EQ(chore(), Chore::nothing);
    at_.writer = Host("m1").silent("no answer");
    EXPECT_EQ(chore(), Chore::nothing);
    at_.writer = Host("m1").has("0-1-100").open();
    EXPECT_EQ(chore(), Chore::follow);
}

TEST_F(AFollower, LeavesItsQuarantineWhenItHasOnlyTheWritersWaitingCommits)
{
    const std::string writers = "00000000-0000-0000-0000-000000000001:";
    at_.role.quarantine = "it has more";
    at_.self = Host("s1").has_set(writers + "1-104");
    at_.writer = Host("m1").has_set(writers + "1-100").open();
    EXPECT_EQ(chore(), Chore::nothing);
    at_.writer->facts->committing = *Transactions::parse(writers + "101-104");
    EXPECT_EQ(chore(), Chore::follow);
}

TEST_F(AFollower, TellsItsBoundAsABystanderAndTakesItBackBeforeItAcknowledges)
{
    at_.role.bystander = "it is delayed";
    EXPECT_EQ(chore(), Chore::stop_acknowledging);
    at_.role.has_told_bound = true;
    EXPECT_EQ(chore(), Chore::nothing);
    at_.role.bystander.clear();
    EXPECT_FALSE(at_.role.acknowledges());
    EXPECT_EQ(chore(), Chore::take_back_bound);
}

TEST_F(AFollower, FollowsAnewWhenItsOwnFeedHasComeBackRoundTheRing)
{
    at_.self = Host("m2").has("0-1-100,7-50-2").follows("m1").applier_stopped(1950);
    EXPECT_EQ(chore(), Chore::nothing);
    at_.self.facts->fed_in = *Transactions::parse("7-50-2");
    EXPECT_EQ(chore(), Chore::follow);
}

TEST_F(AFollower, AcknowledgesOnlyWhileNoOtherChannelReceives)
{
    auto& semi_sync = at_.self.facts->semi_sync;
    semi_sync.available = semi_sync.replica_enabled = semi_sync.has_other_receivers = true;
    EXPECT_EQ(chore(), Chore::restart_receiver);
    semi_sync.replica_enabled = false;
    EXPECT_EQ(chore(), Chore::nothing);
    semi_sync.has_other_receivers = false;
    EXPECT_EQ(chore(), Chore::restart_receiver);
}

TEST_F(AFollower, AcknowledgesOnlyWhileItCanKeepItsNotes)
{
    auto& semi_sync = at_.self.facts->semi_sync;
    semi_sync.available = semi_sync.replica_enabled = at_.role.cannot_keep_notes = true;
    EXPECT_FALSE(at_.role.acknowledges());
    EXPECT_EQ(chore(), Chore::restart_receiver);
    semi_sync.replica_enabled = false;
    EXPECT_EQ(chore(), Chore::nothing);
    at_.role.cannot_keep_notes = false;
    EXPECT_EQ(chore(), Chore::restart_receiver);
}

TEST(ABystander, IsASlaveThatCannotHandOnAllThatItGets)
{
    EXPECT_EQ(why_bystander(Host("s1").follows("m1"), ""), "");
    EXPECT_NE(why_bystander(Host("s1").follows("m1").delayed(3600), ""), "");
    EXPECT_EQ(why_bystander(Host("s1").follows("m1"), "it logs nothing"), "it logs nothing");
    EXPECT_EQ(why_bystander(Host("m2").follows("m1").delayed(3600), ""), "");
}

TEST_F(AFollower, GetsTheCheapestRepairOfItsApplier)
{
    for (const auto& [error, repair] :
         {std::pair{0, Repair::none},
          {1205, Repair::apply_again},
          {1594, Repair::fetch_again},
          {1032, Repair::rebuild},
          {1877, Repair::rebuild},
          {1286, Repair::call_person}}) {
        at_.self = Host("s1").follows("m1").applier_stopped(error);
        EXPECT_EQ(diagnose(*at_.self.facts).repair, repair) << error;
        EXPECT_EQ(chore() == Chore::repair, error == 1205 || error == 1594) << error;
        EXPECT_EQ(find_defect(at_).has_value(), repair == Repair::rebuild) << error;
    }
}

TEST_F(AFollower, NeedsNewDataForAMissingTablespaceButNotForAFullDisk)
{
    at_.self = Host("s1").follows("m1").applier_stopped(1030, "'Got error 194 [removed]");
    EXPECT_TRUE(find_defect(at_));
    at_.self = Host("s1").follows("m1").applier_stopped(1030, "'Got error 28 [removed]");
    EXPECT_FALSE(find_defect(at_));
}

TEST_F(AFollower, FetchesTheSameEventAgainOnlyOnce)
{
    at_.self = Host("s1").follows("m1").applier_stopped(1594);
    at_.has_fetched_again = true;
    EXPECT_EQ(chore(), Chore::nothing);
    EXPECT_TRUE(find_defect(at_));
}

TEST_F(AFollower, NeedsNewDataForAPurgedLogButNotForOtherRefusals)
{
    at_.self =
        Host("s1").follows("m1").receiver_stopped(1236, "required binlog files have been purged");
    EXPECT_TRUE(find_defect(at_));
    at_.self = Host("s1").follows("m1").receiver_stopped(1236, "exceeded max_allowed_packet");
    EXPECT_FALSE(find_defect(at_));
    EXPECT_EQ(chore(), Chore::follow);
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/rebuild_plan.h"
#include "tests/unit/model/cluster/a_cluster.h"

#include <gmock/gmock.h>

namespace mmm::clone {

namespace {

model::Transactions gtids(std::string_view text)
{
    return model::Transactions::parse(text).value_or({});
}

/// M2 follows M1, and its SQL thread has stopped.
class ABrokenReplica : public testing::Test {
protected:
    ABrokenReplica()
    {
        own_.executed = gtids("0-1-90");
        own_.link.emplace().receiver = model::Receiver::running;
        other_.link = own_.link;
        other_.executed = gtids("0-1-95");
        own_.link->applier_errno = 1032;
        at_.replicas.emplace_back().before_log.emplace();
        own_.semi_sync.replica_enabled = true;
        writer_.read_only = false;
        writer_.executed = gtids("0-2-50").merged_with(gtids("0-1-100"));
        writer_.semi_sync.replicas = 2;
        term_.move = at_.last_known_move = 2;
        term_.writer = at_.writer.name = "M1";
        term_.former = at_.self.name = "M2";
        term_.opened = gtids("0-2-50");
        term_.is_written_first = true;
        term_.durability = model::Durability::lossless;
        at_.notes.data_place = at_.data_place = "/srv/mysql on /, /srv";
        at_.now = 1000000;
    }

    void SetUp() override { ASSERT_EQ(obstacle(), ""); }

    std::string obstacle()
    {
        at_.cluster = cluster_.view;
        at_.roles = model::view_roles(cluster_.view, "").value_or({});
        at_.self.facts = is_down_ ? std::nullopt : std::optional(own_);
        at_.writer.facts = writer_;
        at_.replicas.front().host.facts = other_;
        at_.term = term_;
        return obstacle_to_rebuild(at_).value_or(model::Advice{}).cause;
    }

    void expect_refusal(const std::string& words)
    {
        EXPECT_THAT(obstacle(), testing::HasSubstr(words));
    }

    void has_crashed_with_one_more_commit()
    {
        own_.executed = gtids("0-2-51");
        at_.self.quarantined = true;
        at_.notes.term = {.move = 1, .record = term_, .is_last = true};
        at_.crashed_log = LoggedSpan{gtids("0-2-10"), gtids("0-2-51")};
        ASSERT_EQ(obstacle(), "");
        ASSERT_TRUE(has_more_than_writer(at_));
    }

    model::ACluster cluster_;
    model::ServerFacts own_;
    model::ServerFacts other_;
    model::ServerFacts writer_;
    model::WriterRecord term_;
    RebuildSituation at_;
    bool is_down_ = false;
};

TEST_F(ABrokenReplica, IsLeftAloneWhileAnOperatorIsAtWork)
{
    cluster_.node("M2").maintenance = true;
    expect_refusal("maintenance");
    cluster_ = model::ACluster().managed(false);
    expect_refusal("PASSIVE");
    cluster_ = model::ACluster().ordered("M2", "offline");
    expect_refusal("operator");
    cluster_ = {};
    cluster_.node("M2").standby = true;
    expect_refusal("operator");
}

TEST_F(ABrokenReplica, KeepsItsDataUntilAnotherHasAppliedTheTransaction)
{
    other_.executed = gtids("0-1-90");
    expect_refusal("no other replica");
    other_.executed = gtids("0-1-91");
    EXPECT_EQ(obstacle(), "");
}

TEST_F(ABrokenReplica, BelievesNoReplicaThatHasCopiedOrFilteredTheTransaction)
{
    at_.replicas.front().before_log = gtids("0-1-91");
    expect_refusal("no other replica");
    at_.replicas.front().before_log.reset();
    expect_refusal("no other replica");
    at_.replicas.front().before_log = gtids("0-1-90");
    EXPECT_EQ(obstacle(), "");
    other_.link.emplace().filter = "replicate_ignore_table=app.carts";
    expect_refusal("no other replica");
}

TEST_F(ABrokenReplica, BelievesNoParallelApplierThatHasTheSameGap)
{
    const std::string source = "3e11fa47-71ca-11e1-9e33-c80aa9429562:";
    writer_.family = model::ServerFamily::mysql;
    term_.opened = gtids(source + "1");
    writer_.executed = gtids(source + "1-100");
    own_.executed = gtids(source + "1-90:92");
    other_.executed = gtids(source + "1-90:92-95");
    expect_refusal("no other replica");
    other_.executed = gtids(source + "1-95");
    EXPECT_EQ(obstacle(), "");
}

TEST_F(ABrokenReplica, KeepsWhatAnAdministratorMayHaveDone)
{
    // STOP SLAVE, a dropped table, an added index, an added account.
    for (const int error : {0, 1146, 1061, 1396}) {
        own_.link.emplace().applier_errno = error;
        expect_refusal("on purpose");
    }
    own_.link.emplace().applier_errno = 1032;
    at_.own_databases = {"reports"};
    expect_refusal("a database that the writer lacks");
}

TEST_F(ABrokenReplica, IsRebuiltOnceADay)
{
    at_.notes.rebuilt_at = at_.now - 86399;
    expect_refusal("less than a day");
    ++at_.now;
    EXPECT_EQ(obstacle(), "");
}

TEST_F(ABrokenReplica, GetsNoDataBeneathAMissingDisk)
{
    is_down_ = at_.is_empty = true;
    EXPECT_EQ(obstacle(), "");
    at_.data_place = "/srv/mysql on /";
    expect_refusal("would now be in /srv/mysql on /");
    at_.notes.data_place.clear();
    expect_refusal("unknown which disk");
    at_.missing_mount = "/srv";
    expect_refusal("/srv is in /etc/fstab");
}

TEST_F(ABrokenReplica, KeepsTheOldDataOfAnEarlierReplacement)
{
    at_.old_data = "/srv/.mmm-mysql-old";
    expect_refusal("older data");
}

TEST_F(ABrokenReplica, KeepsItsDataWhileTheWriterIsInDoubt)
{
    cluster_.node("M1").attributes["mmm-doubts-mysql"] =
        model::encode_doubts({{model::Trouble::damage, "a page"}});
    expect_refusal("damaged data too");
    term_.broken_log = "reset";
    expect_refusal("was reset");
    writer_.read_only = true;
    expect_refusal("no host is confirmed");
    cluster_.database_stopped("M1");
    expect_refusal("no writer");
}

TEST_F(ABrokenReplica, KeepsRunningWhileOnlyItAcknowledges)
{
    writer_.semi_sync.replicas = 1;
    expect_refusal("last replica");
    writer_.semi_sync.replicas = 2;
    cluster_.database_stopped("slave1");
    expect_refusal("last replica");
    at_.is_place_purged = true;
    EXPECT_EQ(obstacle(), "");
    at_.is_place_purged = false;
    own_.link.emplace().applier_errno = 1032;
    EXPECT_EQ(obstacle(), "");
}

TEST_F(ABrokenReplica, KeepsErrantWritesUnlessTheyChangedNothing)
{
    own_.executed = gtids("0-1-90,7-2-1");
    expect_refusal("has transactions that the writer lacks");
    at_.notes.harmless.own = gtids("7-2-1");
    EXPECT_EQ(obstacle(), "");
    own_.link.emplace().received = gtids("0-1-101");
    expect_refusal("has transactions that the writer lacks");
}

TEST_F(ABrokenReplica, KeepsWhatCannotBeCompared)
{
    at_.self.quarantined = true;
    expect_refusal("may have transactions");
    at_.self.unread = true;
    expect_refusal("does not tell");
    at_.is_bystander = true;
    expect_refusal("on purpose");
    writer_.uses_gtid = false;
    expect_refusal("without GTIDs");
}

TEST_F(ABrokenReplica, WithoutAServerIsJudgedByItsBinaryLog)
{
    is_down_ = true;
    expect_refusal("unknown which transactions");
    at_.last_log = LoggedSpan{{}, gtids("0-1-90,7-2-1")};
    expect_refusal("has transactions that the writer lacks");
    at_.last_log = LoggedSpan{{}, gtids("0-2-40")};
    EXPECT_EQ(obstacle(), "");
    term_.accepted_loss = {"root"};
    expect_refusal("a failover has left behind");
    at_.last_log = LoggedSpan{{}, gtids("0-1-90")};
    EXPECT_EQ(obstacle(), "");
}

TEST_F(ABrokenReplica, GivesUpItsLastCommitsOnlyAfterAVerifiedFailover)
{
    has_crashed_with_one_more_commit();
    term_.possible_loss = {"slave1 did not answer"};
    expect_refusal("has transactions");
    term_.possible_loss.clear();
    ++term_.move;
    expect_refusal("has transactions");
    --term_.move;
    term_.durability = model::Durability::available;
    expect_refusal("has transactions");
}

TEST_F(ABrokenReplica, KeepsWhatIsNotInTheFileOfItsCrash)
{
    has_crashed_with_one_more_commit();
    own_.executed = gtids("0-2-52");
    expect_refusal("has transactions");
    at_.crashed_log = LoggedSpan{gtids("0-2-51"), gtids("0-2-52")};
    expect_refusal("has transactions");
}

TEST_F(ABrokenReplica, WaitsForAnotherHostsCopyUnlessThatHostIsLost)
{
    cluster_.define("mmm-clone-slave1-to", "", "ocf:mmm:transfer", {{"to", "slave1"}});
    EXPECT_TRUE(other_rebuild(cluster_.view, "M2"));
    EXPECT_FALSE(other_rebuild(cluster_.view, "slave1"));
    cluster_.node("slave1").online = false;
    EXPECT_FALSE(other_rebuild(cluster_.view, "M2"));
}

TEST(AnAutomaticCopy, NeedsRoomForBothAndStopsNobody)
{
    const ClonePlan harmless{.to = "M2", .from = "M1", .way = "CLONE", .free = 1};
    EXPECT_FALSE(obstacle_in_plan(harmless));
    std::vector plans(4, harmless);
    plans[0].has_room = false;
    plans[1].free.reset();
    plans[2].holds_server = true;
    plans[3].writes_wait = "while M1 is copied";
    for (const auto& plan : plans) {
        EXPECT_TRUE(obstacle_in_plan(plan));
    }
}

TEST(LoggedDamage, IsCheckedInTheTableThatTheLogNames)
{
    EXPECT_THAT(suspected_table("app/orders#P#p0.ibd"), testing::ElementsAre("app", "orders"));
    EXPECT_THAT(suspected_table("ibdata1"), testing::IsEmpty());
    EXPECT_TRUE(is_only_logged({model::Defect::Kind::damage}, {}));
    EXPECT_FALSE(
        is_only_logged({.kind = model::Defect::Kind::damage, .has_ended_server = true}, {}));
}

TEST_F(ABrokenReplica, IsRepairedWhenItsSqlThreadRunsAgain)
{
    using enum model::Defect::Kind;
    EXPECT_FALSE(is_repaired({rows_in_the_way}, at_));

    own_.link.emplace().applier_running = true;
    at_.self.facts = own_;
    EXPECT_TRUE(is_repaired({rows_in_the_way}, at_));
    EXPECT_FALSE(is_repaired({damage}, at_));
    EXPECT_FALSE(is_repaired({purged_log}, at_));
}

} // namespace

} // namespace mmm::clone

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/gtid/number_gap.h"
#include "lib/model/notes/host_notes.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

Transactions up_to(std::string_view position)
{
    return *Transactions::parse(position);
}

HostNotes of_a_writer()
{
    HostNotes notes;
    notes.server_started({.boot = "first", .durability = Durability::lossless});
    WriterRecord record;
    record.opened = up_to("0-1-5");
    notes.opened({.move = 4, .record = record, .whole_data = "mark"});
    return notes;
}

model::WriterRecord term_numbered(std::uint64_t move)
{
    model::WriterRecord record;
    record.move = move;
    return record;
}

TEST(TheNotesOfAWriter, VouchForOneTermAndOneDataDirectory)
{
    const auto notes = of_a_writer();
    EXPECT_TRUE(notes.has_all_written_in(term_numbered(4), "mark"));
    EXPECT_FALSE(notes.has_all_written_in(term_numbered(5), "mark"));
    EXPECT_FALSE(notes.has_all_written_in(term_numbered(4), "another"));
    EXPECT_FALSE(HostNotes{}.has_all_written_in(term_numbered(0), ""));
}

TEST(TheNotesOfAWriter, ThatCouldNotBeWrittenLeaveItToTheRecord)
{
    auto record = term_numbered(5);
    record.whole_data = "mark";
    auto notes = of_a_writer();
    EXPECT_TRUE(notes.has_all_written_in(record, "mark"));
    EXPECT_FALSE(notes.has_all_written_in(record, "another"));
    record.move = 4;
    notes.begins_roll_back();
    EXPECT_FALSE(notes.has_all_written_in(record, "mark"));
}

TEST(TheNotesOfAWriter, VouchForNothingOnceTheHostFollowsOrItsDataIsReplaced)
{
    auto follower = of_a_writer();
    follower.followed();
    EXPECT_FALSE(follower.has_all_written_in(term_numbered(4), "mark"));
    EXPECT_EQ(follower.term.move, 4U);

    auto clone = of_a_writer();
    clone.quarantine = Quarantine{"it has more", "first"};
    clone.gives_up_data(false);
    EXPECT_TRUE(clone.has_other_data);
    EXPECT_FALSE(clone.term.record || clone.term.is_last || clone.has_lost_own);
    EXPECT_TRUE(clone.quarantine) << "until the new data is in place";
}

TEST(DataThatIsGivenUp, LeavesNoCrashedLogAndNoReusedGtid)
{
    auto crashed = of_a_writer();
    crashed.crashed_log = CrashedLog{"binlog.000001", "copy"};
    crashed.gives_up_data(false);
    EXPECT_FALSE(crashed.crashed_log) << "or its end would be appended to the new data's log";
    EXPECT_TRUE(crashed.must_leave_gap({}));

    auto restored = of_a_writer();
    restored.gives_up_data(true);
    EXPECT_TRUE(restored.must_leave_gap({}));
}

TEST(ARollBack, IsALossUntilItIsKnownToBeHarmless)
{
    auto notes = of_a_writer();
    notes.begins_roll_back();
    EXPECT_EQ(notes.term_without_loss("mark"), 0U);
    notes.rolled_back_harmlessly(up_to("0-1-9"));
    EXPECT_EQ(notes.term_without_loss("mark"), 4U);
    EXPECT_TRUE(notes.must_leave_gap(up_to("0-1-8")));
    EXPECT_FALSE(notes.must_leave_gap(up_to("0-1-9")));
}

TEST(APowerCut, IsAServerThatRanInAnotherBootAndNeverEnded)
{
    auto notes = of_a_writer();
    EXPECT_FALSE(notes.has_lost_power("first"));
    notes.server_ended("second");
    EXPECT_TRUE(notes.has_lost_power("second"));
    notes.server_ended("first");
    EXPECT_FALSE(notes.has_lost_power("second"));
}

TEST(APowerCut, LeavesAWriterThatDidNotSyncWithoutItsEnd)
{
    auto notes = of_a_writer();
    notes.term.whole_data.clear();
    notes.server_started({.boot = "second", .syncs_commits = false});
    EXPECT_TRUE(notes.has_lost_own);
    EXPECT_EQ(notes.unproven, Unproven{});
}

TEST(APowerCut, IsJudgedByTheSettingsThatTheServerLastRanWith)
{
    auto notes = of_a_writer();
    notes.unsynced.commits = "/var/lib/mysql";
    notes.server_started({.boot = "second", .durability = Durability::lossless});
    EXPECT_FALSE(notes.has_all_written_in(term_numbered(4), "mark"));
    EXPECT_EQ(notes.unproven, Unproven{});
    EXPECT_EQ(notes.unsynced, Unsynced());
}

TEST(ACrashOfTheServerAlone, LosesOnlyCommitsThatWereKeptInMemory)
{
    for (const bool is_in_memory : {false, true}) {
        auto notes = of_a_writer();
        notes.unsynced = {.commits = "/var/lib/mysql", .is_in_memory = is_in_memory};
        notes.has_crashed = true;
        notes.server_started({.boot = "first", .durability = Durability::lossless});
        EXPECT_EQ(notes.has_all_written_in(term_numbered(4), "mark"), !is_in_memory);
        EXPECT_TRUE(notes.may_lack_commits("second")) << "until the kernel has written them";
    }
}

TEST(AWriterThatHasCrashed, GivesNoGtidAgainThoughItHasSyncedEachCommit)
{
    for (const auto durability : {Durability::lossless, Durability::available}) {
        auto notes = of_a_writer();
        notes.term.record->identity = {1, "old"};
        notes.server_started({.boot = "second", .durability = durability});
        EXPECT_TRUE(notes.has_all_written_in(term_numbered(4), "mark"));
        EXPECT_TRUE(notes.must_leave_gap(up_to("0-1-9")));
        EXPECT_TRUE(notes.would_reuse_gtids({1, "old"}));
        EXPECT_FALSE(notes.would_reuse_gtids({1, "new"}));
        notes.followed();
        EXPECT_TRUE(notes.must_leave_gap(up_to("0-2-12")));
    }
}

TEST(AWriterThatWasStopped, GoesOnCounting)
{
    auto notes = of_a_writer();
    notes.term.record->identity = {1, "old"};
    notes.server_ended("first");
    notes.server_started({.boot = "second", .durability = Durability::lossless});
    EXPECT_FALSE(notes.must_leave_gap(up_to("0-1-9")));
    EXPECT_FALSE(notes.would_reuse_gtids({1, "old"}));
}

TEST(AGap, IsLeftAgainUntilItIsPassedAndLiesFurtherAfterAnotherCrash)
{
    auto notes = of_a_writer();
    notes.last_gap = *MariadbPosition::parse("0-1-999999999");
    EXPECT_TRUE(notes.must_leave_gap(up_to("0-2-12"))) << "the other master has counted on";
    EXPECT_FALSE(notes.must_leave_gap(up_to("0-1-1000000000")));
    EXPECT_EQ(end_of_new_gap(12, notes.least_end_of_gap()), 999'999'999U);
    notes.server_started({.boot = "second"});
    EXPECT_EQ(end_of_new_gap(12, notes.least_end_of_gap()), 1'999'999'999U);
    EXPECT_EQ(end_of_new_gap(999'999'990, 0), 1'999'999'999U);
}

TEST(AReplicaThatFetchesAgain, KeepsTheGreaterDoubt)
{
    HostNotes notes;
    notes.fetches_again(up_to("0-1-9"));
    notes.fetches_again(up_to("0-1-7"));
    EXPECT_EQ(notes.unproven.value().to_text(), "0-1-9");
    notes.server_started(
        {.boot = "first", .durability = Durability::lossless, .doubts_relay_log = true});
    notes.fetches_again(up_to("0-1-12"));
    EXPECT_EQ(notes.unproven.value().to_text(), "unknown");
}

TEST(NewData, MayLackWhatTheOldRelayLogHasAcknowledged)
{
    const auto had = *Transactions::parse("0-1-7");
    HostNotes notes;
    notes.gives_up_data(false);
    notes.server_started({.boot = "first", .durability = Durability::lossless, .departure = had});
    EXPECT_EQ(notes.unproven, Unproven{had});
    EXPECT_FALSE(notes.is_data_new);
}

TEST(AnUnprovenHost, DoesNotWaitForTheGoalOfAFormerWriter)
{
    HostNotes notes;
    notes.unproven.emplace();
    notes.saw_writer(*Transactions::parse("0-1-7"));
    notes.followed();
    EXPECT_EQ(notes.unproven, Unproven{});
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/notes/host_notes.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

OwnData data_in(const std::string& files, const char* executed)
{
    return {"m1", files, *Transactions::parse(executed)};
}

void start_with(HostNotes& notes, const OwnData& data, PartInTerm part)
{
    notes.server_started(
        {.boot = "first",
         .durability = Durability::lossless,
         .data = data,
         .has_same_data = notes.recognises(data),
         .part = part});
}

HostNotes notes_of_last_writer()
{
    HostNotes notes;
    start_with(notes, data_in("old", "0-1-50"), PartInTerm::none);
    notes.term.is_last = true;
    return notes;
}

TEST(AHostsData, IsRecognisedByItsFilesItsTransactionsAndItsHost)
{
    const auto notes = notes_of_last_writer();
    auto data = data_in("old", "0-1-60");
    EXPECT_TRUE(notes.recognises(data));
    EXPECT_FALSE(notes.recognises(data_in("new", "0-1-60")));
    EXPECT_FALSE(notes.recognises(data_in("old", "0-1-40"))) << "a snapshot of the data disk";
    data.host = "m2";
    EXPECT_FALSE(notes.recognises(data)) << "a copy of the machine";
}

TEST(AHostsData, MayMoveToANewDiskAfterACleanStop)
{
    auto notes = notes_of_last_writer();
    notes.closed(*Transactions::parse("0-1-60"));
    EXPECT_TRUE(notes.recognises(data_in("new", "0-1-60")));
    EXPECT_FALSE(notes.recognises(data_in("new", "0-1-59")));
}

TEST(AHostsData, MayMoveToANewDiskAfterAShutdownByHand)
{
    const auto notes = notes_of_last_writer();
    EXPECT_TRUE(notes.recognises(data_in("new", "0-1-60"), true));
    EXPECT_FALSE(notes.recognises(data_in("new", "0-1-49"), true));
}

TEST(AHostsData, IsRecognisedAgainWhenTheRightDiskIsAttached)
{
    auto notes = notes_of_last_writer();
    for (int starts = 0; starts < 2; ++starts) {
        start_with(notes, data_in("new", ""), PartInTerm::writer);
        EXPECT_FALSE(notes.report().knows_data);
        EXPECT_EQ(notes.doubt(), "unknown");
    }
    start_with(notes, data_in("old", "0-1-60"), PartInTerm::writer);
    EXPECT_TRUE(notes.report().knows_data);
    EXPECT_EQ(notes.doubt(), "");
}

TEST(AReplicaWithoutNotes, IsUnprovenUntilItHasWhatAWriterHad)
{
    HostNotes notes;
    const auto data = data_in("old", "0-1-50");
    for (int starts = 0; starts < 2; ++starts) {
        start_with(notes, data, PartInTerm::replica);
        EXPECT_EQ(notes.doubt(), "unknown");
        notes.server_ended("first");
    }
    notes.accepts_data(data, *Transactions::parse("0-1-70"), true);
    EXPECT_EQ(notes.doubt(), "0-1-70");
    EXPECT_EQ(NotesReport::parse(notes.report().to_text()), (NotesReport{true, true}));
}

TEST(AFormerWriter, DoubtsItsRelayLogIfTheNextWriterCountedOnIt)
{
    for (const auto part : {PartInTerm::replica, PartInTerm::other}) {
        auto notes = notes_of_last_writer();
        notes.server_started(
            {.boot = "second",
             .durability = Durability::lossless,
             .doubts_relay_log = true,
             .part = part});
        EXPECT_EQ(notes.unproven.has_value(), part == PartInTerm::replica);
    }
}

TEST(TheNotesOfAnEarlierVersion, VouchForTheDataAsTheyDid)
{
    HostNotes replica;
    replica.unsynced.relay_log = "/var/lib/mysql";
    HostNotes writer;
    writer.term.move = 3;
    EXPECT_TRUE(replica.recognises(data_in("old", "0-1-50")));
    EXPECT_TRUE(writer.recognises(data_in("old", "0-1-50")));
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/note_store.h"

#include <gtest/gtest.h>

namespace mmm::mysql {
namespace {

model::Transactions noted(std::string_view position)
{
    return *model::Transactions::parse(position);
}

model::WriterRecord term_numbered(std::uint64_t move)
{
    model::WriterRecord record;
    record.move = move;
    return record;
}

TEST(TheNotesOfAHost, AreReadAsTheyWereWritten)
{
    model::HostNotes notes;
    EXPECT_TRUE(parse_notes(print_notes(notes)) == notes);
    model::WriterRecord record;
    record.move = 4;
    record.writer = "db1";
    notes.term = {
        4, record, true, "boot", "/log/bin", true, "whole", "recovered", true, true, "db2"};
    notes.has_lost_own = notes.has_other_data = true;
    notes.rolled_back = noted("0-1-9");
    notes.crashed_log = {"/log/bin.000002", "/copies/bin.000002"};
    notes.running_in_boot = "boot";
    notes.unsynced = {"/log", "/relay", true};
    notes.has_crashed = true;
    notes.last_gap = *model::MariadbPosition::parse("0-1-999999999");
    notes.data = {"db1", "files", noted("0-1-8"), true, 1000, true, "bin.000002", "%01%02"};
    notes.unproven = {noted("0-1-7"), model::Transactions()};
    notes.harmless = {"7-2-1", noted("7-2-1"), noted("0-1-5"), noted("8-3-2")};
    notes.quarantine = {"db1 has more", "boot"};
    notes.link_tls = {"/ca.pem", "/authorities", "/cert.pem", "/key.pem", true};
    EXPECT_TRUE(parse_notes(print_notes(notes)) == notes);
}

TEST(TheNotesOfTheFirstRelease, TellOfAWriterWhoseLogCanBeRolledBack)
{
    const auto notes = parse_notes({{{"log_base", "/var/lib/mysql/binlog"}}, {}, {}, {}});
    EXPECT_TRUE(notes.term.is_last && notes.term.can_roll_back);
    EXPECT_EQ(notes.term.log, "/var/lib/mysql/binlog");
    EXPECT_FALSE(notes.has_all_written_in(term_numbered(0), "mark"));
}

TEST(TheNotesOfTheSecondRelease, AreWrittenAgainAsTheyWereRead)
{
    const NoteFiles files{
        {{"log_base", ""}, {"move", "3"}, {"whole_data", "mark"}, {"taken_back", "0-1-9"}},
        {{"boot", "first"}, {"had", "unknown"}, {"goal", "none"}},
        {{"compared", "7-2-1"}, {"harmless", "7-2-1"}},
        {}};
    const auto notes = parse_notes(files);
    EXPECT_TRUE(notes.has_all_written_in(term_numbered(3), "mark"));
    EXPECT_TRUE(notes.has_lost_power("second"));
    const auto again = print_notes(notes);
    EXPECT_EQ(again.binlog, files.binlog);
    EXPECT_EQ(again.power, files.power);
    EXPECT_EQ(again.own, files.own);
    EXPECT_TRUE(again.host.empty());
}

TEST(NotesOnDisk, WithADamagedGtidSetLetNoGtidBeReused)
{
    NoteFiles files;
    files.binlog["taken_back"] = "0-1-";
    EXPECT_TRUE(parse_notes(files).must_leave_gap({}));
}

} // namespace
} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/gtid/transactions.h"
#include "lib/model/term/terms.h"
#include "tests/unit/model/history/a_history.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

WriterRecord full()
{
    WriterRecord record;
    record.move = 12;
    record.writer = "M2";
    record.identity = {2, "00000000-0000-0000-0000-000000000002"};
    record.durability = Durability::lossless;
    record.opened = *Transactions::parse("0-1-100,1-2-7");
    record.opened_place = {"binlog.000003", 1234};
    record.former = "M1";
    record.former_place = {"binlog.000009", 4};
    record.opened_at_ms = 1795272818379;
    record.absent = {"slave1", "slave2"};
    record.events = std::vector<std::string>{"app.purge", "app.a,b;c=d %"};
    record.is_written_first = true;
    record.possible_loss = {"M1 does not answer; it may have more", "another, with a comma"};
    record.accepted_loss = {"by root on M2"};
    record.strangers = "a replica outside the cluster (10.0.0.9) acknowledges commits";
    record.broken_log = "binlog_ignore_db=app";
    record.unreplicated = *Transactions::parse("0-1-104");
    record.whole_data = "2049:1311";
    record.has_unsynced_commits = true;
    record.note_departure("db3.example.com", *Transactions::parse("0-2-120,1-2-9"));
    record.note_departure("db4", record.opened);
    return record;
}

TEST(ARecordOfAWriter, IsReadBackAsItWasWritten)
{
    const auto text = full().to_text();
    EXPECT_EQ(text.find_first_of(" \n\""), std::string::npos) << text;
    const auto read = WriterRecord::parse(text);
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(*read, full());
}

TEST(ARecordOfAWriter, JudgesADepartureByPositionsAlsoPastABillion)
{
    WriterRecord term;
    term.identity.server_id = 1;
    term.opened = *Transactions::parse("0-2-999999900");
    const auto agrees = [&](const char* had) {
        return term.agrees_with_departure("s1", *Transactions::parse(had));
    };
    term.replica("s1").may_acknowledge = true;
    EXPECT_TRUE(agrees("0-1-1000000005")) << "the host has recorded that itself";
    EXPECT_FALSE(agrees("0-1-999999800"));
    EXPECT_FALSE(agrees("0-2-999999905")) << "the writer before has lost those";
    term.note_departure("s1", *Transactions::parse("0-1-1000000020"));
    EXPECT_TRUE(agrees("0-1-1000000020"));
    EXPECT_FALSE(agrees("0-1-999999950"));
    term.replica("s1").may_acknowledge = true;
    EXPECT_FALSE(agrees("0-1-1000000020"));
    EXPECT_TRUE(agrees("0-1-2000000003"));
}

TEST(ARecordOfAWriter, OfVersion050KnowsADepartureByItsCount)
{
    const auto term = WriterRecord::parse(
        "move=2;writer=m1;durability=lossless;opened=0-2-9;replicas=s1/off/50/3/");
    ASSERT_TRUE(term) << term.error().message;
    EXPECT_TRUE(term->agrees_with_departure("s1", *Transactions::parse("0-1-50")));
    EXPECT_FALSE(term->agrees_with_departure("s1", *Transactions::parse("0-1-49")));
}

TEST(ARecordOfAWriter, OfTheVeryFirstOneHasLittleToTell)
{
    WriterRecord first;
    first.move = 1;
    first.writer = "M1";
    const auto read = WriterRecord::parse(first.to_text());
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(*read, first);
    EXPECT_FALSE(read->events.has_value());
}

TEST(ARecordOfAWriter, KnowsNoEventsFromNobodyKnows)
{
    auto record = full();
    record.events = std::vector<std::string>{};
    EXPECT_EQ(WriterRecord::parse(record.to_text())->events, record.events);
}

TEST(ARecordOfAWriter, OfALaterVersionMayHaveMoreFields)
{
    EXPECT_EQ(*WriterRecord::parse(full().to_text() + ";colour=blue"), full());
}

TEST(ARecordOfAWriter, ThatIsGarbledIsAnError)
{
    for (const char* text :
         {"",
          "move=x;writer=M1;durability=lossless",
          "move=1;writer=;durability=lossless",
          "move=1;writer=M1;durability=some",
          "move=1;writer=M1;durability=lossless;opened=0-1",
          "move=1;writer=M1;durability=lossless;opened_place=binlog"}) {
        const auto read = WriterRecord::parse(text);
        ASSERT_FALSE(read) << text;
        EXPECT_EQ(read.error().code, Errc::malformed_input) << text;
    }
}

TEST(ARecordOfAWriter, FollowsDirectlyOnTheMoveBefore)
{
    auto last = full();
    last.move = 11;
    last.writer = "M1";
    last.opened_at_ms -= 1000;
    EXPECT_TRUE(follows_directly(full(), last));

    auto older = last;
    older.move = 10;
    EXPECT_FALSE(follows_directly(full(), older));
    auto of_another_cluster = last;
    of_another_cluster.opened_at_ms += 2000;
    EXPECT_TRUE(follows_directly(full(), of_another_cluster)) << "clocks order no terms";
    auto of_a_release = full();
    of_a_release.is_written_first = false;
    EXPECT_FALSE(follows_directly(of_a_release, of_another_cluster));
    auto after_somebody_else = last;
    after_somebody_else.writer = "M3";
    EXPECT_FALSE(follows_directly(full(), after_somebody_else));
}

TEST(ARecordOfAWriter, IsWrittenAgainWhenTheConfigurationIsOfTheTimeBefore)
{
    auto own = full();
    own.durability = Durability::lossless;
    auto before = own;
    before.move = own.move - 1;
    before.writer = "M1";

    const auto again = term_to_record_again(own, {{before}, {own}});
    ASSERT_TRUE(again);
    EXPECT_EQ(again->move, own.move);
    EXPECT_EQ(again->durability, Durability::available) << "its doubts are unknown";
    EXPECT_FALSE(term_to_record_again(own, {{before, own}}));
    EXPECT_FALSE(term_to_record_again(before, {{own}})) << "a later term stays the last";
    EXPECT_TRUE(term_to_record_again(own, {})) << "somebody has removed the records";
}

TEST(APlaceInALog, IsOrderedByFileNumberThenPosition)
{
    const LogPlace early{"binlog.999999", 900};
    const LogPlace late{"binlog.1000000", 4};
    EXPECT_LT(early, late);
    EXPECT_LT((LogPlace{"binlog.000002", 4}), (LogPlace{"binlog.000002", 5}));
    EXPECT_EQ(*LogPlace::parse("binlog.000002:5"), (LogPlace{"binlog.000002", 5}));
    EXPECT_FALSE(LogPlace::parse("binlog.000002"));
    EXPECT_FALSE(LogPlace::parse(":5"));
}

WriterRecord of_move(std::uint64_t number)
{
    auto record = full();
    const auto history = a_history();
    for (const auto& entry : history) {
        if (const auto* move = std::get_if<MoveEntry>(&entry);
            move != nullptr && move->number == number) {
            record.move = number;
            record.writer = move->to;
            record.opened_at_ms = move->time_ms;
        }
    }
    return record;
}

TEST(ARecordBehindAnother, IsTheLastMoveOfTheHistory)
{
    const auto behind = record_behind(of_move(1), a_history());
    ASSERT_TRUE(behind);
    EXPECT_EQ(behind->move, 3U);
    EXPECT_EQ(behind->writer, "M1");
    EXPECT_EQ(behind->former, "M2");
    EXPECT_EQ(behind->opened.to_text(), "0-1-4");
    EXPECT_EQ(behind->durability, full().durability);
    EXPECT_EQ(behind->events, full().events);
    EXPECT_TRUE(behind->absent.empty());
}

TEST(ARecordBehindAnother, IsNoneWhenTheRecordIsTheLastMove)
{
    EXPECT_FALSE(record_behind(of_move(3), a_history()));
}

TEST(ARecordBehindAnother, IsNoEarlierMoveWithAHigherNumber)
{
    auto record = of_move(2);
    record.opened_at_ms = of_move(3).opened_at_ms + 1000;
    MoveEntry again;
    again.number = record.move;
    again.to = record.writer;
    again.time_ms = record.opened_at_ms;
    auto history = a_history();
    history.emplace_back(again);
    EXPECT_FALSE(record_behind(record, history));
}

TEST(ARecordBehindAnother, IsNoneInTheHistoryOfAnotherCluster)
{
    auto other = of_move(1);
    other.opened_at_ms += 1;
    EXPECT_FALSE(record_behind(other, a_history()));
    other = of_move(1);
    other.writer = "M3";
    EXPECT_FALSE(record_behind(other, a_history()));
    EXPECT_FALSE(record_behind(of_move(1), {}));
}

TEST(ARecordBehindAnother, WithoutGtidHasThePlaceWhereItOpened)
{
    auto history = a_history();
    auto last = std::get<MoveEntry>(history.front());
    last.number = 4;
    last.opened_at = "binlog.000001:158";
    history.emplace_back(last);
    const auto behind = record_behind(of_move(1), history);
    ASSERT_TRUE(behind);
    EXPECT_TRUE(behind->opened.empty());
    EXPECT_EQ(behind->opened_place, (LogPlace{"binlog.000001", 158}));
}

WriterRecord told_at(std::uint64_t move, std::int64_t opened_at_ms)
{
    WriterRecord told;
    told.move = move;
    told.writer = "M2";
    told.opened_at_ms = opened_at_ms;
    return told;
}

TEST(AnOpening, IsNewBehindTheLastMoveOfTheHistory)
{
    const auto last = of_move(3);
    EXPECT_TRUE(is_new_opening(told_at(4, last.opened_at_ms + 1000), a_history()));
    EXPECT_TRUE(is_new_opening(told_at(4, last.opened_at_ms - 1000), a_history()))
        << "the clocks of two hosts differ";
    EXPECT_TRUE(is_new_opening(told_at(1, last.opened_at_ms + 1000), a_history()))
        << "an operator removed the records, and numbers begin anew";
    EXPECT_TRUE(is_new_opening(told_at(1, 0), {}));
}

TEST(AnOpening, ThatTheHistoryHasIsNotNew)
{
    EXPECT_FALSE(is_new_opening(of_move(2), a_history()))
        << "it was the writer before the last one";
    EXPECT_FALSE(is_new_opening(of_move(3), a_history()));
}

} // namespace
} // namespace mmm::model

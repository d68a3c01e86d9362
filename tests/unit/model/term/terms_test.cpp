// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/terms.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

WriterRecord record(std::uint64_t move, const std::string& writer, std::int64_t opened_at_ms)
{
    WriterRecord record;
    record.move = move;
    record.writer = writer;
    record.opened_at_ms = opened_at_ms;
    return record;
}

TEST(TheLaterRecord, HasTheHigherNumber)
{
    EXPECT_EQ(later_of(record(3, "m1", 100), record(2, "m2", 200))->writer, "m1");
    EXPECT_EQ(later_of(record(2, "m2", 200), record(3, "m1", 100))->writer, "m1");
    EXPECT_EQ(later_of(std::nullopt, record(1, "m1", 100))->writer, "m1");
    EXPECT_EQ(later_of(record(1, "m1", 100), std::nullopt)->writer, "m1");
}

TEST(TheLaterRecord, IsTheOneOfTheLaterOpeningWhereTheNumbersAreEqual)
{
    EXPECT_EQ(later_of(record(2, "m1", 100), record(2, "m2", 200))->writer, "m2");
    EXPECT_EQ(later_of(record(2, "m2", 200), record(2, "m1", 100))->writer, "m2");
}

WriterRecord written_first(std::uint64_t move, const std::string& writer, std::int64_t at_ms = 0)
{
    auto term = record(move, writer, at_ms);
    term.is_written_first = true;
    return term;
}

TEST(TheLastTerm, GoesByNumbersWhateverTheClocksSay)
{
    EXPECT_FALSE(Terms{}.last());
    EXPECT_EQ(
        (Terms{{written_first(4, "m1", 100), written_first(3, "m2", 900)}}.last()->writer), "m1");
}

TEST(TheLastTerm, MayBeOneThatAReleasedVersionHasOnlyToldOf)
{
    EXPECT_EQ((Terms{{written_first(4, "m1")}, {record(5, "m2", 0)}}.last()->writer), "m2");
    // Such an opening is of records that an operator has removed.
    EXPECT_EQ((Terms{{written_first(1, "m1")}, {written_first(5, "m2")}}.last()->writer), "m1");
}

TEST(AForgottenTerm, IsTheLatestOpeningBehindTheLastRecord)
{
    const auto m1 = written_first(4, "m1");
    EXPECT_EQ(
        (Terms{{m1}, {written_first(5, "m2"), m1}}.forgotten({})),
        without_promises(written_first(5, "m2")));
    EXPECT_EQ((Terms{{}, {m1}}.forgotten({})), without_promises(m1));
    EXPECT_FALSE((Terms{{m1}, {m1, written_first(3, "m2")}}.forgotten({})));
    EXPECT_FALSE((Terms{{m1}, {record(5, "m2", 0)}}.forgotten({}))) << "last() has that term";
}

TEST(AForgottenTerm, IsRecordedAgainByItsWriterAboveAllItsVersions)
{
    auto own = written_first(4, "m1");
    own.durability = Durability::lossless;
    own.revision = 1;
    EXPECT_FALSE(term_to_record_again(own, {{own}}, {own.mark()}));
    EXPECT_FALSE(term_to_record_again(own, {}, {{5, 1, "m2"}})) << "another host has opened since";
    for (const auto& left : {Terms{}, Terms{{own}}, Terms{{written_first(3, "m2")}}}) {
        const auto again = term_to_record_again(own, left, {{4, 7, "m1"}}).value();
        EXPECT_EQ(again.mark(), (TermMark{4, 8, "m1"}));
        EXPECT_EQ(again.durability, Durability::available);
    }
}

TEST(TheNextNumber, IsAboveEveryRecordOpeningAndMove)
{
    MoveEntry move;
    move.number = 9;
    EXPECT_EQ(Terms{}.next_number({}), 1U);
    EXPECT_EQ((Terms{{record(4, "m1", 0)}, {record(5, "m2", 0)}}.next_number({})), 6U);
    EXPECT_EQ((Terms{{record(4, "m1", 0)}}.next_number({move})), 10U);
}

TEST(AllTermsAreOnRecord, OnlyWhenEachMasterIsKnownToRecordFirst)
{
    const auto m1 = written_first(4, "m1");
    const auto m2 = written_first(3, "m2");
    EXPECT_TRUE((Terms{{m1, m2}}.are_written_first({"m1", "m2"})));
    EXPECT_FALSE((Terms{{m1}}.are_written_first({"m1", "m2"})));
    EXPECT_FALSE((Terms{{m1, record(3, "m2", 0)}}.are_written_first({"m1", "m2"})));
    EXPECT_FALSE((Terms{{m1, m2}, {record(5, "m2", 0)}}.are_written_first({"m2"}))) << "downgraded";
}

TEST(ALossThatNoHistoryHas, GoesToTheNextTerm)
{
    auto last = written_first(4, "m1");
    last.possible_loss = {"m2 does not answer"};
    auto next = written_first(5, "m2");
    MoveEntry told;
    told.number = 4;
    told.to = "m1";
    inherit_untold_losses(next, last, {told});
    EXPECT_TRUE(next.possible_loss.empty());
    inherit_untold_losses(next, last, {});
    inherit_untold_losses(next, last, {});
    EXPECT_EQ(next.possible_loss, last.possible_loss);
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/cluster_restore_plan.h"
#include "lib/tools/model/copies/data_files.h"
#include "lib/tools/model/copies/log_sorter.h"
#include "lib/tools/model/copies/replay_course.h"
#include "lib/tools/model/copies/restore_plan.h"
#include "lib/tools/model/copies/split_marks.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace archive_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

const std::string uuid = "3e11fa47-71ca-11e1-9e33-c80aa9429562";

Transactions at(const std::string& text)
{
    return *Transactions::parse(text);
}

LoggedTransaction logged(std::uint32_t server, std::uint64_t number, std::int64_t time = 0)
{
    const GtidRange one{0, server, number, number};
    return {.gtid = Transactions::up_to(to_position(one)), .numbers = one, .time = time};
}

LoggedTransaction of_mysql(int number)
{
    return {
        .gtid = at(uuid + ":" + std::to_string(number)),
        .predecessor = at(uuid + ":" + std::to_string(number - 1))};
}

Backup taken(std::int64_t time, const std::string& position)
{
    Backup backup;
    backup.name = std::to_string(1000 + time); // names are in the order of time
    backup.taken_at = time;
    backup.position.transactions = at(position);
    return backup;
}

/// A piece every hundred seconds.
struct AnArchive : ArchiveIndex {
    AnArchive& add(const std::string& before, GtidRange run, PieceLink link = PieceLink::next)
    {
        pieces.push_back(
            {.number = pieces.size() + 1,
             .link = pieces.empty() ? PieceLink::fresh : link,
             .since = until,
             .until = until + 100,
             .before = at(before),
             .after = Transactions::up_to(to_position(run)),
             .runs = {run},
             .file = {.name = "a; b=c"}});
        until += 100;
        return *this;
    }

    AnArchive& restore(const std::string& position, std::uint64_t parent)
    {
        add(position, {}, PieceLink::restored);
        pieces.back() = {
            pieces.size(),
            PieceLink::restored,
            parent,
            until - 100,
            until,
            at(position),
            at(position)};
        return *this;
    }
};

/// "BACKUP: PIECE PIECE", or the refusal.
std::string
planned(const std::vector<Backup>& backups, const ArchiveIndex& archive, RestoreEnd end = {})
{
    const auto plan =
        plan_restore(backups, archive, {.end = std::move(end)}, [](std::int64_t time) {
            return std::to_string(time);
        });
    if (!plan) {
        return plan.error().message;
    }
    auto text = std::to_string(plan->chain.back().taken_at) + ":";
    for (const auto& each : plan->pieces) {
        text += " " + std::to_string(each.piece.number);
    }
    return text;
}

AnArchive three_pieces()
{
    return AnArchive()
        .add("0-1-10", {0, 1, 11, 20})
        .add("0-1-20", {0, 1, 21, 30})
        .add("0-1-30", {0, 2, 31, 40});
}

TEST(TheIndexOfAnArchive, IsReadAsItIsWritten)
{
    const ArchiveIndex index = three_pieces().restore("0-1-25", 2);
    EXPECT_EQ(*ArchiveIndex::parse(index.to_text()), index);
    EXPECT_FALSE(ArchiveIndex::parse(index.to_text().substr(0, 300)));
    EXPECT_EQ(ArchiveIndex::parse("format=2").error().code, Errc::unsupported);
}

TEST(ARestore, BeginsWithTheLastBackupBeforeItsEnd)
{
    const std::vector backups{taken(50, "0-1-15"), taken(150, "0-1-25")};
    EXPECT_EQ(planned(backups, three_pieces()), "150: 2 3");
    EXPECT_EQ(planned(backups, three_pieces(), {.time = 151}), "150: 2");
    EXPECT_EQ(planned(backups, three_pieces(), {.time = 150}), "50: 1 2");
    EXPECT_EQ(planned(backups, three_pieces(), {.transactions = at("0-2-31")}), "150: 2 3");
    EXPECT_THAT(restorable_spans(backups, three_pieces()), ElementsAre(RestorableSpan{51, 300}));
    EXPECT_EQ(first_needed_piece({backups.back()}, three_pieces()), 2U);
}

TEST(ArchivedLogs, StayForABackupWhoseClockWasAhead)
{
    EXPECT_EQ(first_needed_piece({taken(9000, "0-2-35")}, three_pieces().restore("0-1-25", 2)), 3U);
}

TEST(ARestore, IsRefusedWhereTheArchiveDoesNotGo)
{
    const std::vector backups{taken(50, "0-1-15")};
    EXPECT_THAT(
        planned(backups, three_pieces(), {.time = 301}), HasSubstr("end at 300, before 301"));
    EXPECT_THAT(
        planned(backups, three_pieces(), {.transactions = at("0-1-35")}),
        HasSubstr("do not have 0-1-35"));
    EXPECT_THAT(planned(backups, {}, {.time = 60}), HasSubstr("no binary logs are archived"));
    EXPECT_THAT(planned({taken(50, "0-1-5")}, three_pieces()), HasSubstr("have a hole"));
    EXPECT_THAT(
        restorable_spans(backups, three_pieces(), {3}), ElementsAre(RestorableSpan{51, 200}));
}

TEST(ARestore, TakesNoBackupWithWhatWasWithdrawnOrQuarantined)
{
    const auto archive = AnArchive().add("0-1-10", {0, 1, 11, 20}).add("0-1-17", {0, 2, 18, 30});
    auto apart = taken(70, "0-1-16");
    apart.is_apart = true;
    EXPECT_EQ(planned({taken(50, "0-1-15"), apart, taken(90, "0-1-19")}, archive), "50: 1 2");
    const auto line = lines_of(archive).back();
    EXPECT_TRUE(line.steps.front().withdrawals.leave(at("0-1-17")));
    EXPECT_FALSE(line.steps.front().withdrawals.leave(at("0-1-18")));
}

TEST(ARestore, TakesTheLineOfItsTimeWhenNumbersWereGivenTwice)
{
    const auto archive = three_pieces().restore("0-1-18", 1).add("0-1-18", {0, 1, 19, 50});
    const std::vector backups{taken(50, "0-1-15"), taken(150, "0-1-25")};
    EXPECT_EQ(planned(backups, archive), "50: 1 5");
    EXPECT_EQ(planned(backups, archive, {.time = 250}), "150: 2 3");
    EXPECT_THAT(
        planned(backups, archive, {.time = 350}), HasSubstr("before the cluster was restored"));
    EXPECT_THAT(
        restorable_spans(backups, archive),
        ElementsAre(RestorableSpan{51, 300}, RestorableSpan{401, 500}));
}

TEST(TheLogOfANewWriter, WithdrawsWhatItLacksAlsoWhenTheOldOneWritesAgain)
{
    const ArchiveIndex archive = AnArchive().add("0-1-10", {0, 1, 11, 13});
    const auto line = lines_of(archive).back();
    EXPECT_EQ(first_file_to_read(line, {at("0-1-5"), at("0-1-10"), at("0-2-12")}), 1U);
    LogSorter sorter(line, at("0-1-10"), std::nullopt);
    EXPECT_EQ(sorter.sort(logged(1, 11)), LogSorter::Sort::archived);
    EXPECT_EQ(sorter.sort(logged(2, 12)), LogSorter::Sort::wanted);
    EXPECT_EQ(sorter.sort(logged(1, 13)), LogSorter::Sort::wanted);
    EXPECT_EQ(sorter.before().to_text(), "0-1-11");
    EXPECT_EQ(sorter.withdrawn(), "0-1-13");
    EXPECT_FALSE(sorter.leaves_hole());
}

TEST(TheLogOfANewWriter, IsNotTakenForArchivedWhenItGivesNumbersAgain)
{
    const ArchiveIndex archive = AnArchive().add("0-1-10", {0, 1, 11, 13});
    const auto line = lines_of(archive).back();
    LogSorter sorter(line, at("0-1-11"), std::nullopt);
    EXPECT_EQ(sorter.sort(logged(1, 12, 5000)), LogSorter::Sort::wanted);
    LogSorter by_hand(line, {}, std::nullopt);
    EXPECT_EQ(by_hand.sort(logged(2, 20)), LogSorter::Sort::wanted);
    EXPECT_TRUE(by_hand.leaves_hole());
}

TEST(TheLogOfMysql, KeepsWhatIsNotCommittedForTheNextRun)
{
    const ArchiveLine none;
    LogSorter sorter(none, {}, at(uuid + ":1-2"));
    EXPECT_EQ(sorter.sort(of_mysql(2)), LogSorter::Sort::wanted);
    EXPECT_EQ(sorter.sort(of_mysql(3)), LogSorter::Sort::uncommitted);
    EXPECT_EQ(sorter.before(), at(uuid + ":1"));
}

TEST(AReplay, TakesAGapOfTheWriterAndNoOtherJump)
{
    ReplayCourse course(taken(0, "0-1-10"), {}, ReplayCourse::Logs::loose);
    EXPECT_FALSE(*course.takes(logged(1, 10)));
    EXPECT_TRUE(*course.takes(logged(1, 11)));
    EXPECT_THAT(
        course.takes(logged(1, 13)).error().message, HasSubstr("after 0-1-11 up to 0-1-12"));
    EXPECT_TRUE(*course.takes(logged(2, 1'000'000'000)));
    EXPECT_EQ(course.count(), 2U);
}

TEST(AReplay, OfMysqlTakesAnyOrderAndNoHole)
{
    ReplayCourse course(taken(0, uuid + ":1-2"), {}, ReplayCourse::Logs::loose);
    EXPECT_TRUE(*course.takes(of_mysql(4)));
    EXPECT_THAT(course.check_end().error().message, HasSubstr(uuid + ":3"));
    EXPECT_TRUE(*course.takes(of_mysql(3)));
    EXPECT_TRUE(course.check_end());
}

TEST(AReplay, HasToSeeItsEnd)
{
    ReplayCourse course(taken(0, "0-1-10"), {.time = 100}, ReplayCourse::Logs::loose);
    EXPECT_TRUE(*course.takes(logged(1, 11, 99)));
    EXPECT_FALSE(course.check_end());
    EXPECT_FALSE(*course.takes(logged(1, 12, 100)));
    EXPECT_TRUE(course.check_end());
    ReplayCourse other(
        taken(0, "0-1-10"), {.transactions = at("0-2-11")}, ReplayCourse::Logs::loose);
    EXPECT_TRUE(*other.takes(logged(1, 11)));
    EXPECT_THAT(
        other.check_end().error().message, HasSubstr("do not have the requested GTID set 0-2-11"));
}

TEST(TheFilesOfAHost, AreThoseThatNoServerMakesForItsData)
{
    for (const auto* name : {"ca.pem", "mysqld-auto.cnf", "keyring", "keys.enc", "dump.sql"}) {
        EXPECT_TRUE(belongs_to_host(name)) << name;
    }
    for (const auto* name :
         {"ibdata1",
          "undo_001",
          "auto.cnf",
          "b.000001",
          "b.state",
          "master.info",
          "#ib_16384_0.dblwr",
          "aria_log.00000001"}) {
        EXPECT_FALSE(belongs_to_host(name)) << name;
    }
}

TEST(ACopyOfTables, MayHaveMoreAndNotLess)
{
    EXPECT_TRUE(compare_tables({"a/t.frm"}, {"a/t.frm", "a/u.frm"}));
    EXPECT_THAT(
        compare_tables({"a/t.MYD", "a/t.MYI", "b/db.opt"}, {}).error().message,
        HasSubstr("has: a.t, b;"));
}

TEST(ABackupOfAnotherCluster, IsRefusedWithTheCommandThatAdoptsIt)
{
    const auto checked = check_backup_mark("theirs", {"ours"}, false, "the command");
    ASSERT_FALSE(checked);
    EXPECT_THAT(checked.error().message, HasSubstr("belongs to another cluster"));
    EXPECT_THAT(checked.error().message, HasSubstr("type: the command"));
    EXPECT_TRUE(check_backup_mark("theirs", {"ours", "theirs"}, true, ""));
}

TEST(ABackupOfAnotherCluster, MayFillANewClusterButNotFollowItsWriter)
{
    EXPECT_TRUE(check_backup_mark("theirs", {}, false, ""));
    EXPECT_FALSE(check_backup_mark("theirs", {}, true, ""));
}

TEST(ABackupWithAnotherMarkThanTheArchive, IsRestoredWithItOnlyIfTheClusterHasBothMarks)
{
    AnArchive archive;
    archive.add("0-1-10", {0, 1, 11, 20}).cluster = "first";
    auto backup = taken(50, "0-1-15");
    backup.cluster = "second";
    const auto restores = [&](const std::vector<std::string>& marks) {
        const auto time_text = [](std::int64_t time) { return std::to_string(time); };
        return plan_restore(
                   with_mark_of_archive({backup}, archive, marks),
                   archive,
                   {.end = {.time = 80}},
                   time_text)
            .has_value();
    };
    EXPECT_TRUE(restores({"first", "second"}));
    EXPECT_FALSE(restores({"first"}));
    EXPECT_FALSE(restores({"second"}));
    EXPECT_FALSE(restores({}));
}

TEST(ABackupWithAnotherMarkThanTheArchive, MayBeOfTheSameClusterOnlyIfBothBeganTogether)
{
    AnArchive archive;
    archive.until = 1797562700; // the first piece ends at 2026-12-18 03:00:00 UTC
    archive.add("0-1-10", {0, 1, 11, 20}).cluster = "first";
    auto backup = taken(archive.until + 7200, "0-1-15");
    backup.cluster = "second";
    backup.first_name = "20261218T030001Z";
    EXPECT_TRUE(may_have_split_marks(backup, archive));
    backup.first_name = "20261218T040001Z";
    EXPECT_FALSE(may_have_split_marks(backup, archive));
}

} // namespace archive_test
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Real servers are compared in tests/cluster/test_compare.py.
#include "lib/tools/model/compare/comparison_report.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

const StoredTable two_part_key{
    .name = {"shop", "lines"}, .engine = "InnoDB", .key = {{"a", "int"}, {"b", "int"}}};

TEST(TheTablesInDoubt, AreThoseThatDifferedOrThatACrashCanHaveChanged)
{
    const StoredTable visits{.name = {"shop", "visits"}, .engine = "MyISAM"};
    TablesInDoubt after_crash;
    after_crash.add(std::nullopt, UncheckedTables{1, {"shop.other"}});
    EXPECT_TRUE(after_crash.has(visits));
    EXPECT_FALSE(after_crash.has(two_part_key));
    after_crash.add(std::nullopt, UncheckedTables{1, {}, true});
    EXPECT_TRUE(after_crash.has(two_part_key)) << "the commits were not synced";

    TablesInDoubt differed;
    differed.add(LastComparison{1, "M1", DataResult::differs, {"shop.lines"}}, std::nullopt);
    EXPECT_TRUE(differed.has(two_part_key));
    EXPECT_FALSE(differed.has(visits));
    differed.add(LastComparison{1, "M1", DataResult::differs, {}, true}, std::nullopt);
    EXPECT_TRUE(differed.has(visits)) << "the record does not name all that differed";
}

TEST(TheTablesInDoubt, IncludeSequencesMemoryTablesAndThoseOfTheLastDdl)
{
    const StoredTable numbers{.name = {"shop", "ids"}, .engine = "InnoDB", .is_sequence = true};
    const StoredTable carts{.name = {"shop", "carts"}, .engine = "MEMORY"};
    const StoredTable with_dash{.name = {"shop", "old-lines"}, .engine = "InnoDB"};
    const auto those_of = [&](const UncheckedTables& crash) {
        TablesInDoubt in_doubt;
        in_doubt.add(std::nullopt, crash);
        std::string names;
        for (const auto& table : {numbers, carts, with_dash, two_part_key}) {
            names += in_doubt.has(table) ? table.name.name + " " : "";
        }
        return names;
    };
    EXPECT_EQ(those_of({.tables = {}, .has_sequences = true}), "ids ");
    EXPECT_EQ(those_of({.tables = {}, .emptied = {"shop.other"}}), "carts ");
    EXPECT_EQ(those_of({.tables = {}, .altered = {"shop.lines"}}), "lines ");
    EXPECT_EQ(those_of({.tables = {}, .altered = {"shop.old@002dlines"}}), "old-lines ");
}

TEST(AMemoryTableThatDiffers, KeepsOnlyItsOwnDoubt)
{
    const UncheckedTables crash{.at = 7, .tables = {"shop.visits"}, .emptied = {"shop.carts"}};
    HostComparison found{"M2"};
    EXPECT_EQ(doubts_after_comparison(crash, {}, {found}), std::nullopt);
    found.covers_memory = false;
    const auto left = doubts_after_comparison(crash, {}, {found}).value_or(crash);
    EXPECT_FALSE(left.is_of_crash());
    EXPECT_EQ(UncheckedTables::parse(left.to_text()), left);
    found.covers_crash = false;
    EXPECT_EQ(doubts_after_comparison(crash, {}, {found}), crash);
}

TEST(ARangeOfKeys, IsSpelledOutForTheIndex)
{
    EXPECT_EQ(
        range_condition(two_part_key, {{"1", "2"}, {"3", "4"}}),
        "(`a` > 1 OR `a` = 1 AND `b` > 2) AND (`a` < 3 OR `a` = 3 AND `b` <= 4)");
    EXPECT_EQ(range_condition(two_part_key, {}), "TRUE AND TRUE");
}

TEST(RowsThatDiffer, AreJoinedWhereTheyAreNeighbours)
{
    const auto row = [](const char* b, const char* checksum) {
        return RowChecksum{{"1", b}, checksum};
    };
    const auto suspects = find_suspects(
        {row("1", "x"), row("2", "x"), row("3", "x"), row("4", "x"), row("5", "x")},
        {row("3", "x"), row("4", "y"), row("6", "x")});
    EXPECT_THAT(
        runs_of(two_part_key, suspects),
        testing::ElementsAre(
            RowRun{RowFault::missing, "a=1,b=1", "a=1,b=2", 2},
            RowRun{RowFault::other_values, "a=1,b=4", "a=1,b=4"},
            RowRun{RowFault::missing, "a=1,b=5", "a=1,b=5"},
            RowRun{RowFault::extra, "a=1,b=6", "a=1,b=6"}));
}

TEST(ADefinition, MayBePrintedDifferentlyByAnotherVersion)
{
    const SchemaObject table{{"shop", "t"}};
    const Catalog one{{{table, {{{"column a", "int"}}, {{"column a", "CURRENT_TIMESTAMP"}}}}}};
    const Catalog other{{{table, {{{"column a", "int"}}, {{"column a", "current_timestamp()"}}}}}};
    EXPECT_TRUE(compare_definitions(one, other, false).empty());
    EXPECT_EQ(compare_definitions(one, other, true).at(table), "has another definition (column a)");
    EXPECT_EQ(comparable_type("int(10) unsigned"), "int unsigned");
}

class AKnownDifference : public testing::Test {
protected:
    [[nodiscard]] LastComparison recorded() const
    {
        return comparison_to_record(before, report, host).value_or(LastComparison{});
    }

    LastComparison before{1, "M1", DataResult::differs, {"shop.a;=b", "shop.c"}};
    ComparisonReport report{.reference = "M1", .began_at = 2};
    HostComparison host{.host = "M2", .equal = {"shop.c"}};
};

TEST_F(AKnownDifference, SurvivesItsAttribute)
{
    EXPECT_EQ(LastComparison::parse(before.to_text()), before);
    EXPECT_EQ(LastComparison::parse(""), std::nullopt);
}

TEST_F(AKnownDifference, EndsWithAWholeComparison)
{
    EXPECT_EQ(recorded(), (LastComparison{2, "M1", DataResult::equal}));
}

TEST_F(AKnownDifference, LikeTheDoubtAboutInheritedDataEndsOnlyWhenEverythingIsEqual)
{
    before = {.at = 1, .reference = "M1", .is_inherited = true};
    EXPECT_EQ(LastComparison::parse(before.to_text()), before);
    EXPECT_FALSE(recorded().is_inherited);

    host.omissions.push_back({std::nullopt, "the connection was lost"});
    EXPECT_TRUE(recorded().is_inherited);
}

TEST_F(AKnownDifference, OfReusedGtidsEndsOnlyWhenEverythingIsEqual)
{
    before.differing.clear();
    before.has_reused_gtids = true;
    EXPECT_EQ(LastComparison::parse(before.to_text()), before);
    EXPECT_EQ(recorded(), (LastComparison{2, "M1", DataResult::equal}));
    host.omissions.push_back({SchemaObject{{"shop", "big"}}, "no key"});
    EXPECT_TRUE(recorded().has_reused_gtids);
    EXPECT_EQ(recorded().result, DataResult::differs);
    host.omissions.clear();
    report.is_limited = true;
    EXPECT_TRUE(recorded().has_reused_gtids);
}

TEST_F(AKnownDifference, StaysForATableThatWasNotCompared)
{
    const LastComparison rest{2, "M1", DataResult::differs, {"shop.a;=b"}};
    host.omissions.push_back({SchemaObject{{"shop", "a;=b"}}, "no key"});
    EXPECT_EQ(recorded(), rest);
    host.omissions.clear();
    report.is_limited = true;
    EXPECT_EQ(recorded(), rest);
}

TEST_F(AKnownDifference, StaysWhenTheHostIsNotReached)
{
    host = {.host = "M2", .omissions = {{std::nullopt, "its server does not run"}}};
    EXPECT_EQ(recorded(), before);
}

TEST(AComparisonOfSomeTables, DoesNotCountAsOneOfAll)
{
    EXPECT_EQ(
        comparison_to_record(
            std::nullopt,
            {.reference = "M1", .is_limited = true},
            {.host = "M2", .equal = {"shop.c"}}),
        std::nullopt);
}

TEST(WithoutAWriter, OnlyAHostInDoubtThatLacksRowsIsOutvoted)
{
    const HostComparison equal{.host = "M2"};
    HostComparison other{.host = "slave1", .differences = {DataDifference{}}, .is_in_doubt = true};
    EXPECT_EQ(agreeing_peers({equal, other}).size(), 0U);
    other.differences.front().has_fewer_rows = true;
    EXPECT_EQ(agreeing_peers({equal, other}).size(), 1U);
    EXPECT_EQ(agreeing_peers({other}).size(), 0U);
    other.is_in_doubt = false;
    EXPECT_EQ(agreeing_peers({equal, other}).size(), 0U);
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/data_standing.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;

UncheckedTables crash_with_every_doubt()
{
    return {
        .at = 100,
        .tables = {"shop.log"},
        .was_unsynced = true,
        .lost_power_at = 90,
        .has_sequences = true,
        .has_unknown_xa = true,
        .altered = {"shop.orders"},
        .emptied = {"shop.cache"}};
}

TEST(ASecondStart, KeepsEachDoubtOfTheFirst)
{
    auto expected = crash_with_every_doubt();
    expected.at = 200;
    const UncheckedTables second{.at = 200, .tables = {}};
    EXPECT_EQ(second.merged_with(crash_with_every_doubt()), expected);
}

TEST(ASecondStart, AddsTheTablesOfItsOwnLastStatements)
{
    const UncheckedTables second{.tables = {}, .altered = {"shop.items", "shop.orders"}};
    const UncheckedTables first{.tables = {}, .altered = {"shop.orders", "shop.users"}};
    EXPECT_THAT(
        second.merged_with(first).altered, ElementsAre("shop.items", "shop.orders", "shop.users"));
}

TEST(ADoubtOfData, NamesWhatACrashMayHaveChanged)
{
    auto crash = crash_with_every_doubt();
    EXPECT_THAT(describe_doubt_of_data({}, crash), HasSubstr("did not sync each commit"));
    crash.was_unsynced = false;
    EXPECT_THAT(
        describe_doubt_of_data({}, crash),
        AllOf(
            HasSubstr("shop.log"),
            HasSubstr("sequences"),
            HasSubstr("XA"),
            HasSubstr("shop.orders"),
            HasSubstr("shop.cache")));
}

TEST(ADoubtOfData, DoesNotCallACleanStartACrash)
{
    const UncheckedTables start{.tables = {}, .emptied = {"shop.cache"}};
    EXPECT_THAT(
        describe_doubt_of_data({}, start),
        AllOf(
            HasSubstr("its MEMORY tables (shop.cache) have been emptied"),
            Not(HasSubstr("crashed"))));
}

TEST(ADoubtOfData, IsTheDifferenceIfOneWasFound)
{
    LastComparison comparison{
        .reference = "M1", .result = DataResult::differs, .differing = {"a.b"}, .has_more = true};
    EXPECT_EQ(
        describe_doubt_of_data(comparison, crash_with_every_doubt()),
        "its data differs from M1 in a.b, further tables");
    comparison.has_reused_gtids = true;
    EXPECT_THAT(describe_doubt_of_data(comparison, {}), HasSubstr("has reset its binary log"));
    comparison.result = DataResult::equal;
    EXPECT_EQ(describe_doubt_of_data(comparison, {}), "");
}

} // namespace
} // namespace mmm::model

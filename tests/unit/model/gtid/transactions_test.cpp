// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/gtid/transactions.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

TEST(TransactionsOfDifferentFamilies, HaveNothingInCommon)
{
    const auto mariadb = *Transactions::parse("0-1-5");
    const auto mysql = *Transactions::parse("00000000-0000-0000-0000-000000000001:1-5");
    EXPECT_FALSE(mariadb.covers(mysql));
    EXPECT_FALSE(mysql.covers(mariadb));
    EXPECT_TRUE(mariadb.covers({}));
    EXPECT_TRUE(mysql.covers({}));
    EXPECT_EQ(mysql.beyond(mariadb), mysql.to_text());
}

TEST(TransactionsOfBothFamilies, AreCountedAndTold)
{
    const auto some = *Transactions::parse("0-1-5");
    const auto more = *Transactions::parse("0-1-9");
    EXPECT_EQ(some.missing_up_to(more), 4U);
    EXPECT_EQ(more.beyond(some), "0-1-6..9");
    EXPECT_EQ(more.count_beyond(some), 4U);
    const auto set = *Transactions::parse("00000000-0000-0000-0000-000000000001:1-5");
    const auto bigger = *Transactions::parse("00000000-0000-0000-0000-000000000001:1-9:12");
    EXPECT_EQ(set.missing_up_to(bigger), 5U);
    EXPECT_EQ(bigger.beyond(set), "00000000-0000-0000-0000-000000000001:6-9:12");
    EXPECT_EQ(bigger.count_beyond(set), 5U);
    EXPECT_TRUE(bigger.beyond_is_written_by({1, "00000000-0000-0000-0000-000000000001"}, set));
    EXPECT_FALSE(bigger.beyond_is_written_by({2, "00000000-0000-0000-0000-000000000002"}, set));
    EXPECT_TRUE(bigger.beyond_has_writes_of({1, "00000000-0000-0000-0000-000000000001"}, set));
    EXPECT_FALSE(bigger.beyond_has_writes_of({2, "00000000-0000-0000-0000-000000000002"}, set));
    EXPECT_TRUE(more.beyond_has_writes_of({1, ""}, some));
    EXPECT_FALSE(more.beyond_has_writes_of({2, ""}, some));
    EXPECT_FALSE(some.beyond_has_writes_of({1, ""}, more));
}

/// 4294967292 is the domain in which server 3 logs while it is closed, 4294967293 that of server 2.
TEST(TransactionsOfACopy, HaveNoMoreOfClosedServersThanTheWriter)
{
    const auto copy = *Transactions::parse("0-1-9,7-3-4,4294967292-3-5,4294967293-2-2");
    const auto without = [&](const std::string& writers) {
        return copy.without_closed_beyond(*Transactions::parse(writers)).to_text();
    };
    EXPECT_EQ(without("0-1-4"), "0-1-9,7-3-4");
    EXPECT_EQ(without("0-1-4,4294967292-3-2"), "0-1-9,7-3-4,4294967292-3-2");
    EXPECT_EQ(without("4294967292-3-5,4294967293-2-9"), copy.to_text());
    const auto set = *Transactions::parse("00000000-0000-0000-0000-000000000001:1-5");
    EXPECT_EQ(set.without_closed_beyond({}), set);
}

TEST(TransactionsBeyondOthers, TellWhichHostsWroteThemByThemselves)
{
    using Writers = std::vector<ServerIdentity>;
    const auto writers = [](const std::string& some, const std::string& others) {
        return Transactions::parse(some)->writers_beyond(*Transactions::parse(others));
    };
    EXPECT_EQ(writers("0-1-9,4294967292-3-5,4294967293-2-2", "0-1-4"), Writers({{3, ""}, {2, ""}}));
    EXPECT_EQ(writers("0-1-9,4294967292-3-5,4294967293-2-2", "4294967293-2-2"), Writers({{3, ""}}));
    const std::string first = "00000000-0000-0000-0000-000000000001";
    const std::string second = "00000000-0000-0000-0000-000000000002";
    EXPECT_EQ(
        writers(first + ":1-5:night:1-3," + second + ":1", second + ":1"), Writers({{0, first}}));
    EXPECT_EQ(
        writers(first + ":1-5," + second + ":1", first + ":1"), Writers({{0, first}, {0, second}}));
    EXPECT_EQ(writers("0-1-9", "0-1-9"), Writers());
}

TEST(TransactionsBeforeAGap, ReachUpToItsEnd)
{
    const auto before = [](const std::string& text, const std::string& later) {
        return Transactions::parse(text)->with_gap_before(*Transactions::parse(later)).to_text();
    };
    EXPECT_EQ(before("0-1-16,7-1-3", "0-2-1000000006,7-1-9,8-1-2"), "0-2-999999999,7-1-3");
    EXPECT_EQ(before("0-1-16", "0-1-20"), "0-1-16");
    EXPECT_EQ(before("", "0-1-1000000012"), "0-1-999999999");
    const std::string set = "00000000-0000-0000-0000-000000000001:1-5";
    EXPECT_EQ(before(set, "00000000-0000-0000-0000-000000000001:1-9"), set);
}

} // namespace
} // namespace mmm::model

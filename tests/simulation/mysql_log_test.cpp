// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a simulated MySQL server shows of its logs, and leaves on the disk, is what the agent's own
// readers take it for.
#include "lib/base/cat.h"
#include "lib/db/relay_log_scan.h"
#include "lib/model/binlog/binlog_file.h"
#include "tests/simulation/gtid_set.h"
#include "tests/simulation/log_bytes.h"
#include "tests/simulation/mysql_log.h"

#include <gtest/gtest.h>

#include <vector>

namespace simulation {

namespace {

GtidSet set_of(std::uint32_t server, const std::vector<std::uint64_t>& numbers)
{
    GtidSet set;
    for (const auto number : numbers) {
        set.add({0, server, number});
    }
    return set;
}

std::vector<Transaction> written(std::uint64_t count)
{
    std::vector<Transaction> transactions(count);
    for (std::uint64_t i = 0; i < count; ++i) {
        transactions[i].gtid = {0, 1, i + 1};
    }
    return transactions;
}

mmm::model::Transactions up_to(std::uint64_t number)
{
    return mmm::model::Transactions::parse(mmm::cat(uuid_of(1), ":1-", number)).value_or({});
}

TEST(ASimulatedGtidSet, IsWrittenAsTheAgentReadsIt)
{
    auto set = set_of(1, {5, 1, 2, 9, 3});
    EXPECT_EQ(set.to_text(), uuid_of(1) + ":1-3:5:9");
    set.add(set_of(2, {7}));
    const auto read = mmm::model::MysqlGtidSet::parse(set.to_text());
    ASSERT_TRUE(read);
    EXPECT_EQ(read->to_text(), uuid_of(1) + ":1-3:5:9," + uuid_of(2) + ":7");
    EXPECT_EQ(GtidSet::parse(set.to_text()).to_text(), set.to_text());
}

TEST(ASimulatedGtidSet, TellsWhatIsFree)
{
    const auto set = set_of(1, {1, 2, 3, 5});
    EXPECT_EQ(set.first_free(1, 1), 4U);
    EXPECT_EQ(set.first_free(1, 5), 6U);
    EXPECT_EQ(set.first_free(2, 1), 1U);
    EXPECT_TRUE(set.covers(set_of(1, {2, 5})));
    EXPECT_FALSE(set.covers(set_of(1, {3, 4})));
    EXPECT_TRUE(set.covers(set_of(2, {1}), 1));
}

TEST(ASimulatedMysqlLog, IsReadAsARelayLog)
{
    mmm::db::RelayLogScan scan(up_to(2));
    scan.add("relay.000001", show_mysql_events("relay.000001", written(5), "", 4, 100));
    EXPECT_EQ(scan.received(), up_to(5));
    ASSERT_TRUE(scan.first_unapplied());
    EXPECT_EQ(scan.first_unapplied()->position, first_transaction_at + 2 * transaction_size);
}

TEST(ASimulatedMysqlLog, CanBeCutOffWhereTheWriterHasNoMore)
{
    auto transactions = written(5);
    EXPECT_EQ(
        mmm::model::end_to_roll_back(mysql_log_bytes(1, transactions), up_to(3)),
        first_transaction_at + 3 * transaction_size);
    transactions.back().kind = Transaction::Kind::maintenance;
    EXPECT_FALSE(mmm::model::end_to_roll_back(mysql_log_bytes(1, transactions), up_to(3)));
}

} // namespace

} // namespace simulation

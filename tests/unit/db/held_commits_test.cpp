// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/held_commits.h"

#include <gtest/gtest.h>

#include <string>

namespace mmm::db {
namespace {

model::ShortTransactions seen_in(const std::string& entries)
{
    return short_transactions_in("LIST OF TRANSACTIONS FOR EACH SESSION:" + entries + "\n--------");
}

const std::string one_change =
    "\n1 lock struct(s), heap size 1128, 0 row lock(s), undo log entries 1";

TEST(InnodbsStatus, TellsOfATransactionBetweenItsStatements)
{
    EXPECT_EQ(
        seen_in("\n---TRANSACTION 41, ACTIVE 0 sec" + one_change),
        (model::ShortTransactions{1, true}));
}

TEST(InnodbsStatus, NamesTheSessionsWhoseTransactionsDoNotCommitYet)
{
    EXPECT_EQ(
        unfinished_transactions_in(
            "\n---TRANSACTION 41, ACTIVE 3 sec" + one_change +
            "\nMariaDB thread id 17, OS thread handle 1"
            "\n---TRANSACTION 42, ACTIVE (PREPARED) 0 sec" +
            one_change + "\nMySQL thread id 18, OS thread handle 2"),
        (std::vector<model::UnfinishedTransaction>{{17, std::chrono::seconds(3), true, true}}));
}

TEST(InnodbsStatus, TellsASingleStatementFromATransaction)
{
    EXPECT_EQ(
        seen_in(
            "\n---TRANSACTION 41, ACTIVE 1 sec inserting\nmysql tables in use 1, locked 1" +
            one_change),
        (model::ShortTransactions{1, false}));
    const auto prepared = "\n---TRANSACTION 41, ACTIVE (PREPARED) 0 sec" + one_change;
    EXPECT_EQ(
        seen_in(prepared + "\nINSERT INTO t VALUES ()"), (model::ShortTransactions{0, false}));
    EXPECT_EQ(seen_in(prepared + "\nCOMMIT"), (model::ShortTransactions{0, true}));
}

TEST(InnodbsStatus, HasLongAndReadingTransactionsThatNobodyWaitsFor)
{
    EXPECT_EQ(
        seen_in(
            "\n---TRANSACTION 41, ACTIVE 10 sec" + one_change +
            "\n---TRANSACTION (0x7f), ACTIVE 0 sec\n0 lock struct(s)"
            "\n---TRANSACTION (0x7e), not started"),
        model::ShortTransactions{});
}

} // namespace
} // namespace mmm::db

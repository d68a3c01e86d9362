// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/copy_position.h"

#include <gmock/gmock.h>

namespace {

using namespace mmm::model;

TEST(ThePositionOfACopy, IsReadWithGtid)
{
    const auto position = parse_binlog_info("binlog.000001\t1338\t0-3511-5\n");
    ASSERT_TRUE(position);
    EXPECT_EQ(position->own_log, (LogPlace{"binlog.000001", 1338}));
    EXPECT_EQ(position->transactions.to_text(), "0-3511-5");
}

TEST(ThePositionOfACopy, IsReadWithoutGtid)
{
    const auto position = parse_binlog_info("mysql-bin.000007\t120\n");
    ASSERT_TRUE(position);
    EXPECT_TRUE(position->transactions.empty());
    EXPECT_EQ(position->to_text(), "mysql-bin.000007:120");
}

TEST(ThePositionOfACopy, MayHaveALineForEachServer)
{
    const auto position = parse_binlog_info(
        "binlog.000002\t198\t46b02d70-faa7-11f1-8055-02fc00000001:1-4,\n"
        "56b02d70-faa7-11f1-8055-02fc00000001:1-9\n");
    ASSERT_TRUE(position);
    EXPECT_EQ(
        position->transactions.to_text(),
        "46b02d70-faa7-11f1-8055-02fc00000001:1-4,56b02d70-faa7-11f1-8055-02fc00000001:1-9");
}

TEST(ThePositionOfACopy, IsReadAsItIsWritten)
{
    const auto position = parse_binlog_info("binlog.000001\t1338\t0-3511-5,7-2-9\n");
    ASSERT_TRUE(position);
    EXPECT_EQ(*parse_binlog_info(print_binlog_info(*position)), *position);
}

TEST(ThePositionOfACopy, IsInTheToolsOwnWordsAsWell)
{
    const auto position = parse_backup_info(
        "lock_time = 0\nbinlog_pos = filename 'binlog.000001', position '1338', GTID of the last "
        "change '0-3511-5'\ninnodb_from_lsn = 0\n");
    ASSERT_TRUE(position);
    EXPECT_EQ(position->own_log, (LogPlace{"binlog.000001", 1338}));
    EXPECT_EQ(position->transactions.to_text(), "0-3511-5");
}

TEST(ThePositionOfACopy, IsAnErrorWhenItIsMissing)
{
    EXPECT_FALSE(parse_binlog_info(""));
    EXPECT_FALSE(parse_binlog_info("binlog.000001\n"));
    EXPECT_FALSE(parse_backup_info("lock_time = 0\n"));
}

TEST(TheSourceOfACopiedReplica, IsReadFromItsStatement)
{
    const auto place = parse_slave_info(
        "CHANGE MASTER TO MASTER_LOG_FILE='mysql-bin.000003', MASTER_LOG_POS=4711;\n");
    ASSERT_TRUE(place);
    EXPECT_EQ(*place, (LogPlace{"mysql-bin.000003", 4711}));
}

TEST(TheSourceOfACopiedReplica, HasNoPlaceWithGtid)
{
    const auto place = parse_slave_info(
        "SET GLOBAL gtid_slave_pos = '0-1-5';\nCHANGE MASTER TO master_use_gtid = slave_pos;\n");
    ASSERT_TRUE(place);
    EXPECT_FALSE(place->known());
}

} // namespace

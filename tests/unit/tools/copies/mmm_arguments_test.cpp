// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_backup/backup_command_line.h"
#include "mmm-compat/mmm_restore/restore_command_line.h"

#include <gmock/gmock.h>

namespace {

using namespace mmm;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

TEST(MmmsBackup, IsUnderstood)
{
    const auto command = backup::parse_backup_command(
        {"--host",
         "db1",
         "--config",
         "mmm_tools.conf",
         "--copy-method",
         "rdiff",
         "--dest-dir",
         "/b"},
        "1");
    ASSERT_TRUE(command);
    EXPECT_EQ(command->host, "db1");
    EXPECT_EQ(command->directory, "/b");
    EXPECT_THAT(command->notes, ElementsAre(HasSubstr("--copy-method")));
}

TEST(ABackupCommand, TakesOptionsWithAndWithoutAValue)
{
    const auto plain = backup::parse_backup_command({"--compress", "--keep", "7"}, "1");
    ASSERT_TRUE(plain);
    EXPECT_TRUE(plain->compress);
    EXPECT_THAT(plain->compression, IsEmpty());
    EXPECT_EQ(plain->keep, 7U);
    EXPECT_EQ(backup::parse_backup_command({"--compress=gzip"}, "1")->compression, "gzip");
    const auto verify = backup::parse_backup_command({"--verify"}, "1");
    ASSERT_TRUE(verify);
    EXPECT_EQ(verify->task, backup::Task::verify);
}

TEST(ABackupCommand, RefusesWhatMakesNoSense)
{
    for (const auto& arguments : std::vector<std::vector<std::string>>{
             {"--keep", "0"}, {"--compress=rar"}, {"--verify", "--list"}, {"now"}}) {
        EXPECT_FALSE(backup::parse_backup_command(arguments, "1"));
    }
}

TEST(MmmsRestore, IsUnderstood)
{
    const auto command = restore::parse_restore_command(
        {"--mode", "slave-single", "--version", "list", "--src-dir", "/b"}, "1");
    ASSERT_TRUE(command);
    EXPECT_TRUE(command->list);
    EXPECT_EQ(command->source, "/b");
    EXPECT_THAT(command->notes, SizeIs(1));
}

TEST(MmmsRestore, SaysItsVersionWhenAskedForNothingElse)
{
    EXPECT_EQ(restore::parse_restore_command({"--version"}, "1.2")->text, "mmm_restore 1.2\n");
}

TEST(ARestoreCommand, NeedsNoLogsToGoToAPointInTime)
{
    const auto command =
        restore::parse_restore_command({"--cluster", "--to-time", "2026-12-18T04:30:00Z"}, "1");
    ASSERT_TRUE(command);
    EXPECT_EQ(command->order.wish.end.time, 1797568200);
}

TEST(ARestoreCommand, RefusesWhatMakesNoSense)
{
    for (const auto& arguments : std::vector<std::vector<std::string>>{
             {"--mode", "data-only"},
             {"--to-time", ""},
             {"--to-gtid", ""},
             {"--dest-dir", ""},
             {"--cluster", "--discard"},
             {"--serve", "/d", "--to-gtid", "0-1-1"}}) {
        EXPECT_FALSE(restore::parse_restore_command(arguments, "1")) << arguments.front();
    }
}

} // namespace

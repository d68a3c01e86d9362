// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/copy_way.h"

#include <gmock/gmock.h>

namespace {

using namespace mmm;
using namespace mmm::model;
using testing::HasSubstr;
using testing::IsEmpty;

CopySource source(const std::string& version)
{
    return {.host = "slave1", .version = version};
}

TEST(CopyWay, OfMariadbIsItsOwnTool)
{
    auto server = source("10.11.6-MariaDB-log");
    server.mariadb_backup = "10.11.19-MariaDB";
    const auto choice = choose_copy_way(server);
    ASSERT_TRUE(choice);
    EXPECT_EQ(choice->way, CopyWay::mariadb_backup);
    EXPECT_FALSE(choice->stops_server);
}

TEST(CopyWay, NamesThePackageOfAMissingTool)
{
    const auto choice = choose_copy_way(source("10.11.6-MariaDB"));
    ASSERT_FALSE(choice);
    EXPECT_EQ(choice.error().code, Errc::missing_software);
    EXPECT_THAT(choice.error().message, HasSubstr("apt-get install mariadb-backup"));
}

TEST(CopyWay, RefusesAToolOfAnotherSeries)
{
    auto server = source("11.8.6-MariaDB");
    server.mariadb_backup = "10.11.19-MariaDB";
    const auto choice = choose_copy_way(server);
    ASSERT_FALSE(choice);
    EXPECT_THAT(choice.error().message, HasSubstr("MariaDB 11.8"));
}

TEST(CopyWay, OfMysqlIsCloneFromTheReleaseThatHasIt)
{
    for (const auto* version : {"8.0.17", "8.4.3", "9.7.4-2"}) {
        EXPECT_EQ(choose_copy_way(source(version))->way, CopyWay::mysql_clone) << version;
    }
    EXPECT_EQ(choose_copy_way(source("8.0.16"))->way, CopyWay::files);
}

TEST(CopyWay, OfOldMysqlIsXtrabackupWhereItIsInstalled)
{
    auto server = source("5.6.24-log");
    server.uses_gtid = false;
    server.xtrabackup = "2.4.28";
    EXPECT_EQ(choose_copy_way(server)->way, CopyWay::xtrabackup);
    server.xtrabackup = "8.0.35";
    EXPECT_EQ(choose_copy_way(server)->way, CopyWay::files);
}

TEST(CopyWay, SaysBeforehandThatAServerWillStandStill)
{
    const auto choice = choose_copy_way(source("5.6.24"));
    ASSERT_TRUE(choice);
    EXPECT_TRUE(choice->stops_server);
    EXPECT_THAT(choice->reasons.front(), HasSubstr("its server is stopped"));
}

TEST(ACopy, GoesToNoOlderServerAndNoOtherFamily)
{
    const auto server = source("10.11.6-MariaDB");
    EXPECT_THAT(copy_obstacle(server, CopyWay::mariadb_backup, "10.11.19-MariaDB"), IsEmpty());
    EXPECT_THAT(copy_obstacle(server, CopyWay::mariadb_backup, "11.8.6-MariaDB"), IsEmpty());
    EXPECT_THAT(
        copy_obstacle(server, CopyWay::mariadb_backup, "10.6.2-MariaDB"),
        HasSubstr("older server"));
    EXPECT_THAT(copy_obstacle(server, CopyWay::mariadb_backup, "9.7.4"), HasSubstr("9.7.4"));
}

TEST(ACopy, ByCloneGoesToTheSameSeriesOnly)
{
    EXPECT_THAT(
        copy_obstacle(source("8.4.3"), CopyWay::mysql_clone, "9.7.4"),
        HasSubstr("one major version only"));
}

TEST(CopyWay, IsReadAsItIsWritten)
{
    for (const auto way :
         {CopyWay::mariadb_backup, CopyWay::mysql_clone, CopyWay::xtrabackup, CopyWay::files}) {
        EXPECT_EQ(parse_copy_way(to_text(way)), way);
    }
    EXPECT_FALSE(parse_copy_way("rsync"));
}

TEST(CopyWay, IsRefusedIfItLeavesAnEngineOut)
{
    const auto copies = [](const std::string& version, const std::string& engine) {
        auto server = source(version);
        server.mariadb_backup = "10.11.19-MariaDB";
        server.xtrabackup = "2.4.28";
        server.other_engines[engine] = "app.log";
        return choose_copy_way(server).has_value();
    };
    EXPECT_FALSE(copies("8.0.36-28", "ROCKSDB"));
    EXPECT_FALSE(copies("5.7.44-48", "TokuDB"));
    EXPECT_FALSE(copies("10.11.6-MariaDB", "Mroonga"));
    EXPECT_TRUE(copies("10.11.6-MariaDB", "ROCKSDB"));
}

TEST(Xtrabackup, NotesTheBinlogPositionAndChecksNoVersion)
{
    EXPECT_THAT(
        xtrabackup_options("5.7.44-48"),
        testing::ElementsAre("--no-version-check", "--binlog-info=ON"));
    EXPECT_THAT(xtrabackup_options("8.0.16"), testing::ElementsAre("--no-version-check"));
}

} // namespace

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/server_files.h"

#include <gmock/gmock.h>

namespace {

using namespace mmm::copies;
using testing::ElementsAre;
using testing::IsEmpty;

LocalServer server(std::vector<std::string> parameters = {})
{
    LocalServer made;
    made.datadir = "/var/lib/mysql";
    made.pid_file = "/run/mysqld/mysqld.pid";
    made.additional_parameters = std::move(parameters);
    return made;
}

ServerFiles files_in(std::string_view printed, const LocalServer& server)
{
    return server_files_in(model::list_options(printed, server.additional_parameters), server);
}

TEST(TheOptionsOfATemporaryServer, AreAllLooseAndKeepTheirValues)
{
    EXPECT_EQ(
        loose_option_file(
            model::list_options(
                "mysqld would have been started with the following arguments:\n"
                "--validate_password.length=12 --loose_audit=ON --skip-name-resolve --sql_mode= "
                "--init_connect=SET @a=\"b#\" -- c \n",
                {"--server-audit-logging=ON"})),
        "[mysqld]\nloose-validate_password.length=\"12\"\nloose_audit=\"ON\"\n"
        "loose-skip-name-resolve\nloose-sql_mode=\"\"\n"
        "loose-init_connect=\"SET @a=\\\"b#\\\" -- c\"\nloose-server-audit-logging=\"ON\"\n");
}

TEST(ABinaryLog, IsNamedByTheOptionFile)
{
    EXPECT_EQ(files_in("--log-bin=binlog --port=3306", server()).binary_log, "binlog");
    EXPECT_EQ(
        files_in("--log_bin=/var/log/mysql/mysql-bin", server()).binary_log,
        "/var/log/mysql/mysql-bin");
}

TEST(ABinaryLog, HasNotTheEndingOfItsOption)
{
    const auto files = files_in(
        "--log_bin=/var/log/my.sql/mysql-bin.log --log-bin-index=/var/log/bin.index "
        "--relay-log=relay.log",
        server());
    EXPECT_EQ(files.binary_log, "/var/log/my.sql/mysql-bin");
    EXPECT_EQ(files.binary_index, "/var/log/bin");
    EXPECT_EQ(files.relay_log, "relay");
}

TEST(ABinaryLog, InTheDataDirectoryIsNamedRelativeToIt)
{
    EXPECT_EQ(files_in("--log-bin=/var/lib/mysql/logs/bin", server()).binary_log, "logs/bin");
    EXPECT_EQ(files_in("--log-bin=./bin", server()).binary_log, "bin");
    EXPECT_EQ(files_in("--log_bin=/srv/my logs/bin", server()).binary_log, "/srv/my logs/bin");
    EXPECT_EQ(
        files_in("--log-bin=/var/lib/mysql2/bin", server()).binary_log, "/var/lib/mysql2/bin");
}

TEST(ABinaryLog, WithoutANameHasThatOfThePidFile)
{
    EXPECT_EQ(files_in("--log-bin", server()).binary_log, "mysqld-bin");
}

TEST(ABinaryLog, MayBeMissingOrNamedByTheCluster)
{
    EXPECT_THAT(files_in("--port=3306", server()).binary_log, IsEmpty());
    EXPECT_EQ(files_in("--log-bin=one", server({"--log-bin=other"})).binary_log, "other");
}

TEST(DataElsewhere, IsFound)
{
    const auto files = files_in(
        "--innodb_log_group_home_dir=/fast/redo --loose-innodb-undo-directory=/fast/undo "
        "--innodb-data-home-dir=/var/lib/mysql/ --relay-log=relay "
        "--rocksdb-wal-dir=/fast/wal",
        server());
    ASSERT_EQ(files.homes.size(), 2U);
    EXPECT_EQ(files.homes[0].directory, "/fast/redo");
    EXPECT_EQ(files.homes[1].directory, "/fast/undo");
    EXPECT_THAT(files.data_elsewhere, ElementsAre("rocksdb_wal_dir=/fast/wal"));
    EXPECT_EQ(files.relay_log, "relay");
}

TEST(AnEmptyServer, HasWhatCannotBeChangedLater)
{
    EXPECT_THAT(
        options_of_empty_server(
            model::list_options(
                "--innodb-page-size=8k --loose-rpl_semi_sync_replica_enabled=1 "
                "--lower_case_table_names=1 --port=3306")),
        ElementsAre("--innodb_page_size=8k", "--lower_case_table_names=1"));
}

} // namespace

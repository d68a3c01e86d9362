// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/error_log.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

std::string reason(std::string_view text)
{
    return reason_in_log(text).value_or("(none)");
}

TEST(TheReasonOfMariadb, IsItsFirstError)
{
    EXPECT_EQ(
        reason(
            "2026-12-26  4:11:11 0 [Warning] failed to retrieve the MAC address\n"
            "2026-12-26  4:11:11 0 [ERROR] InnoDB: The data file './ibdata1' must be writable\n"
            "2026-12-26  4:11:11 0 [ERROR] Plugin 'InnoDB' registration as a STORAGE ENGINE "
            "failed.\n"),
        "InnoDB: The data file './ibdata1' must be writable");
    EXPECT_EQ(
        reason(
            "2026-12-26  4:11:12 0 [ERROR] /usr/sbin/mariadbd: Error while setting value 'x' to "
            "'innodb-flush-method'\n"),
        "Error while setting value 'x' to 'innodb-flush-method'");
}

TEST(TheReasonOfMysql, HasNoTags)
{
    EXPECT_EQ(
        reason(
            "2026-12-26T04:11:14.064503Z 1 [ERROR] [MY-011011] [Server] Failed to find valid "
            "data directory.\n"
            "2026-12-26T04:11:14.064684Z 0 [ERROR] [MY-010020] [Server] Data Dictionary "
            "initialization failed.\n"
            "2026-12-26T04:11:14.064709Z 0 [ERROR] [MY-010119] [Server] Aborting\n"),
        "Failed to find valid data directory");
    EXPECT_EQ(
        reason(
            "2026-12-26T04:11:17.998631Z 0 [ERROR] InnoDB: The innodb_system data file "
            "'ibdata1' must be writable\n"
            "2026-12-26T04:11:17.998707Z 0 [ERROR] InnoDB: Plugin initialization aborted with "
            "error Generic error\n"),
        "InnoDB: The innodb_system data file 'ibdata1' must be writable");
    EXPECT_EQ(
        reason(
            "mysqld: [ERROR] Found option without preceding group in config file /etc/my.cnf at "
            "line 1.\n"
            "mysqld: [ERROR] Fatal error in defaults handling. Program aborted!\n"),
        "Found option without preceding group in config file /etc/my.cnf at line 1");
}

TEST(AReason, MayHaveNoLevel)
{
    EXPECT_EQ(
        reason(
            "mysqld: File '/nowhere/binlog.index' not found (OS errno 2 - No such file or "
            "directory)\n"
            "2026-12-26T04:11:13.517392Z 0 [ERROR] [MY-010119] [Server] Aborting\n"),
        "File '/nowhere/binlog.index' not found (OS errno 2 - No such file or directory)");
    EXPECT_EQ(
        reason(
            "error: Found option without preceding group in config file: /etc/my.cnf at line: 1\n"
            "Fatal error in defaults handling. Program aborted\n"),
        "error: Found option without preceding group in config file: /etc/my.cnf at line: 1");
    EXPECT_EQ(
        reason(
            "/usr/sbin/mysqld: error while loading shared libraries: libaio.so.1: cannot open "
            "shared object file\n"),
        "error while loading shared libraries: libaio.so.1: cannot open shared object file");
}

TEST(AReason, IsNoErrorThatTheServerSurvivesUnlessThereIsNoOther)
{
    const std::string harmless =
        "0 [ERROR] [MY-013180] [Server] Function 'clone' already exists.\n";

    EXPECT_EQ(
        reason(harmless + "0 [ERROR] [MY-000068] [Server] unknown option '--x'.\n"),
        "unknown option '--x'");
    EXPECT_EQ(reason(harmless + "0 [ERROR] Aborting\n"), "Function 'clone' already exists");
}

TEST(AReason, IsNoNoteOrWarning)
{
    EXPECT_EQ(
        reason("0 [Note] InnoDB: error injection is off\n0 [Warning] File not found\n"), "(none)");
    EXPECT_EQ(reason(""), "(none)");
}

TEST(AReason, HasNothingThatMayBeAPassword)
{
    EXPECT_EQ(
        reason("0 [ERROR] /usr/sbin/mariadbd: unknown variable 'password=S3cret'\n"),
        "unknown variable 'password'");
    EXPECT_EQ(
        reason(
            "0 [ERROR] 1064  You have an error in your SQL syntax near 'BY 'S3cret'' at line 1\n"),
        "1064  You have an error in your SQL syntax");
}

TEST(AReason, IsOneShortLineOfPlainCharacters)
{
    EXPECT_EQ(reason("0 [ERROR] a\x01\xc3z\r\n"), "a??z");
    EXPECT_EQ(reason("0 [ERROR] " + std::string(100000, 'x')).size(), 300U);
    EXPECT_EQ(reason("0 [ERROR] [MY-"), "[MY-");
}

std::vector<std::string> files(std::string_view options)
{
    return error_log_files(list_options(options), "/data", "/run/mysqld/mysqld.pid", "db1");
}

TEST(TheErrorLog, IsNoFileUnlessAnOptionSaysSo)
{
    EXPECT_THAT(
        files(
            "mariadbd would have been started with the following arguments:\n--port=3306 "
            "--log-error-verbosity=2 \n"),
        IsEmpty());
    EXPECT_THAT(files("--log_error=/a.log --skip-log-error"), IsEmpty());
}

TEST(TheErrorLog, IsNamedByTheLastOption)
{
    EXPECT_THAT(
        files("arguments:\n--log_error=/a.log --port=1 \n --log-error=/my logs/b.log "),
        ElementsAre("/my logs/b.log"));
    EXPECT_THAT(files("--log-error=errors"), ElementsAre("/data/errors.err"));
}

TEST(TheErrorLog, WithoutANameIsCalledAfterTheHostOrThePidFile)
{
    EXPECT_THAT(
        files("--log-error --port=1"),
        ElementsAre("/data/db1.err", "/data/mysqld.err", "/run/mysqld/mysqld.err"));
}

TEST(TheLastErrors, AreThoseThatNoOrdinaryMessageFollows)
{
    const std::string earlier = "2027-01-10  4:11:11 0 [ERROR] Slave I/O: error connecting\n"
                                "2027-01-10  4:11:12 0 [Note] Slave I/O thread: connected\n";
    EXPECT_THAT(last_errors_in_log(earlier), IsEmpty());
    EXPECT_THAT(
        last_errors_in_log(
            earlier + "2027-01-10  5:00:00 7 [ERROR] InnoDB: Unable to read a page\n"
                      "270110  5:00:00 [ERROR] mysqld got signal 6 ;\n"
                      "Query (0x7f): SELECT '[ERROR] a secret'\n"),
        ElementsAre("InnoDB: Unable to read a page", "mysqld got signal 6"));
}

TEST(TheKernelsLog, NamesAnOomKillOfThatProcessOnly)
{
    const auto* log =
        "<3>[81.2] Out of memory: Killed process 4711 (mariadbd) total-vm:9kB\nmore\n";
    EXPECT_EQ(oom_kill_in(log, 4711), "Killed process 4711 (mariadbd) total-vm:9kB");
    EXPECT_EQ(oom_kill_in(log, 471), std::nullopt);
}

} // namespace
} // namespace mmm::model

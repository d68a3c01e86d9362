// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/dump_filter.h"
#include "mmm-compat/mmm_site/fill_statements.h"

#include <gtest/gtest.h>

namespace mmm::site {
namespace {

const std::string head = "-- MySQL dump\n\nSET @@SESSION.SQL_LOG_BIN= 0;\n";
const std::string position =
    "SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'aaaa:1-5,\nbbbb:1';\n"
    "-- CHANGE MASTER TO MASTER_LOG_FILE='bin log.000003', MASTER_LOG_POS=157;\n";
const std::string rows =
    "INSERT INTO t VALUES ('SET @@GLOBAL.GTID_PURGED=');\nCREATE PROCEDURE p() SELECT '\n"
    "-- CHANGE MASTER TO MASTER_LOG_FILE=''x'', MASTER_LOG_POS=4;\n';\n-- CHA";

TEST(ADump, LosesItsPositionAndNothingElseInPiecesOfAnySize)
{
    const auto dump = head + position + rows;
    for (std::size_t size = 1; size <= dump.size(); ++size) {
        DumpFilter filter;
        std::string passed;
        for (std::size_t at = 0; at < dump.size(); at += size) {
            passed += filter.pass(std::string_view(dump).substr(at, size));
        }
        EXPECT_EQ(passed + filter.finish(), head + rows) << size;
        EXPECT_EQ(filter.place(), (model::LogPlace{"bin log.000003", 157}));
        EXPECT_EQ(filter.gtids(), "aaaa:1-5,bbbb:1");
    }
}

TEST(ADump, PassesALongLineBeforeItsEnd)
{
    DumpFilter filter;
    EXPECT_EQ(filter.pass("INSERT INTO t VALUES (1),"), "INSERT INTO t VALUES (1),");
    EXPECT_FALSE(filter.place().known());
}

TEST(ANameOfTheSource, StaysANameInTheStatements)
{
    const model::ServerSeries series{model::ServerFamily::mysql, 8, 0};
    EXPECT_TRUE(emptying_statements(series, {"a`; DROP b"})
                    .ends_with("DROP DATABASE IF EXISTS `a``; DROP b`;\n"));
    EXPECT_NE(
        copying_statements({{"o'b\\", "%", "CREATE", {}}})
            .find("DROP USER IF EXISTS 'o''b\\\\'@'%';"),
        std::string::npos);
}

} // namespace
} // namespace mmm::site

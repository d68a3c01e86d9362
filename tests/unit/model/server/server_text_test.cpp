// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/server/server_text.h"

#include <gtest/gtest.h>

#include <random>

namespace mmm::model {
namespace {

TEST(AnApplierError, KeepsNamesAndLosesTheStatement)
{
    EXPECT_EQ(
        error_without_values(
            1396,
            "Error 'Operation CREATE USER failed for 'shop'@'%'' on query. Default database: "
            "'app'. Query: 'create user shop identified by 'pw''"),
        "Error 'Operation CREATE USER failed for 'shop'@'%'' on query. Default database: 'app'. "
        "Query: [removed]");
}

TEST(AnApplierError, KeepsTableAndPositionOfARow)
{
    EXPECT_EQ(
        error_without_values(
            1062,
            "Could not execute Write_rows_v1 event on table app.t; Duplicate entry "
            "'ann@example.org' for key 'mail', Error_code: 1062; handler error "
            "HA_ERR_FOUND_DUPP_KEY; the event's master log binlog.000002, end_log_pos 1234"),
        "Could not execute Write_rows_v1 event on table app.t; Duplicate entry [removed] "
        "(binlog.000002, end_log_pos 1234)");
}

TEST(AnApplierError, WithoutValuesStaysWhole)
{
    for (const auto* message :
         {"Coordinator stopped because there were error(s) in the worker(s). The most recent "
          "failure being: Worker 1 failed executing transaction "
          "'3e11fa47-71ca-11e1-9e33-c80aa9429562:23' at source log binlog.000002, end_log_pos 7.",
          "Could not execute Update_rows_v1 event on table app.t; Can't find record in 't', "
          "Error_code: 1032; the event's master log binlog.000002, end_log_pos 9",
          "Error executing row event: 'Table 'app.t' doesn't exist'",
          ""}) {
        EXPECT_EQ(error_without_values(1, message), message);
    }
}

TEST(AnApplierError, LosesValuesWithoutQuotes)
{
    EXPECT_EQ(
        error_without_values(1526, "Table has no partition for value 4711"),
        "Table has no partition[removed]");
    EXPECT_EQ(error_without_values(1644, "Error 'card 4711 is blocked' on query."), "[removed]");
}

TEST(AStatement, EndsAtItsFirstLiteral)
{
    EXPECT_EQ(
        statement_without_values("/* shop */ UPDATE app.t2\nSET n = 7 WHERE a = 'b'"),
        "UPDATE app.t2 SET n = ...");
    EXPECT_EQ(statement_without_values("ALTER TABLE app.t FORCE"), "ALTER TABLE app.t FORCE");
}

TEST(AValue, CannotImitateItsEnd)
{
    const std::vector<std::string> parts{
        "'", "\"", "\\", " ", "' for key '", "' on query.", "table '", "Error '", "*/", "@"};
    std::mt19937 chance(60); // NOLINT(cert-msc32-c,cert-msc51-cpp): the same cases in each run
    for (int round = 0; round < 2000; ++round) {
        std::string value;
        for (int part = 0; part < 6; ++part) {
            value += cat(parts[chance() % parts.size()], chance() % 2 == 0 ? "S3CRET" : "");
        }
        const auto texts =
            cat(error_without_values(
                    1062,
                    cat("Could not execute Write_rows event on table a.t; Duplicate entry '",
                        value,
                        "' for key 'k'")),
                error_without_values(
                    1062,
                    cat("Error 'Duplicate entry '",
                        value,
                        "' for key 'k'' on query. Query: '",
                        value,
                        "'")),
                statement_without_values(cat("INSERT INTO t VALUES ('", value, "')")));
        ASSERT_EQ(texts.find("S3CRET"), std::string::npos) << texts;
    }
}

} // namespace
} // namespace mmm::model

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

TEST(AServersLog, LosesRowsAndStatements)
{
    const auto kept = log_without_values(
        "2027-01-05  6:00:00 7 [ERROR] Slave SQL: Could not execute Write_rows_v1 event on table "
        "app.t; Duplicate entry 'S3CRET' for key 'PRIMARY', Error_code: 1062; handler error "
        "HA_ERR_FOUND_DUPP_KEY, Gtid 0-1-9, Internal MariaDB error code: 1062\n"
        "2027-01-05  6:00:00 7 [Warning] Slave: card S3CRET is blocked Error_code: 1644\n"
        "2027-01-05  6:00:00 7 [ERROR] Slave SQL: Error 'card S3CRET is blocked' on query.\n"
        "2027-01-05  6:00:01 8 [Warning] Unsafe statement written to the binary log. Statement: "
        "UPDATE t SET card = 0xS3CRET\n"
        "  WHERE name = S3CRET\n"
        "2027-01-05  6:00:02 0 [ERROR] InnoDB: Record in index `k` of table `app`.`t` was not "
        "found on update: TUPLE (info_bits=0, 2 fields): {[6]S3CRET(0x01)}\n"
        "2027-01-05T06:00:03.000001Z 9 [Note] [MY-012469] [InnoDB] *** (1) TRANSACTION:\n"
        "DELETE FROM t WHERE card = S3CRET\n"
        " 0: len 6; hex 533343524554; asc S3CRET;;\n"
        "2027-01-05T06:00:04.000001Z 9 [ERROR] [MY-010045] [Server] Event Scheduler: "
        "[root@localhost][app.e] card S3CRET is blocked\n"
        "2027-01-05  6:00:05 9 [Warning] A message of a later version about \"S3CRET\"\n"
        "Query (0x7f5c08010b40): SELECT S3CRET\n");
    EXPECT_EQ(kept.find("S3CRET"), std::string::npos) << kept;
    EXPECT_NE(kept.find("app.t; Duplicate entry [removed] (error 1062)\n"), std::string::npos)
        << kept;
}

TEST(AServersLog, KeepsWhatTellsOfStartsConnectionsAndCrashes)
{
    const std::string log =
        "2027-01-05  6:00:00 0 [Note] /usr/sbin/mariadbd: ready for connections.\n"
        "Version: '10.11.6-MariaDB-log'  socket: '/run/mysqld/mysqld.sock'  port: 3306  Debian 12\n"
        "2027-01-05  6:00:01 5 [Warning] Aborted connection 5 to db: 'app' user: 'shop' host: "
        "'192.0.2.7' (Got an error reading communication packets)\n"
        "270105  6:00:02 [ERROR] mysqld got signal 11 ;\n"
        "/usr/sbin/mariadbd(handle_fatal_signal+0x409)[0x55d0c7a1b2c9]\n";
    EXPECT_EQ(log_without_values(log), log);
}

TEST(AMessageOfTheLog, KeepsPathsButNoRow)
{
    EXPECT_EQ(message_without_rows("Can't open './ibdata1'"), "Can't open './ibdata1'");
    EXPECT_EQ(
        message_without_rows("1062  Duplicate entry 'ann' for key 'name'"),
        "1062  Duplicate entry '[removed]");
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

TEST(AStatementsKeyword, StandsBehindCommentsAndParentheses)
{
    EXPECT_EQ(first_keyword("/* report */ -- of May\n # by hand\n ((SELECT/**/1))"), "select");
    EXPECT_EQ(first_keyword("/* SELECT */ UPDATE t SET n = 1"), "update");
    EXPECT_EQ(first_keyword("/*!50000 DELETE FROM t WHERE n IN */ (SELECT 1)"), "");
    EXPECT_EQ(first_keyword("/* cut off by the process list"), "");
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The values of real logs are compared in tests/cluster/test_quarantine.py.
#include "lib/base/cat.h"
#include "lib/tools/model/stranded/binary_json.h"
#include "lib/tools/model/stranded/stranded_text.h"

#include <gmock/gmock.h>

#include <set>

namespace mmm::model {
namespace {

using namespace std::string_literals;
using testing::ElementsAre;
using testing::HasSubstr;

std::string logged_event(char type, const std::string& body)
{
    return cat(
        "\0\0\0\0"s,
        type,
        "\1\0\0\0"s,
        static_cast<char>(19 + body.size()),
        std::string(9, '\0'),
        body);
}

TEST(ARowEvent, GivesItsTableAndItsImages)
{
    const auto events =
        cat(logged_event(19, "\7\0\0\0\0\0\0\0\3app\0\1t\0\2\3\x0f\2\x0a\0\2"s),
            logged_event(24, "\7\0\0\0\0\0\0\0\2\3\3\2\xff\xff\xff\xff\0\1\0\0\0\2hi"s));
    const auto changes = read_changes(events, false);
    ASSERT_EQ(changes.rows.size(), 1U);
    const auto& row = changes.rows.front();
    EXPECT_EQ(changes.unread, "");
    EXPECT_EQ(row.table, (TableName{"app", "t"}));
    EXPECT_EQ(sql_value({"id", "int"}, row.before[0]), "-1");
    EXPECT_EQ(sql_value({"id", "int", true}, row.before[0]), "4294967295");
    EXPECT_EQ(row.before[1].kind, Cell::Kind::null);
    EXPECT_EQ(sql_value({"v", "varchar"}, row.after[1]), "'hi'");
    EXPECT_EQ(sql_value({"v", "uuid"}, row.after[1]), std::nullopt);
    EXPECT_THAT(
        read_changes(events.substr(0, events.size() - 1), false).unread, HasSubstr("damaged"));
    EXPECT_THAT(read_changes(logged_event(40, ""), false).unread, HasSubstr("type 40"));
}

TEST(AStrandedStatement, ShowsItsPasswordOnlyWhenAskedTo)
{
    const auto shown = [](const std::string& statement, bool shows_passwords) {
        StrandedReview review{"M1", "M2"};
        review.transactions.push_back({"0-1-1", 0, {.statements = {statement}}});
        review.verdicts.push_back({RowFit::unknown, ""});
        review.shows_passwords = shows_passwords;
        const auto time_text = [](std::int64_t) { return "then"s; };
        return stranded_listing(review, time_text) + stranded_json(review) +
               stranded_sql(review, time_text);
    };
    for (const auto* statement :
         {"CREATE USER a IDENTIFIED BY 'Tr0ub4dor'",
          "grant all on *.* to a identified\n/* for the shop */ by\n'Tr0ub4dor'",
          "ALTER USER a IDENTIFIED VIA ed25519 USING PASSWORD('Tr0ub4dor')",
          "SET PASSWORD FOR a = 'Tr0ub4dor'",
          "UPDATE mysql.user SET authentication_string = 'Tr0ub4dor'",
          "CREATE TABLE t (id INT) ENGINE=FEDERATED CONNECTION='mysql://a:Tr0ub4dor/1@db/app/t'"}) {
        EXPECT_THAT(shown(statement, false), testing::Not(HasSubstr("Tr0ub4dor")));
        EXPECT_THAT(shown(statement, false), HasSubstr("--show-passwords"));
        EXPECT_THAT(shown(statement, true), HasSubstr("Tr0ub4dor"));
    }
    EXPECT_THAT(shown("ALTER TABLE t ADD c CHAR(9) DEFAULT 'x'", false), HasSubstr("DEFAULT 'x'"));
}

TEST(BinaryJson, ThatContainsItselfIsNotRead)
{
    EXPECT_EQ(json_cell("\2\1\0\7\0\5\xff\xff"s), (Cell{Cell::Kind::json, "[-1]"}));
    EXPECT_EQ(json_cell("\2\1\0\7\0\2\0\0"s), std::nullopt);
}

TEST(BinaryJson, KeepsTheTypeOfADecimal)
{
    EXPECT_EQ(
        json_cell("\x0f\xf6\4\3\2\x81\x32"s).value_or(Cell{}).text,
        "CAST(CAST(1.50 AS DECIMAL(65, 2)) AS JSON)");
}

TEST(AString, IsReadableInAnyLanguage)
{
    EXPECT_EQ(string_literal("Łódź it's", "utf8mb4"), "'Łódź it''s'");
    EXPECT_EQ(string_literal("M\xfc \x80", "latin1"), "_latin1 X'4DFC2080' /* Mü € */");
    EXPECT_EQ(string_literal("\x93\xfa", "sjis"), "_sjis X'93FA' /* 日 */");
}

TEST(AString, NeitherEndsItsCommentNorSteersATerminal)
{
    EXPECT_EQ(string_literal("*/\x1b\\", "utf8mb4"), "_utf8mb4 X'2A2F1B5C' /*  /   */");
    EXPECT_FALSE(
        is_readable_text("\xe2\x80\xae")); // NOLINT(misc-misleading-bidirectional): the test
    EXPECT_FALSE(is_readable_text("\xc0\xa7"));
}

TEST(AnEnum, IsWrittenByNameWhereThatIsExact)
{
    const TableColumn column{.name = "e", .type = "enum", .full_type = "enum('it''s','2','?')"};
    const auto value = [&](const char* number) {
        return sql_value(column, {Cell::Kind::literal, number});
    };
    EXPECT_EQ(value("1"), "'it''s'");
    EXPECT_EQ(value("2"), "2");
    EXPECT_EQ(value("3"), "3");
    EXPECT_EQ(value("0"), "0");
}

class StrandedRows : public testing::Test {
protected:
    static RowImage row(int id, int value)
    {
        return {{Cell::Kind::literal, cat(id)}, {Cell::Kind::literal, cat(value)}};
    }

    void logged(RowImage before, RowImage after)
    {
        review.transactions.push_back(
            {cat("0-1-", review.transactions.size() + 1),
             0,
             {.rows = {{name, std::move(before), std::move(after)}}}});
    }

    std::vector<std::string> judge()
    {
        const WritersRows writer{
            [&](const TableName&) { return Result(table); },
            [&](const TableName&, const std::string& condition) {
                return is_silent ? Result<bool>(Error{Errc::timeout, "no answer"})
                                 : Result(true_of_writer.contains(condition));
            }};
        review.tables = {{name, table}};
        review.verdicts = judge_stranded(review.transactions, review.tables, writer);
        std::vector<std::string> words;
        for (const auto& verdict : review.verdicts) {
            words.emplace_back(to_text(verdict.fit));
        }
        return words;
    }

    void writer_has(int id, int value)
    {
        const auto key = cat("`id` = ", id);
        true_of_writer.insert(
            {key,
             cat(key, " AND NOT (FALSE)"),
             cat(key, " AND ", image_condition(table, row(id, value)))});
    }

    TableName name{"app", "t`\nDROP"};
    TableDefinition table{.columns = {{"id", "int"}, {"v", "int"}}, .unique_keys = {{{0}}}};
    StrandedReview review{"M1", "M2"};
    std::set<std::string> true_of_writer;
    bool is_silent = false;
};

TEST_F(StrandedRows, AreJudgedAsIfTheFreeOnesWereRepeated)
{
    writer_has(1, 10);
    logged(row(1, 10), row(1, 11));
    logged(row(1, 11), {});
    logged({}, row(1, 12));
    EXPECT_THAT(judge(), ElementsAre("free", "free", "free"));
}

TEST_F(StrandedRows, ConflictWhenTheyBuildOnAConflict)
{
    writer_has(1, 11);
    logged(row(1, 10), row(1, 9));
    logged(row(1, 9), row(1, 11));
    logged(row(1, 11), row(1, 12));
    EXPECT_THAT(judge(), ElementsAre("conflict", "same", "conflict"));
    EXPECT_THAT(review.verdicts.back().reason, HasSubstr("it depends on the transaction 0-1-1"));
}

TEST_F(StrandedRows, AreUnknownWhenTheWriterDoesNotAnswerOrTheLogLacksAColumn)
{
    logged({}, {{Cell::Kind::literal, "2"}, {}});
    EXPECT_THAT(judge(), ElementsAre("unknown"));
    is_silent = true;
    logged({}, row(1, 1));
    EXPECT_THAT(judge(), ElementsAre("unknown", "unknown"));
}

TEST_F(StrandedRows, BecomeSqlOnlyWhenFreeAndNamesStayNames)
{
    writer_has(1, 10);
    logged(row(1, 10), {});
    logged(row(2, 20), row(2, 21));
    judge();
    EXPECT_THAT(
        stranded_sql(review, [](std::int64_t) { return "then"s; }),
        testing::EndsWith(
            cat("-- 0-1-1  then  free\nBEGIN;\nDELETE FROM `app`.`t``\nDROP`\n  WHERE `id` = 1 AND "
                "`id` <=> 1 AND `v` <=> 10;\n",
                one_row_guard,
                ";\nCOMMIT;\n\n-- 0-1-2  then  conflict: app.t` DROP id=2: the writer does not "
                "have the row")));
}

} // namespace
} // namespace mmm::model

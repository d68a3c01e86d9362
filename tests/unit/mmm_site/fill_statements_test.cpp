// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/fill_statements.h"

#include <gtest/gtest.h>

namespace mmm::site {
namespace {

TEST(ATableWithHistory, IsRefusedWhereItsHistoryCannotBeLoaded)
{
    const auto mariadb = [](int major, int minor) {
        return model::ServerSeries{model::ServerFamily::mariadb, major, minor};
    };
    model::StoredTable table{
        .name = {"shop", "prices"}, .engine = "InnoDB", .versioning = model::Versioning::by_time};
    EXPECT_EQ(obstacle_to_copying(table, mariadb(10, 5), mariadb(10, 11)), "");
    EXPECT_TRUE(
        obstacle_to_copying(table, mariadb(10, 5), mariadb(10, 5)).starts_with("shop.prices "));
    EXPECT_NE(obstacle_to_copying(table, mariadb(11, 4), mariadb(11, 8)), "");
    table.versioning = model::Versioning::by_transaction;
    EXPECT_NE(obstacle_to_copying(table, mariadb(10, 11), mariadb(10, 11)), "");
}

TEST(ADumpedTrigger, LosesItsFinalSemicolon)
{
    EXPECT_EQ(
        without_final_semicolons("DO 1; DO 2; */;;\nDO 3 */ ;;\n"),
        "DO 1; DO 2  */;;\nDO 3 */ ;;\n");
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

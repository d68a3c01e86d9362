// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/client_troubles.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {

namespace {

/// As another host reads it.
std::optional<Trouble> trouble_in(const std::vector<Doubt>& doubts)
{
    return doubts.empty() ? std::nullopt
                          : std::optional(parse_doubts(encode_doubts(doubts)).front().trouble);
}

TEST(Connections, AreAWarningBeforeTheyRunOut)
{
    ClientTroubles troubles;
    EXPECT_EQ(
        trouble_in(troubles.judge({.connected = 89, .limit = 100, .refused = 7})), std::nullopt);
    EXPECT_EQ(
        trouble_in(troubles.judge({.connected = 90, .limit = 100, .refused = 7})),
        Trouble::few_connections);
    EXPECT_EQ(
        trouble_in(troubles.judge(
            {.connected = 98, .limit = 100, .refused = 8, .most_connected = "app@web"})),
        Trouble::no_connections);
    EXPECT_THAT(troubles.of_full_server().text(), testing::HasSubstr("app@web holds the most"));
}

TEST(Inserts, FailIfNeitherLoggedNorPendingInTwoLooks)
{
    ClientTroubles troubles;
    ClientLook look{.is_writer = true, .limit = 100};
    const auto after_inserts = [&] {
        look.inserts += 10;
        look.rollbacks += 10;
        return trouble_in(troubles.judge(look));
    };
    EXPECT_EQ(after_inserts(), std::nullopt);
    EXPECT_EQ(after_inserts(), std::nullopt);
    EXPECT_EQ(after_inserts(), Trouble::failing);
    ++look.logged;
    EXPECT_EQ(after_inserts(), std::nullopt);
    look.has_uncommitted_changes = true;
    EXPECT_EQ(after_inserts(), std::nullopt);
    EXPECT_EQ(after_inserts(), std::nullopt);
}

TEST(Inserts, ThatChangeNothingHaveNotFailed)
{
    ClientTroubles troubles;
    ClientLook look{.is_writer = true, .limit = 100};
    for (int round = 0; round < 4; ++round) {
        look.inserts += 100;
        look.rollbacks += 200;
        look.wanted_rollbacks += 100;
        EXPECT_EQ(trouble_in(troubles.judge(look)), std::nullopt);
    }
}

TEST(Damage, LastsFromItsReportUntilTheNextStart)
{
    const auto damage = damage_in_log(
        "0 [ERROR] InnoDB: Failed to read page 12 from file './app/orders.ibd': Page read from "
        "tablespace is corrupted.\n",
        {});
    EXPECT_EQ(
        damage_in_log("0 [Note] other\n", damage).value_or(LoggedDamage{}).file, "app/orders.ibd");
    EXPECT_FALSE(damage_in_log("0 [Note] mariadbd: ready for connections.\n", damage));
    EXPECT_FALSE(damage_in_log("0 [Warning] Access denied for user 'InnoDB corrupt'\n", {}));
    EXPECT_FALSE(
        damage_in_log("0 [Warning] Access denied for user '[ERROR] InnoDB: corrupt'\n", {}));
    EXPECT_FALSE(
        damage_in_log("0 [ERROR] Slave SQL: Error on 'CREATE TABLE corrupt ENGINE=InnoDB'\n", {}));
    EXPECT_TRUE(
        damage_in_log("0 [ERROR] [MY-011906] [InnoDB] Database page corruption on disk\n", {}));
}

TEST(Damage, IsNeitherFoundNorForgottenByAName)
{
    EXPECT_FALSE(damage_in_log(
        "7 [ERROR] InnoDB: Cannot add field `c32` in table `app`.`corrupt_uploads` because after "
        "adding it, the row size is 8190\n",
        {}));
    EXPECT_TRUE(damage_in_log(
        "7 [Warning] Access denied for user 'x: ready for connections'@'web1'\n", LoggedDamage{}));
}

TEST(Damage, HasEndedAServerOnlyIfItsLastWordsSaySo)
{
    const std::string damage = "0 [ERROR] InnoDB: File './app/orders.ibd' is corrupted\n";
    const std::string death = damage + "0 [ERROR] Aborting\n";
    EXPECT_TRUE(has_died_of_damage(death));
    EXPECT_FALSE(has_died_of_damage(damage));
    EXPECT_FALSE(has_died_of_damage(death + "0 [Note] mariadbd: ready for connections.\n"));
    EXPECT_FALSE(
        has_died_of_damage("7 [Warning] Access denied for user '\n" + death + "'@'web1'\n"));
}

TEST(ALock, IsATroubleOnlyIfItLasts)
{
    ClientTroubles troubles;
    ClientLook look{.is_writer = true, .limit = 100};
    look.wait = {.time = std::chrono::seconds(5), .is_for_row = true, .holder = "session 7"};
    EXPECT_EQ(trouble_in(troubles.judge(look)), std::nullopt);
    look.wait.time = std::chrono::seconds(6);
    const auto doubts = troubles.judge(look);
    ASSERT_EQ(trouble_in(doubts), Trouble::blocked);
    EXPECT_THAT(doubts.front().cause, testing::ContainsRegex("row lock.* is in session 7"));
}

TEST(ALock, HoldsReplicationUpIfTwoLooksSeeThat)
{
    ClientTroubles troubles;
    ClientLook look{.limit = 100};
    EXPECT_EQ(trouble_in(troubles.judge(look)), std::nullopt);
    look.applier_waits_for = "";
    EXPECT_EQ(trouble_in(troubles.judge(look)), std::nullopt);
    const auto doubts = troubles.judge(look);
    ASSERT_EQ(trouble_in(doubts), Trouble::applier_blocked);
    EXPECT_THAT(doubts.front().cause, testing::EndsWith("as behind a backup"));
}

} // namespace

} // namespace mmm::model

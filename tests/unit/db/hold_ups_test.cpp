// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/blocked_optimize.h"
#include "lib/db/hold_ups.h"
#include "lib/db/sessions.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::db {
namespace {

using HeldBy = model::ApplierHoldUp::Lock;

Rows process_list(std::vector<Rows::Row> rows)
{
    rows.push_back({"1", "mmm_agent", "Query", "0", "starting", "SHOW PROCESSLIST"});
    return {{"Id", "User", "Command", "Time", "State", "Info"}, std::move(rows)};
}

model::ApplierHoldUp applier_in(
    const std::string& state,
    const std::string& statement,
    std::vector<Rows::Row> transactions = {})
{
    return hold_up_in(
        process_list({{"7", "system user", "Slave_worker", "5", state, statement}}),
        {{"session", "age", "waited"}, std::move(transactions)},
        1);
}

TEST(ABlockedOptimize, IsFoundByItsStateAndStatementWithTheGtidOfItsThread)
{
    const auto found = [](const char* user, const char* state, const char* statement) {
        return blocked_optimize_in(
            process_list({{"14", user, "Query", "5", state, statement}}), "aa:3#4,\nbb:7#1:9#14");
    };
    const auto* const waits = "Waiting for table metadata lock";
    EXPECT_EQ(found("system user", waits, "OPTIMIZE TABLE t"), BlockedOptimize("14", "bb:9"));
    EXPECT_EQ(found("system user", waits, "ALTER TABLE optimize FORCE"), std::nullopt);
    EXPECT_EQ(found("system user", "altering table", "OPTIMIZE TABLE t"), std::nullopt);
    EXPECT_EQ(found("root", waits, "OPTIMIZE TABLE t"), std::nullopt);
}

TEST(AnApplier, MayWaitForATransactionWithoutASession)
{
    const auto hold_up =
        applier_in("Updating", "", {{"0", "40", std::nullopt}, {"7", "9", "8"}, {"0", "3", ""}});
    EXPECT_EQ(hold_up.waits_for.count(), 8);
    EXPECT_EQ(hold_up.oldest_prepared, std::chrono::seconds(40));
    EXPECT_EQ(applier_in("Updating", "", {{"7", "9", "8"}}).oldest_prepared, std::nullopt);
}

TEST(AnApplier, MayWaitForAnOlderSessionThatHasLocks)
{
    const auto may_wait_for = [](const char* user, const char* state, Rows::Row transaction) {
        return hold_up_in(
                   process_list(
                       {{"7", "system user", "Slave_worker", "5", "Updating", ""},
                        {"8", user, "Query", "5", state, ""}}),
                   {{"session", "age", "waited", "locks"},
                    {{"7", "9", "8", "2"}, std::move(transaction)}},
                   1)
            .session_may_hold_row;
    };
    EXPECT_TRUE(may_wait_for("app", "", {"8", "20", std::nullopt, "2"}));
    EXPECT_TRUE(may_wait_for("system user", "Updating", {"8", "20", std::nullopt, "2"}));
    EXPECT_FALSE(may_wait_for("app", "", {"8", "3", std::nullopt, "2"})) << "it began later";
    EXPECT_FALSE(may_wait_for("app", "", {"8", "20", std::nullopt, "0"})) << "it only reads";
    EXPECT_FALSE(may_wait_for("app", "", {"8", "20", "6", "2"})) << "it waits too";
    EXPECT_FALSE(may_wait_for(
        "system user", "Waiting for prior transaction to commit", {"8", "9", std::nullopt, "2"}));
}

TEST(AClient, WaitsForTheOldestTransactionThatHasLocks)
{
    const Rows sessions{
        {"Id", "User", "Host", "Command"},
        {{"4", "backup", "localhost", "Query"},
         {"5", "app", "web:4001", "Sleep"},
         {"6", "app", "web:4002", "Query"}}};
    const Rows transactions{
        {"session", "age", "waited", "locks", "changes"},
        {{"4", "900", std::nullopt, "0", "0"},
         {"5", "60", std::nullopt, "2", "1"},
         {"6", "9", "8", "2", "0"}}};
    model::ClientLook look{.connected = 3, .limit = 3};
    add_sessions(look, sessions, transactions);
    EXPECT_EQ(look.wait.time.count(), 8);
    EXPECT_EQ(look.wait.holder, "session 5 of app@web");
    EXPECT_EQ(look.most_connected, "app@web");
}

TEST(ReadersOfAReplica, WaitBehindAnAlterThatWaitsForAReport)
{
    const Rows transactions{
        {"session", "age", "waited", "locks", "changes"},
        {{"3", "99", std::nullopt, "1", "1"}, {"4", "90", std::nullopt, "0", "0"}}};
    std::vector<Rows::Row> sessions{
        {"3", "system user", "", "Query", "99", "Waiting for preceding transaction to commit"},
        {"4", "report", "bi:4001", "Sleep", "80", ""},
        {"5", "system user", "", "Query", "20", "Waiting for table metadata lock"}};
    const auto look_at = [&] {
        model::ClientLook look{.limit = 100};
        add_sessions(
            look, {{"Id", "User", "Host", "Command", "Time", "State"}, sessions}, transactions);
        return look;
    };
    EXPECT_EQ(look_at().applier_waits_for, "session 4 of report@bi");
    EXPECT_EQ(look_at().wait.time.count(), 0) << "no client waits yet";
    sessions.push_back({"6", "app", "web:4002", "Query", "7", "Waiting for table metadata lock"});
    EXPECT_EQ(look_at().wait.time.count(), 7);
    EXPECT_EQ(look_at().wait.holder, "session 4 of report@bi");
}

TEST(AnApplier, IsHeldUpByEachKindOfLock)
{
    for (const auto* state :
         {"Waiting for global read lock", "Waiting for commit lock", "Waiting for backup lock"}) {
        EXPECT_EQ(applier_in(state, "").lock, HeldBy::server) << state;
    }
    for (const auto* state : {"Waiting for table metadata lock", "Waiting for table flush"}) {
        EXPECT_EQ(applier_in(state, "").lock, HeldBy::table) << state;
    }
    EXPECT_EQ(
        applier_in("Update_rows_log_event::find_row()", "", {{"7", "9", "2"}}).lock, HeldBy::table);
    EXPECT_EQ(applier_in("Waiting for work from SQL thread", "").lock, HeldBy::none);
}

TEST(AnApplier, IsInterruptibleOnlyWhereTheServerTakesItsWorkBack)
{
    EXPECT_THAT(
        applier_in("Updating", "UPDATE t SET v = 1", {{"7", "9", "0"}}).interruptible,
        testing::ElementsAre(7));
    EXPECT_THAT(
        applier_in("copy to tmp table", "ALTER TABLE t ADD c INT").interruptible,
        testing::ElementsAre(7));
    EXPECT_THAT(
        applier_in("Updating", "UPDATE myisam SET v = 1").interruptible, testing::IsEmpty());
}

TEST(AChangeOfReplication, IsDelayedByALockThatOnlyTheAgentWaitsFor)
{
    const auto waiting = [](const char* user) {
        return hold_up_in(
            process_list(
                {{"9",
                  user,
                  "Query",
                  "2",
                  "Waiting for backup lock",
                  "SET GLOBAL gtid_slave_pos=''"}}),
            {},
            1);
    };
    EXPECT_TRUE(waiting("mmm_agent").delays_change);
    EXPECT_EQ(waiting("mmm_agent").lock, HeldBy::server);
    EXPECT_FALSE(waiting("app").delays_change);
}

TEST(StalledWrites, AreThoseOfClientsInALockOrACommit)
{
    const auto stalled = stalled_writes_in(
        process_list(
            {{"2", "app", "Query", "4", "Waiting for global read lock", "INSERT"},
             {"3", "app", "Query", "90", "Sending data", "SELECT"},
             {"4", "system user", "Query", "70", "Waiting for commit lock", ""}}),
        1);
    EXPECT_EQ(
        stalled,
        (model::StalledWrites{
            .sessions = 1,
            .longest = std::chrono::seconds(4),
            .wait_for_lock = true,
            .others = {{3, "app@", std::chrono::seconds(90)}}}));
}

TEST(StalledWrites, ComeWithEveryStatementThatMayHoldThemUp)
{
    const auto stalled = stalled_writes_in(
        process_list(
            {{"2", "app", "Query", "4", "Commit", "INSERT"},
             {"3", "dba", "Query", "5", "Writing to net", "SHOW BINLOG EVENTS"},
             {"4", "app", "Sleep", "70", "", ""},
             {"8", "mmm_agent", "Query", "5", "starting", "SHOW MASTER STATUS"},
             {"5", "app", "Query", "9", "Waiting for table metadata lock", "ALTER TABLE t FORCE"},
             {"6", "replica", "Binlog Dump", "70", "Writing to net", ""}}),
        1);
    EXPECT_THAT(
        stalled.others,
        testing::ElementsAre(model::RunningStatement{3, "dba@", std::chrono::seconds(5), true}));
}

TEST(AClientSession, RunsAStatementWhateverItsText)
{
    const auto sessions = client_sessions_in(
        process_list(
            {{"2", "app", "Query", "1", "User sleep", "SELECT SLEEP(2) INTO @a"},
             {"3", "app", "Execute", "0", "closing tables", ""},
             {"4", "app", "Sleep", "0", "", ""},
             {"5", "unauthenticated user", "Connect", "0", "login", ""}}),
        1);
    ASSERT_EQ(sessions.size(), 4U);
    EXPECT_EQ(sessions[0].running, std::chrono::seconds(1));
    EXPECT_TRUE(sessions[1].running);
    EXPECT_FALSE(sessions[2].running);
    EXPECT_FALSE(sessions[3].running);
}

} // namespace
} // namespace mmm::db

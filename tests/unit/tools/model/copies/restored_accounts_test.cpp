// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/restored_accounts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <vector>

namespace mmm::model {
namespace {

using testing::Contains;
using testing::IsEmpty;
using testing::Not;
using testing::UnorderedElementsAre;

ClusterUsers users_of_two_hosts()
{
    return {
        .agent = "agent",
        .replication = "repl",
        .addresses = {"10.0.0.1", "10.0.0.2"},
        .recorded_addresses = {"10.0.0.1", "10.0.0.2"}};
}

TEST(RestoredAccounts, ExistForEveryHostOfToday)
{
    EXPECT_THAT(
        plan_restored_accounts(users_of_two_hosts(), {{"agent", "10.0.0.1"}}, std::nullopt).wanted,
        UnorderedElementsAre(
            AccountId{"agent", "localhost"},
            AccountId{"agent", "10.0.0.1"},
            AccountId{"agent", "10.0.0.2"},
            AccountId{"repl", "10.0.0.1"},
            AccountId{"repl", "10.0.0.2"}));
}

TEST(RestoredAccounts, DoNotBringBackRemovedHostsWildcardsOrFormerNames)
{
    auto users = users_of_two_hosts();
    users.former = {"old"};
    const std::vector<AccountId> gone{
        {"repl", "10.0.0.9"},
        {"repl", "10.0.0.%"},
        {"old", "localhost"},
        {"mmm_agent", "10.0.0.1"}};
    EXPECT_EQ(plan_restored_accounts(users, gone, std::nullopt).obsolete, gone);
    EXPECT_EQ(plan_restored_accounts(users, gone, std::vector<AccountId>()).obsolete, gone);
}

TEST(RestoredAccounts, KeepWhatARunningServerHasButNotItsPassword)
{
    const AccountId second_site{"repl", "10.1.0.1"};
    const auto plan =
        plan_restored_accounts(users_of_two_hosts(), {second_site}, std::vector{second_site});
    EXPECT_THAT(plan.obsolete, IsEmpty());
    EXPECT_THAT(plan.wanted, Not(Contains(second_site)));
}

TEST(RestoredAccounts, IncludeFurtherAddressesOfTheHostsWhenNoServerRuns)
{
    auto users = users_of_two_hosts();
    users.recorded_addresses.emplace_back("10.2.0.1");
    EXPECT_THAT(
        plan_restored_accounts(users, {}, std::nullopt).wanted,
        Contains(AccountId{"repl", "10.2.0.1"}));
}

TEST(RestoredAccounts, KeepTheWildcardsOfAManualSetupThatStillMatch)
{
    auto users = users_of_two_hosts();
    users.recorded_addresses.clear();
    const auto plan =
        plan_restored_accounts(users, {{"repl", "10.0.0.%"}, {"agent", "10.9.%"}}, std::nullopt);
    EXPECT_THAT(plan.wanted, Contains(AccountId{"repl", "10.0.0.%"}));
    EXPECT_THAT(plan.wanted, Not(Contains(AccountId{"repl", "10.0.0.1"})));
    EXPECT_THAT(plan.wanted, Contains(AccountId{"agent", "10.0.0.1"}));
    EXPECT_THAT(plan.obsolete, UnorderedElementsAre(AccountId{"agent", "10.9.%"}));
}

TEST(RestoredAccounts, LeaveOtherAccountsOfASharedMonitoringUserAlone)
{
    auto users = users_of_two_hosts();
    users.monitoring = "nagios";
    const auto plan = plan_restored_accounts(users, {{"nagios", "10.3.0.1"}}, std::nullopt);
    EXPECT_THAT(plan.obsolete, IsEmpty());
    EXPECT_THAT(plan.wanted, Contains(AccountId{"nagios", "10.0.0.2"}));
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/preflight_data.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

/// A MariaDB server that has executed up to these, and wrote them all.
PreflightHost
host_with(const std::string& name, std::vector<std::string> tables, const std::string& position)
{
    PreflightHost host;
    host.name = name;
    host.is_master = name.front() == 'M';
    auto& facts = host.facts.emplace();
    const auto executed = MariadbPosition::parse(position);
    facts.executed = Transactions(
        MariadbHistory{*executed, MariadbState::parse(position).value_or(MariadbState())});
    host.settings.emplace().tables = std::move(tables);
    return host;
}

const std::vector<std::string> shop{"shop", "shop.items", "shop.orders", "shop.users"};

TEST(Data, ThatIsTheSameIsRight)
{
    const auto m1 = host_with("M1", shop, "");
    EXPECT_THAT(data_faults(m1, {host_with("M2", shop, ""), host_with("s1", shop, "")}), IsEmpty());
}

/// The binary log was switched on after the tables were made.
TEST(Data, OlderThanTheLogIsNamedOnBothSidesWithWhatFillsAHost)
{
    const auto m1 = host_with("M1", shop, "");
    const auto m2 = host_with("M2", {}, "");
    const auto s1 = host_with("s1", {}, "");

    EXPECT_THAT(
        data_faults(m2, {m1, s1}),
        ElementsAre(
            "lacks data of M1 (shop, shop.items, shop.orders and 1 more); replication will "
            "not copy this data: run pcs node standby M2 (before \"mmm_config apply\"), "
            "and when M1 is the writer, run mmm_clone M2"));
    EXPECT_THAT(
        data_faults(m1, {m2, s1}),
        ElementsAre(AllOf(
            StartsWith("has data that is missing on M2 and s1 (shop, "),
            HasSubstr("pcs node standby M2 s1 (before"),
            HasSubstr("mmm_clone HOST"))));
}

TEST(Data, OfASlaveIsNeverFollowed)
{
    EXPECT_THAT(
        data_faults(host_with("M1", {}, ""), {host_with("s1", shop, "")}),
        ElementsAre(HasSubstr("load what you need into a master")));
}

TEST(Data, OnTheWayToAReplicaIsNoFault)
{
    const auto writer = host_with("M1", shop, "0-1-104");
    auto replica = host_with("M2", {}, "0-1-100");
    EXPECT_THAT(data_faults(writer, {replica}), testing::SizeIs(1));
    replica.facts->link.emplace();
    EXPECT_THAT(data_faults(writer, {replica}), IsEmpty());
    EXPECT_THAT(data_faults(replica, {writer}), IsEmpty());

    // It has executed all that there is, and lacks them still.
    auto deprived = host_with("M2", {}, "0-1-104");
    deprived.facts->link.emplace();
    EXPECT_THAT(data_faults(writer, {deprived}), testing::SizeIs(1));
}

TEST(Data, ThatBothHaveOfTheirOwnNeedsADecision)
{
    EXPECT_THAT(
        data_faults(host_with("M1", shop, ""), {host_with("M2", {"wiki"}, "")}),
        ElementsAre(AllOf(
            StartsWith("has data that M2 lacks (shop, "),
            HasSubstr("and the other way round (wiki)"))));
}

/// As when accounts were made without SET sql_log_bin = 0.
TEST(Transactions, ThatEachHostWroteByItselfAreToldBeforeTheySetAHostApart)
{
    const auto m1 = host_with("M1", shop, "0-1-3");
    const auto m2 = host_with("M2", shop, "0-2-4");

    EXPECT_THAT(
        data_faults(m1, {m2}),
        ElementsAre(AllOf(
            StartsWith("has transactions that M2 lacks (0-1-"),
            HasSubstr("RESET MASTER on each"))));
    EXPECT_THAT(data_faults(m1, {host_with("M2", shop, "")}), IsEmpty());
}

TEST(Data, OfAHostThatDoesNotTellIsNotJudged)
{
    auto silent = host_with("M2", {}, "");
    silent.settings.reset();
    EXPECT_THAT(data_faults(host_with("M1", shop, ""), {silent}), IsEmpty());
}

} // namespace
} // namespace mmm::model

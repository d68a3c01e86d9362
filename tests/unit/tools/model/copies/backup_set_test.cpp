// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/recovery/kept_time.h"
#include "lib/tools/model/copies/backup_set.h"

#include <gmock/gmock.h>

namespace {

using namespace mmm::model;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

Backup backup(const std::string& name, const std::string& base = "")
{
    Backup made;
    made.name = name;
    made.host = "slave1";
    made.version = "10.11.6-MariaDB";
    made.base = base;
    made.lsn = "1";
    return made;
}

const std::vector<Backup> week{
    backup("1"), backup("2", "1"), backup("3", "2"), backup("4"), backup("5", "4")};

std::vector<std::string> names_of(const std::vector<Backup>& backups)
{
    std::vector<std::string> names;
    for (const auto& each : backups) {
        names.push_back(each.name);
    }
    return names;
}

TEST(ABackup, ComesWithAllThatItBuildsOn)
{
    EXPECT_THAT(names_of(*chain_of(week, "3")), ElementsAre("1", "2", "3"));
    EXPECT_THAT(names_of(*chain_of(week, "4")), ElementsAre("4"));
}

TEST(ABackup, IsTheLastOneWhenNoneIsNamed)
{
    EXPECT_THAT(names_of(*chain_of(week, "")), ElementsAre("4", "5"));
}

TEST(ABackup, IsOfNoUseWithoutItsBase)
{
    const auto chain = chain_of({backup("2", "1")}, "2");
    ASSERT_FALSE(chain);
    EXPECT_THAT(chain.error().message, HasSubstr("not there any more"));
    EXPECT_FALSE(chain_of({}, ""));
    EXPECT_FALSE(chain_of(week, "9"));
}

TEST(ABackup, MustBeOlderThanWhatIsWanted)
{
    auto monday = backup("1");
    monday.taken_at = 100;
    monday.position.transactions = *Transactions::parse("0-1-50");
    auto tuesday = backup("2");
    tuesday.taken_at = 200;
    tuesday.position.transactions = *Transactions::parse("0-1-90");
    const std::vector both{monday, tuesday};
    EXPECT_THAT(names_of(backups_before(both, {.time = 150})), ElementsAre("1"));
    EXPECT_THAT(
        names_of(backups_before(both, {.transactions = *Transactions::parse("0-1-89")})),
        ElementsAre("1"));
    EXPECT_THAT(
        names_of(backups_before(both, {.transactions = *Transactions::parse("0-1-90")})),
        ElementsAre("1", "2"));
    EXPECT_THAT(names_of(backups_before(both, {})), ElementsAre("1", "2"));
}

TEST(ABackup, ThatBuildsOnItselfIsNone)
{
    EXPECT_FALSE(chain_of({backup("1", "2"), backup("2", "1")}, "1"));
}

TEST(OldBackups, GoUnlessNewOnesBuildOnThem)
{
    EXPECT_THAT(backups_to_remove(week, week.back(), 1), UnorderedElementsAre("1", "2", "3"));
    EXPECT_THAT(backups_to_remove(week, week.back(), 3), IsEmpty());
    EXPECT_THAT(backups_to_remove(week, week.back(), 9), IsEmpty());
}

TEST(OldBackups, StayWithTheirBaseIfRenamedAndDisplaceNone)
{
    std::vector all{
        backup("1"), backup("before-upgrade", "1"), backup("3"), backup("4"), backup("5")};
    all[1].is_renamed = true;
    EXPECT_THAT(backups_to_remove(all, all.back(), 2), ElementsAre("3"));
}

TEST(OldBackups, GoInTheOrderOfTakingWhateverTheClockSaid)
{
    std::vector<Backup> all;
    for (const std::int64_t clock : {2026, 2099, 2027, 1970}) {
        auto next = backup(std::to_string(clock));
        next.taken_at = clock;
        next.sequence = next_sequence(all, clock);
        all.push_back(next);
    }
    EXPECT_THAT(backups_to_remove(all, all.back(), 2), ElementsAre("2099", "2026"));
    EXPECT_THAT(names_of(*chain_of(all, "")), ElementsAre("1970"));
}

TEST(OldBackups, AreNotDisplacedByPartialOnes)
{
    std::vector all{backup("1"), backup("2"), backup("3"), backup("4")};
    all[2].is_apart = all[3].is_apart = true;
    all[2].partial = all[3].partial = "its replication is filtered";
    EXPECT_THAT(backups_to_remove(all, all.back(), 1), ElementsAre("3"));
    all.push_back(backup("5"));
    EXPECT_THAT(backups_to_remove(all, all.back(), 2), ElementsAre("1"));
}

TEST(OldBackups, AreNotDisplacedByOneThatLacksItsBase)
{
    const std::vector all{backup("1"), backup("3", "2"), backup("4")};
    EXPECT_THAT(backups_to_remove(all, all.back(), 2), IsEmpty());
}

TEST(OldBackups, LeaveTheLatestDataWhenAStoppedReplicaIsBackedUp)
{
    std::vector all{backup("1"), backup("2"), backup("3")};
    all[0].position.transactions = *Transactions::parse("0-1-80");
    all[1].position.transactions = *Transactions::parse("0-1-90");
    all[2].position.transactions = *Transactions::parse("0-1-50");
    EXPECT_THAT(backups_to_remove(all, all.back(), 1), ElementsAre("1"));
}

TEST(AnIncrementalBackup, FindsItsBaseUnderAnotherName)
{
    std::vector all{backup("kept"), backup("2", "1")};
    all[0].first_name = "1";
    EXPECT_THAT(names_of(*chain_of(all, "2")), ElementsAre("kept", "2"));
}

TEST(AnIncrementalBackup, BuildsOnTheLastOneOfTheSameHostAndServer)
{
    EXPECT_EQ(base_for(week, "slave1", "10.11.6-MariaDB")->name, "5");
    EXPECT_EQ(base_for(week, "M2", "10.11.6-MariaDB"), nullptr);
    EXPECT_EQ(base_for(week, "slave1", "10.11.7-MariaDB"), nullptr);
    EXPECT_EQ(base_for({backup("2", "1")}, "slave1", "10.11.6-MariaDB"), nullptr);
}

TEST(AReplicasData, IsOldIfItsReplicationHasStoppedOrIsFarBehind)
{
    Host replica;
    replica.state = HostState::online;
    ServerFacts facts;
    facts.read_only = false;
    EXPECT_EQ(why_data_is_old(replica, facts, 60), "");
    facts.read_only = true;
    EXPECT_THAT(why_data_is_old(replica, facts, 60), HasSubstr("not running"));
    auto& link = facts.link.emplace();
    link.receiver = Receiver::running;
    EXPECT_THAT(why_data_is_old(replica, facts, 60), HasSubstr("not running"));
    link.applier_running = true;
    link.lag_seconds = 60;
    EXPECT_EQ(why_data_is_old(replica, facts, 60), "");
    link.lag_seconds = 61;
    EXPECT_THAT(why_data_is_old(replica, facts, 60), HasSubstr("more than 60 s behind"));
    link.lag_seconds = 0;
    replica.state = HostState::replication_delay;
    EXPECT_THAT(why_data_is_old(replica, facts, 60), HasSubstr("behind"));
}

Host host(const std::string& name, HostMode mode, HostState state)
{
    Host made;
    made.name = name;
    made.mode = mode;
    made.state = state;
    made.reachable = true;
    made.running = true;
    return made;
}

MmmView three_hosts()
{
    MmmView roles;
    roles.hosts = {
        host("M1", HostMode::master, HostState::online),
        host("M2", HostMode::master, HostState::online),
        host("slave1", HostMode::slave, HostState::online)};
    roles.hosts[0].promoted = true;
    return roles;
}

TEST(TheHostThatCanBeSpared, IsASlave)
{
    EXPECT_THAT(choose_spare_host(three_hosts(), "slave1").reason, IsEmpty());
    const auto other = choose_spare_host(three_hosts(), "M2");
    EXPECT_EQ(other.host, "slave1");
    EXPECT_THAT(other.reason, HasSubstr("slave1 is better suited for a backup"));
}

TEST(TheHostThatCanBeSpared, IsTheOtherMasterWithoutAGoodSlave)
{
    auto roles = three_hosts();
    roles.hosts[2].state = HostState::replication_fail;
    EXPECT_THAT(choose_spare_host(roles, "M2").reason, IsEmpty());
    EXPECT_EQ(choose_spare_host(roles, "M1").host, "M2");
}

TEST(TheHostThatCanBeSpared, HasOtherRowsThanTheWriterOnlyIfAllHave)
{
    auto roles = three_hosts();
    const LastComparison differing{.at = 1, .reference = "M1", .result = DataResult::differs};
    roles.hosts[2].comparison = differing;
    roles.hosts[1].state = HostState::replication_delay;
    EXPECT_EQ(choose_spare_host(roles, "slave1").host, "M2");

    roles.hosts[1].comparison = differing;
    EXPECT_EQ(choose_spare_host(roles, "M2").host, "slave1");
}

TEST(TheHostThatCanBeSpared, IsNeverTheWriter)
{
    auto roles = three_hosts();
    roles.hosts.resize(1);
    const auto choice = choose_spare_host(roles, "M1");
    EXPECT_THAT(choice.host, IsEmpty());
    EXPECT_THAT(choice.reason, HasSubstr("M1 is the writer"));
}

TEST(TheHostThatCanBeSpared, HasAllTheData)
{
    auto roles = three_hosts();
    roles.hosts[2].bystander = "its replication is filtered (replicate_ignore_table=app.payments)";
    roles.hosts[1].doubts = {{Trouble::risk, "a table is MyISAM", "convert it"}};
    EXPECT_EQ(choose_spare_host(roles, "slave1").host, "M2");
    EXPECT_EQ(why_data_is_partial(roles.hosts[1]), "");
    roles.hosts[1].filter = "replicate_ignore_table=app.log";
    EXPECT_THAT(why_data_is_partial(roles.hosts[1]), HasSubstr("app.log"));
}

TEST(AClustersMark, DoesNotHoldOnMachinesThatAllHaveOtherAddresses)
{
    auto roles = three_hosts();
    const std::vector<std::string> production{"10.0.0.1", "10.0.0.2"};
    EXPECT_FALSE(is_copied_cluster(roles, production));
    roles.hosts[0].address = "10.9.0.1";
    roles.hosts[1].address = "10.0.0.2";
    EXPECT_FALSE(is_copied_cluster(roles, production));
    roles.hosts[1].address = "10.9.0.2";
    EXPECT_TRUE(is_copied_cluster(roles, production));
    EXPECT_FALSE(is_copied_cluster(roles, {}));
}

TEST(SavedTransactions, AgeNeitherInAQuarantineNorByABoot)
{
    constexpr std::int64_t minute = 60000;
    EXPECT_EQ(kept_between(minute, 16 * minute), 15 * minute);
    EXPECT_EQ(kept_between(minute, minute * 60 * 24 * 40), 0);
    EXPECT_EQ(kept_between(500 * minute, minute), 0);
}

} // namespace

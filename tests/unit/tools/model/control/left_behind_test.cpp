// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What "plan move_role" and "why" say of versions.
#include "lib/tools/model/control/move_preview.h"
#include "tests/unit/model/cluster/a_cluster.h"
#include "tests/unit/tools/model/control/a_move_situation.h"
#include "tests/unit/tools/model/findings/observed.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using ::testing::Contains;
using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

std::string preview(const AMoveSituation& situation)
{
    return render_preview(
        {.role = "writer", .resource = "mysql-clone", .from = "M1", .host = "M2"}, situation.now);
}

AMoveSituation lossless()
{
    AMoveSituation situation;
    situation.now.rules.durability = Durability::lossless;
    situation.now.rules.hosts = {"M1", "M2", "slave1"};
    situation.now.candidate.facts->semi_sync.available = true;
    return situation;
}

TEST(AMoveThatAllCanFollow, SaysNothingOfVersions)
{
    EXPECT_THAT(
        preview(lossless().versions("8.0.33", "5.7.20", "8.0.33")),
        EndsWith("blocks the switchover\nnothing prevents the switchover\n"));
    EXPECT_THAT(
        preview(lossless().versions("8.0.11", "8.0.33", "8.0.11").silent("slave1", "down")),
        Not(HasSubstr("versions")));
}

TEST(TheLastMoveOfAnUpgrade, NamesTheOldWriterAndIsAllowed)
{
    EXPECT_THAT(
        preview(lossless().versions("5.7.20-log", "8.0.33", "8.0.33")),
        EndsWith(
            "versions:\n  M2 (MySQL 8.0) is not a supported replication source for M1 (MySQL 5.7): "
            "replication to an older version may stop at any transaction. Next: upgrade M1\n"
            "nothing else prevents the switchover, and move_role would perform it\n"));
}

TEST(AHostOfTheOtherProduct, IsNotToldToUpgrade)
{
    EXPECT_THAT(
        preview(lossless().versions("10.11.6-MariaDB", "8.0.33", "8.0.33")),
        HasSubstr(
            "replication between MySQL and MariaDB may stop at any transaction. Next: "
            "install the new writer's product and version on M1\n"));
}

TEST(TheLastMoveOfAnUpgrade, IsAllowedWithTwoHosts)
{
    auto situation = lossless().versions("5.7.20", "8.0.33", "");
    situation.now.others.erase(situation.now.others.begin());
    situation.now.rules.hosts.pop_back();

    EXPECT_THAT(find_objections(situation.now), IsEmpty());
}

TEST(AMoveThatLeavesAllBehind, IsRefusedOnlyWithLossless)
{
    auto situation = lossless().versions("5.7.20", "8.0.33", "5.7.20");
    EXPECT_THAT(
        find_objections(situation.now), ElementsAre(EndsWith("first upgrade slave1 (MySQL 5.7)")));

    situation.now.rules.durability = Durability::available;
    EXPECT_THAT(find_objections(situation.now), IsEmpty());
    EXPECT_THAT(
        preview(situation),
        HasSubstr("is not a supported replication source for M1 (MySQL 5.7), slave1 (MySQL 5.7):"));
}

TEST(AHostThatIsDown, IsNotTakenToFollow)
{
    auto situation = lossless().versions("5.7.20", "8.0.33", "");
    situation.now.others.erase(situation.now.others.begin());

    EXPECT_THAT(
        preview(situation),
        HasSubstr(
            "it is not known whether slave1 (version unknown) can replicate from M2 (MySQL 8.0)"));
}

std::vector<std::string> why(const ACluster& cluster)
{
    std::vector<std::string> lines;
    for (const auto& finding : findings_of(cluster.view)) {
        lines.push_back(to_text(finding));
    }
    return lines;
}

TEST(Why, SaysNothingOfPatchReleasesOrOfAHostWithAnOlderAgent)
{
    EXPECT_THAT(
        why(ACluster().runs("M1", "8.0.33").runs("M2", "8.0.11")), Each(Not(HasSubstr("version"))));
}

TEST(Why, NamesMixedVersionsAndWhomTheNextWriterWouldLeaveBehind)
{
    const auto lines = why(ACluster().runs("M1", "5.7.20").runs("M2", "8.0.33"));

    EXPECT_THAT(
        lines,
        Contains(HasSubstr(
            "cluster: the servers have different major versions: M1 (MySQL 5.7), M2 "
            "(MySQL 8.0), slave1 (version unknown)")));
    EXPECT_THAT(
        lines,
        Contains(HasSubstr(
            "writer: M2 (MySQL 8.0), the failover candidate, is not a supported "
            "replication source for M1 (MySQL 5.7):")));
}

TEST(Why, NamesTheVersionAsTheCauseOnlyOfAReplicaThatIsOlderThanTheWriter)
{
    ACluster cluster;
    cluster.runs("M1", "8.0.33").runs("slave1", "5.7.20").says("slave1", "REPLICATION_FAIL");
    cluster.node("slave1").attributes["mmm-checks-mysql"] = "rep_threads=0,1763719200,ERROR";
    cluster.node("slave1").attributes["mmm-reason-mysql"] = "error 22";

    EXPECT_THAT(
        why(cluster),
        Contains(
            "slave1: does not replicate, and its MySQL 5.7 cannot replicate from the MySQL "
            "8.0 of the writer M1 (error 22). Next: upgrade slave1; replication then resumes "
            "where it stopped"));
    EXPECT_THAT(why(cluster.runs("slave1", "8.0.11")), Each(Not(HasSubstr("upgrade"))));
}

} // namespace
} // namespace mmm::model

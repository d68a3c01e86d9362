// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/cluster/mmm_view.h"
#include "tests/unit/model/cluster/a_cluster.h"
#include "tests/unit/tools/model/findings/observed.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;

/// The lines about readers.
std::vector<std::string> findings(const ACluster& cluster)
{
    const auto roles = view_roles(cluster.view, {});
    EXPECT_TRUE(roles);
    std::vector<std::string> lines;
    for (const auto& finding : findings_of(cluster.view)) {
        if (finding.subject == "readers") {
            lines.push_back(to_text(finding));
        }
    }
    return lines;
}

TEST(Readers, AtReplicasThatAreNotWellAreToldWhileNobodyIsOnline)
{
    ACluster cluster;
    cluster.says("M1", "HARD_OFFLINE")
        .says("M2", "REPLICATION_FAIL")
        .says("slave1", "REPLICATION_DELAY");
    cluster.instance("reader", 1).nodes = {"M2"};

    const auto lines = findings(cluster);

    EXPECT_THAT(
        lines,
        Contains(
            "readers: M2 has addresses of the role reader although its state is "
            "REPLICATION_FAIL, because no host is ONLINE"));
    EXPECT_THAT(
        lines,
        Contains(
            "readers: slave1 has addresses of the role reader although its state is "
            "REPLICATION_DELAY, because no host is ONLINE"));
}

TEST(Readers, AtAReplicaThatIsNotWellAreAboutToMoveWhenSomebodyIsOnline)
{
    ACluster cluster;
    cluster.says("slave1", "REPLICATION_FAIL");

    EXPECT_THAT(
        findings(cluster),
        ElementsAre(
            "readers: slave1 has addresses of the role reader although its state is "
            "REPLICATION_FAIL; the addresses are being moved"));
}

TEST(Readers, OfAHostThatWasSetOfflineComeBackWhenItIsSetOnline)
{
    ACluster cluster;
    cluster.says("slave1", "ADMIN_OFFLINE");
    cluster.node("slave1").attributes["mmm-reason-mysql"] = "set offline by an operator";
    cluster.ordered("slave1", "offline");
    cluster.instance("reader", 2).nodes = {"M1"};

    EXPECT_THAT(
        findings(cluster),
        ElementsAre(
            "readers: slave1 has no address of the role reader: its state is ADMIN_OFFLINE"))
        << "the host's own line has the reason and the next step";
}

} // namespace
} // namespace mmm::model

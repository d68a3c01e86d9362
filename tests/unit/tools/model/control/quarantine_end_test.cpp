// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/quarantine_end.h"
#include "tests/unit/model/cluster/a_cluster.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

std::string against_end(const ACluster& cluster)
{
    const auto roles = *view_roles(cluster.view, "");
    return obstacle_to_ending_quarantine(cluster.view.status, roles, *roles.find_host("M2"))
        .value_or("");
}

TEST(AQuarantine, EndsOnlyWhereNobodyCanBeTheWriter)
{
    ACluster cluster;
    EXPECT_THAT(against_end(cluster), testing::HasSubstr("cannot replicate from the writer 'M1'"));
    cluster.node("M1").unclean = true;
    EXPECT_THAT(against_end(cluster), testing::HasSubstr("not fenced yet"));
    cluster.database_stopped("M1");
    EXPECT_EQ(against_end(cluster), "");
    cluster.view.status.quorate = false;
    EXPECT_THAT(against_end(cluster), testing::HasSubstr("no quorum"));
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/running_transfers.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "tests/unit/model/cluster/a_cluster.h"
#include "tests/unit/tools/model/findings/observed.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

/// slave1 gets the data of M2, and its server is kept away.
ACluster in_transfer(TransferPhase phase)
{
    ACluster cluster;
    cluster.add_instance("mmm-clone-slave1-to", std::nullopt, "", "slave1");
    cluster.instance("mmm-clone-slave1-to").agent = "ocf:mmm:transfer";
    cluster.view.status.bans.push_back(
        {.constraint = transfer_ban("slave1"),
         .resource = "mysql-clone",
         .node = "slave1",
         .absolute = true});
    const TransferState state{
        .transfer = "1", .phase = phase, .from = "M2", .message = "the disk is full"};
    cluster.node("slave1").attributes[attribute_name("transfer", "slave1")] = state.to_text();
    return cluster;
}

Finding only_finding(const ACluster& cluster)
{
    auto findings = findings_of(cluster.view);
    std::erase_if(findings, [](const Finding& each) {
        return each.subject != each.host || !each.is_problem();
    });
    EXPECT_EQ(findings.size(), 1U);
    return findings.empty() ? Finding{} : findings.front();
}

TEST(ATransfersFinding, IsThereWhileThereIsATransfer)
{
    EXPECT_THAT(hosts_in_transfer(ACluster().view.status), IsEmpty());
    const auto finding = only_finding(in_transfer(TransferPhase::preparing));
    EXPECT_EQ(finding.subject, "slave1");
    EXPECT_EQ(finding.cause, "has copied the data of M2, and is making the copy consistent");
}

TEST(ATransfersFinding, NamesTheWayOutOfWhatOneHasLeft)
{
    auto cluster = in_transfer(TransferPhase::failed);
    std::erase_if(cluster.view.status.instances, [](const auto& each) {
        return each.agent == "ocf:mmm:transfer";
    });
    const auto finding = only_finding(cluster);
    EXPECT_THAT(finding.cause, HasSubstr("the disk is full"));
    EXPECT_THAT(finding.next.text(), HasSubstr("mmm_clone slave1"));
    EXPECT_THAT(finding.next.text(), HasSubstr("pcs constraint delete cli-ban-mmm-clone-slave1"));
    cluster.node("slave1").attributes.clear();
    EXPECT_THAT(only_finding(cluster).cause, HasSubstr("a data copy that has ended"));
}

TEST(ATransfersFinding, SaysThatTheHostWasLostMeanwhile)
{
    auto cluster = in_transfer(TransferPhase::copying);
    cluster.node("slave1").online = false;
    EXPECT_THAT(only_finding(cluster).cause, HasSubstr("was lost"));
}

TEST(ATransfersFinding, IsAlsoOfAServerThatStandsStillForIt)
{
    ACluster cluster;
    cluster.add_instance("mmm-clone-slave1-from", std::nullopt, "", "M2");
    cluster.instance("mmm-clone-slave1-from").agent = "ocf:mmm:transfer";
    cluster.view.status.bans.push_back(
        {.constraint = transfer_ban("M2"),
         .resource = "mysql-clone",
         .node = "M2",
         .absolute = true});
    const auto finding = only_finding(cluster);
    EXPECT_EQ(finding.subject, "M2");
    EXPECT_THAT(finding.cause, HasSubstr("is stopped while its data is copied"));
}

} // namespace
} // namespace mmm::model

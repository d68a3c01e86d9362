// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What "why" makes of clusters as Pacemaker really described them.
#include "lib/base/cat.h"
#include "lib/cluster/cib_description.h"
#include "lib/cluster/crm_mon_xml.h"
#include "tests/unit/cluster/captured.h"
#include "tests/unit/tools/model/findings/observed.h"

#include <gtest/gtest.h>

namespace mmm::cluster {

namespace {

std::string explained(
    const std::string& situation, const std::string& configuration, const std::string& pacemaker)
{
    auto status = parse_crm_mon(captured(situation + ".crm_mon.xml", pacemaker));
    auto configured = parse_cib(captured(configuration + ".cib.xml", pacemaker));
    EXPECT_TRUE(status && configured);
    // What the documented configuration has got since they were captured.
    configured->properties["load-threshold"] = "0%";
    configured->properties["transition-delay"] = "20ms";
    configured->properties["stonith-max-attempts"] = "1000000";
    configured->orderings.clear();
    for (auto& resource : configured->resources) {
        resource.meta.try_emplace("failure-timeout", "20s");
        if (resource.agent.starts_with("stonith:")) {
            resource.meta["resource-stickiness"] = "1";
        }
    }
    const model::ClusterView view{*status, *configured};
    const auto roles = model::view_roles(view, {});
    EXPECT_TRUE(roles);
    std::string text;
    for (const auto& finding : model::findings_of(view)) {
        text += model::to_text(finding) + "\n";
    }
    return text;
}

struct Situation {
    const char* status;
    const char* configuration;
    const char* explanation;
    const char* pacemaker = "2.1.5";
};

// The agents of these captures were stubs, which gave scores of their own.
class TheExplanation : public ::testing::TestWithParam<Situation> {};

TEST_P(TheExplanation, SaysWhatIsTheCaseAndWhatToDo)
{
    EXPECT_EQ(
        explained(GetParam().status, GetParam().configuration, GetParam().pacemaker),
        GetParam().explanation);
}

INSTANTIATE_TEST_SUITE_P(
    OfCapturedClusters,
    TheExplanation,
    ::testing::Values(
        Situation{
            "healthy",
            "configuration",
            "writer: M2 is the writer\n"
            "writer: M1 would be promoted if M2 were lost: score 100, it is more than max_backlog "
            "behind\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: every host has a reader address\n"},
        Situation{
            "standby",
            "configuration",
            "slave1: node is in standby. Next: pcs node unstandby slave1\n"
            "writer: M2 is the writer\n"
            "writer: M1 would be promoted if M2 were lost: score 100, it is more than max_backlog "
            "behind\n"
            "readers: slave1 has no address of the role reader: its state is ADMIN_OFFLINE\n"},
        Situation{
            "banned",
            "configuration",
            "M1: the constraint cli-ban-mysql-clone-on-M1 keeps the database from running on this "
            "host, left over from a ban or a move. Next: pcs resource clear mysql-clone M1\n"
            "writer: no other host could take over if M2 were lost\n"
            "writer: M2 is the writer\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: M1 has no address of the role reader: its state is ADMIN_OFFLINE\n"},
        Situation{
            "maintenance",
            "configuration",
            "cluster: maintenance-mode=true: the cluster manages nothing, and does not fail over. "
            "Next: "
            "pcs property set maintenance-mode=false\n"
            "writer: no other host could take over if M2 were lost\n"
            "writer: M2 is the writer\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: M1 has no address of the role reader: the cluster moves no address while it "
            "is PASSIVE or has no quorum\n"},
        Situation{
            "unmanaged",
            "configuration",
            "cluster: mysql-clone is unmanaged (is-managed=false): the cluster does not start, "
            "stop or move it. Next: pcs resource manage mysql-clone\n"
            "writer: no other host could take over if M2 were lost\n"
            "writer: M2 is the writer\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: M1 has no address of the role reader: the cluster moves no address while it "
            "is PASSIVE or has no quorum\n"},
        Situation{
            "node-maintenance",
            "configuration",
            "M2: node is in maintenance, so the cluster does not manage it. Next: pcs node "
            "unmaintenance M2\n"
            "readers: M1 has no address of the role reader\n"
            "writer: M2 is the writer\n"
            "writer: M1 would be promoted if M2 were lost: score 100, it is more than max_backlog "
            "behind\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"},
        Situation{
            "refused",
            "configuration",
            "M2: promote failed at T1795260790: could not promote: stub refuses, 3 transactions of "
            "M1 are missing here; Pacemaker does not start the database on this host until "
            "T1795260795 (migration-threshold=1, failure-timeout=5s). Next: fix the cause, then "
            "pcs resource cleanup mysql node=M2\n"
            "writer: no other host could take over if M1 were lost\n"
            "writer: M1 is the writer\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: M2 has no address of the role reader: its state is HARD_OFFLINE\n"},
        Situation{
            "fenced",
            "configuration",
            "M1: node is offline. Next: if M1 is running, check its network, then pcs cluster "
            "start M1; otherwise boot it\n"
            "writer: no other host could take over if M2 were lost\n"
            "writer: M2 is the writer\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: M1 has no address of the role reader: it is not in the cluster\n"},
        Situation{
            "no-quorum",
            "configuration",
            "cluster: this part of the cluster has no quorum (1 of 3 nodes are online; missing: "
            "M1, slave1), so it starts and promotes nothing. Next: run mmm_control status on the "
            "missing nodes, which may be running; start the nodes that are down, or repair the "
            "network between the nodes (corosync-quorumtool)\n"
            "writer: no other host could take over if M2 were lost\n"
            "M1: not visible from this host, but may be running\n"
            "slave1: not visible from this host, but may be running\n"
            "writer: M2 is the writer\n"
            "readers: M1 has no address of the role reader: it is not in the cluster\n"},
        Situation{
            "healthy",
            "moving",
            "writer: M2 is the writer\n"
            "writer: M1 would be promoted if M2 were lost: score 100, it is more than max_backlog "
            "behind\n"
            "writer: the constraint cli-prefer-mysql-clone prefers M1 for a limited time; it comes "
            "from a move, and expires automatically\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: every host has a reader address\n"}));

// Here they were this project's own.
INSTANTIATE_TEST_SUITE_P(
    OfPacemaker3,
    TheExplanation,
    ::testing::Values(
        Situation{
            "healthy",
            "configuration",
            "writer: M1 is the writer\n"
            "writer: M2 would be promoted if M1 were lost: score 499, it replicates and is not "
            "behind\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: every host has a reader address\n",
            "3.0.0"},
        Situation{
            "banned",
            "configuration",
            "M2: the constraint cli-ban-mysql-clone-on-M2 keeps the database from running on this "
            "host, left over from a ban or a move. Next: pcs resource clear mysql-clone M2\n"
            "writer: no other host could take over if M1 were lost\n"
            "writer: M1 is the writer\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: M2 has no address of the role reader: its state is ADMIN_OFFLINE\n",
            "3.0.0"},
        Situation{
            "maintenance",
            "configuration",
            "cluster: maintenance-mode=true: the cluster manages nothing, and does not fail over. "
            "Next: "
            "pcs property set maintenance-mode=false\n"
            "writer: no other host could take over if M1 were lost\n"
            "writer: M1 is the writer\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: every host has a reader address\n",
            "3.0.0"},
        Situation{
            "failed",
            "configuration",
            "M2: monitor failed at T1797777531: reported as failed; the log of M2 says why; "
            "Pacemaker does not start the database on this host until T1797777536 "
            "(migration-threshold=1, failure-timeout=5s). Next: fix the cause, then pcs resource "
            "cleanup mysql node=M2\n"
            "writer: no other host could take over if M1 were lost\n"
            "writer: M1 is the writer\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: every host has a reader address\n",
            "3.0.0"},
        Situation{
            "fenced",
            "configuration",
            "M1: node is offline. Next: if M1 is running, check its network, then pcs cluster "
            "start M1; otherwise boot it\n"
            "writer: no other host could take over if M2 were lost\n"
            "writer: M2 is the writer\n"
            "slave1: a slave (not listed in masters), so it is never promoted\n"
            "readers: M1 has no address of the role reader: it is not in the cluster\n",
            "3.0.0"}));

} // namespace

} // namespace mmm::cluster

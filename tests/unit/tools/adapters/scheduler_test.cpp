// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What crm_simulate and corosync-quorumtool print.
#include "lib/tools/adapters/corosync_tools.h"
#include "lib/tools/adapters/scheduler.h"

#include <gmock/gmock.h>

namespace mmm::cluster {
namespace {

constexpr std::string_view cib_of_two =
    R"(<cib><configuration><nodes><node id="1" uname="M1"/><node id="2" uname="M2"/></nodes>)"
    "</configuration></cib>";

constexpr std::string_view votes_with_a_device = R"(Quorum information
------------------
Quorum provider:  corosync_votequorum
Nodes:            2
Quorate:          Yes

Votequorum information
----------------------
Expected votes:   3
Total votes:      3
Quorum:           2
Flags:            Quorate Qdevice

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
         1          1    A,V,NMW 192.168.0.65 (local)
         2          1   A,NV,NMW 192.168.0.66
         0          1            Qdevice
)";

TEST(CorosyncsVotes, AreNamedByTheCib)
{
    EXPECT_EQ(
        *parse_votes(votes_with_a_device, cib_of_two),
        (model::Votes{{{"M1", 1, true}, {"M2", 1, false}}, 1, 3, 2, false}));
}

TEST(CorosyncsVotes, AreNotGuessed)
{
    EXPECT_FALSE(parse_votes(votes_with_a_device, "<cib/>"));
    EXPECT_FALSE(parse_votes("Cannot initialize CMAP service\n", cib_of_two));
}

TEST(ASimulation, BeginsWithTheLostNodesOutOfTheMembership)
{
    const auto cib = cib_after_loss(
        R"(<cib have-quorum="1"><status>
        <node_state uname="M1" in_ccm="1700" crmd="0" join="down" expected="down"><lrm/></node_state>
        <node_state uname="M10" in_ccm="1700"/></status></cib>)",
        {.failing = {"M1"}, .quorate = false});

    ASSERT_TRUE(cib);
    for (const auto* part :
         {R"(have-quorum="0")",
          R"("M1" in_ccm="false" crmd="online" join="member" expected="member">)",
          "<lrm/>",
          R"("M10" in_ccm="1700"/>)"}) {
        EXPECT_THAT(*cib, testing::HasSubstr(part));
    }
    EXPECT_FALSE(cib_after_loss("<cib", {}));
}

TEST(ASimulation, TellsWhoIsFencedAndWhatRunsInTheEnd)
{
    const auto schedule = parse_schedule(R"(<pacemaker-result>
        <cluster_status><resources><resource id="before" role="Started"/></resources></cluster_status>
        <transition><fencing_action target="M1" op="reboot"/></transition>
        <revised_cluster_status><resources><clone id="mysql-clone">
          <resource id="mysql" role="Promoted"><node name="M2"/></resource>
        </clone></resources></revised_cluster_status></pacemaker-result>)");

    EXPECT_THAT(schedule->fenced, testing::ElementsAre("M1"));
    ASSERT_EQ(schedule->instances.size(), 1U);
    EXPECT_EQ(schedule->instances.front().role, model::InstanceRole::promoted);
    EXPECT_THAT(schedule->instances.front().nodes, testing::ElementsAre("M2"));
    EXPECT_FALSE(parse_schedule("<pacemaker-result/>"));
}

} // namespace
} // namespace mmm::cluster

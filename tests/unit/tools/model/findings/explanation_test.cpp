// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/prospects.h"
#include "tests/unit/model/cluster/a_cluster.h"
#include "tests/unit/tools/model/findings/observed.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {

namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

std::vector<std::string> explained(const ClusterView& view, std::string_view host = {})
{
    const auto roles = view_roles(view, {});
    EXPECT_TRUE(roles);
    std::vector<std::string> lines;
    for (const auto& finding : findings_of(view, host)) {
        lines.push_back(to_text(finding));
    }
    return lines;
}

/// The example, with what a real cluster has: a fencing device, and limits for failures.
ACluster a_fenced_cluster()
{
    ACluster cluster;
    cluster.define("power", "", "stonith:fence_lab", {});
    cluster.add_instance("power", std::nullopt, "", "M2");
    cluster.view.configuration.resources.front().meta["failure-timeout"] = "5min";
    return cluster;
}

ACluster& without_writer(ACluster& cluster)
{
    cluster.database_stopped("M1").without("M1", "master-mysql");
    cluster.instance("writer").role = InstanceRole::stopped;
    cluster.instance("writer").nodes.clear();
    return cluster;
}

ACluster& barred(ACluster& cluster, std::string_view host)
{
    cluster.view.status.failure_counts.push_back(
        {.resource = "mysql",
         .node = std::string(host),
         .count = 1,
         .threshold = 1,
         .last = 1763719300});
    return cluster;
}

TEST(AnExplanation, OfAHealthyClusterTellsWriterNextAndReaders)
{
    EXPECT_THAT(
        explained(a_fenced_cluster().view),
        ElementsAre(
            "writer: M1 is the writer",
            "writer: M2 would be promoted if M1 were lost: score 500, it replicates and is not "
            "behind",
            "slave1: a slave (not listed in masters), so it is never promoted",
            "readers: every host has a reader address"));
}

TEST(AnExplanation, NamesSettingsThatTheConfigurationLacks)
{
    auto cluster = a_fenced_cluster();
    cluster.view.configuration.properties.erase("load-threshold");

    EXPECT_THAT(
        explained(cluster.view),
        Contains(
            "cluster: while a host is under load, Pacemaker runs only one action at a time in "
            "the whole cluster, which slows a failover (load-threshold is not set; its "
            "default is 80 %). Next: pcs property set load-threshold=0%"));
}

TEST(AnExplanation, OfOneHostSaysWhyItIsNotTheWriter)
{
    EXPECT_THAT(
        explained(a_fenced_cluster().view, "M2"),
        Contains(
            "M2: may be promoted (score 500: it replicates and is not behind), but M1 is the "
            "writer and keeps the role while it is healthy. Next: to make it the writer: "
            "mmm_control switchover M2"));
}

TEST(AnExplanation, NamesTheRefusalAndBothWaysOutWhenThereIsNoWriter)
{
    auto cluster = a_fenced_cluster();
    without_writer(cluster).failed("mysql", "promote", "M2", "could not promote: 3 are missing");
    barred(cluster, "M2").database_stopped("M2");

    const auto lines = explained(cluster.view);

    EXPECT_THAT(
        lines,
        Contains(
            "writer: no host is promoted, and no host can be promoted. Next: look for the cause in "
            "crm_mon -1 and in the error log on M1"));
    EXPECT_THAT(
        lines,
        Contains(
            "M2: promote failed at T1763719300: could not promote: 3 are missing; Pacemaker "
            "does not start the database on this host until T1763719600 "
            "(migration-threshold=1, failure-timeout=5min). Next: fix the cause, then pcs "
            "resource cleanup mysql node=M2; or accept the loss of any transactions that the "
            "host lacks: mmm_control promote --accept-loss M2"));
}

TEST(AnExplanation, OffersNoLossWhileThereIsAWriter)
{
    auto cluster = a_fenced_cluster();
    cluster.failed("mysql", "promote", "M2", "could not promote: 3 are missing");
    barred(cluster, "M2").database_stopped("M2");

    EXPECT_THAT(explained(cluster.view), Not(Contains(HasSubstr("--accept-loss"))));
}

TEST(AnExplanation, SaysWhenABarEndsOnlyByHand)
{
    auto cluster = a_fenced_cluster();
    cluster.view.configuration.resources.front().meta.clear();
    cluster.failed("mysql", "start", "M2", "no space left");
    barred(cluster, "M2").database_stopped("M2");

    EXPECT_THAT(
        explained(cluster.view),
        Contains(
            "M2: start failed at T1763719300: no space left; Pacemaker does not start the "
            "database on this host until the failure is cleaned up (migration-threshold=1). "
            "Next: fix the cause, then pcs resource cleanup mysql node=M2"));
}

TEST(AnExplanation, TellsHowToLeaveAMode)
{
    auto manual = a_fenced_cluster();
    manual.pinned({"M1"}).view.status.bans.push_back(
        {.constraint = "mmm-manual-mysql-rule",
         .resource = "mysql-clone",
         .node = "M2",
         .absolute = true,
         .promoted_only = true});
    EXPECT_THAT(
        explained(manual.view),
        Contains(
            "M2: the cluster is in MANUAL mode, in which M1 stays the writer. Next: "
            "mmm_control set_active, or mmm_control move_role writer M2"));

    auto passive = a_fenced_cluster();
    passive.managed(false);
    EXPECT_THAT(
        explained(passive.view),
        Contains(
            "cluster: PASSIVE: the database and its roles are unmanaged, so the cluster does "
            "not start, stop or move them. Next: mmm_control set_active"));
}

TEST(AnExplanation, HasARemedyForEachThingAnOperatorDid)
{
    auto standby = a_fenced_cluster();
    standby.node("M2").standby = true;
    EXPECT_THAT(
        explained(standby.view), Contains("M2: node is in standby. Next: pcs node unstandby M2"));

    auto banned = a_fenced_cluster();
    banned.view.status.bans.push_back(
        {.constraint = "cli-ban-mysql-clone-on-M2",
         .resource = "mysql-clone",
         .node = "M2",
         .absolute = true,
         .promoted_only = true});
    EXPECT_THAT(
        explained(banned.view),
        Contains(
            "M2: the constraint cli-ban-mysql-clone-on-M2 forbids its promotion, left over "
            "from a ban or a move. Next: pcs resource clear mysql-clone M2"));

    auto preferred = a_fenced_cluster();
    preferred.view.configuration.locations.push_back(
        {.id = "cli-prefer-mysql-clone",
         .resource = "mysql-clone",
         .node = "M2",
         .any_role = false,
         .preferred = true});
    EXPECT_THAT(
        explained(preferred.view),
        Contains(
            "writer: the constraint cli-prefer-mysql-clone prefers M2; it comes from a move that "
            "was not cleaned up. Next: pcs resource clear mysql-clone"));

    auto disabled = a_fenced_cluster();
    disabled.view.configuration.resources.front().meta["target-role"] = "Unpromoted";
    EXPECT_THAT(
        explained(disabled.view),
        Contains(
            "cluster: the database is configured not to be promoted (target-role=Unpromoted). "
            "Next: pcs resource enable mysql-clone"));
}

/// As mmm_config makes it of MMM's "prefer M1".
TEST(AnExplanation, IsSilentAboutTheConfiguredPlaceOfARole)
{
    auto cluster = a_fenced_cluster();
    cluster.view.configuration.locations.push_back(
        {.id = "mmm-prefer-writer",
         .resource = "mysql-clone",
         .node = "M1",
         .any_role = false,
         .preferred = true});

    EXPECT_THAT(explained(cluster.view), Not(Contains(HasSubstr("mmm-prefer-writer"))));
}

/// As after "mmm_control set_offline M1".
TEST(AnExplanation, NeverAdvisesToDeleteADocumentedRule)
{
    auto cluster = a_fenced_cluster();
    cluster.writer_on("M2").scored("M2", 1000).ordered("M1", "offline").says("M1", "ADMIN_OFFLINE");
    cluster.view.configuration.locations.push_back(
        {.id = "location-mysql-clone",
         .resource = "mysql-clone",
         .node = "",
         .never = true,
         .any_role = false,
         .attributes = {"mmm-admin-mysql"}});
    cluster.view.status.bans.push_back(
        {.constraint = "location-mysql-clone-rule",
         .resource = "mysql-clone",
         .node = "M1",
         .absolute = true,
         .promoted_only = true});

    EXPECT_THAT(
        explained(cluster.view),
        Contains("M1: set offline by an operator. Next: mmm_control set_online M1"));
    cluster.ordered("M1", "").says("M1", "ONLINE").scored("M1", 500);
    EXPECT_THAT(explained(cluster.view), Not(Contains(HasSubstr("constraint"))));
}

TEST(AnExplanation, OfASlaveNamesWhatAilsItBeforeItsMode)
{
    auto failed = a_fenced_cluster();
    failed.says("slave1", "REPLICATION_FAIL");
    failed.node("slave1").attributes["mmm-reason-mysql"] = "error 1062";
    EXPECT_THAT(
        explained(failed.view),
        Contains(
            "slave1: replication has stopped (error 1062). Next: SHOW SLAVE STATUS on "
            "slave1 names the cause"));

    auto quarantined = a_fenced_cluster();
    quarantined.says("slave1", "AWAITING_RECOVERY");
    quarantined.node("slave1").attributes["mmm-reason-mysql"] = "has 0-3-501, which M1 lacks";
    quarantined.node("slave1").attributes["mmm-why-mysql"] = "quarantine";
    EXPECT_THAT(
        explained(quarantined.view),
        Contains(StartsWith("slave1: quarantined: has 0-3-501, which M1 lacks. Next: ")));
}

/// Failures of yesterday are no reason while nothing can start anyway.
TEST(AnExplanation, LooksForTheReasonAtTheClusterWhenNothingStarts)
{
    ACluster cluster;
    without_writer(cluster).database_stopped("M2").failed("mysql", "start", "M2", "no space left");

    EXPECT_THAT(explained(cluster.view), Contains("M2: the server is not running"));
}

TEST(AFirstGlance, ShowsWhatNobodyMayMiss)
{
    auto cluster = a_fenced_cluster();
    EXPECT_THAT(shown_warnings(cluster.view), ElementsAre());
    without_writer(cluster).instance("reader", 2).nodes.clear();
    EXPECT_THAT(
        shown_warnings(cluster.view),
        ElementsAre(
            "no host has reader(192.168.0.73), writer(192.168.0.70); \"mmm_control why\" "
            "shows the cause"));
    EXPECT_THAT(
        shown_warnings(ACluster().view),
        ElementsAre(StartsWith("no fencing device is configured, and nothing starts without one")));
}

TEST(TheNextWriter, IsNobodyWhileTheClusterDoesNotAct)
{
    auto cluster = a_fenced_cluster();
    const auto next = [&] { return next_writer(cluster.view, *view_roles(cluster.view, {})); };
    EXPECT_EQ(next(), "M2");
    cluster.view.status.quorate = false;
    EXPECT_EQ(next(), "");
}

TEST(AnExplanation, NamesAHostThatNoDeviceCanFence)
{
    auto cluster = a_fenced_cluster();
    cluster.view.configuration.resources.back().parameters["pcmk_host_list"] = "M1,slave1";

    EXPECT_THAT(
        explained(cluster.view),
        Contains(
            "cluster: no fencing device covers M2: if that host is lost, its roles do not "
            "fail over. Next: pcs stonith create power-M2 fence_ipmilan ip=ADDRESS username=USER "
            "password=PASSWORD lanplus=1 disable_timeout=false pcmk_host_list=M2"));
}

TEST(AnExplanation, TellsWhatIsWrongWithFencing)
{
    EXPECT_THAT(
        explained(ACluster().view),
        Contains(StartsWith(
            "cluster: no fencing device is configured: the roles of a lost host never fail over")));

    ACluster by_watchdog;
    by_watchdog.view.configuration.properties["have-watchdog"] = "true";
    by_watchdog.view.configuration.properties["stonith-watchdog-timeout"] = "10s";
    EXPECT_THAT(explained(by_watchdog.view), Not(Contains(StartsWith("cluster:"))));

    auto off = a_fenced_cluster();
    off.view.status.stonith_enabled = false;
    EXPECT_THAT(
        explained(off.view),
        Contains(StartsWith("cluster: fencing is off (stonith-enabled=false)")));

    auto broken = a_fenced_cluster();
    broken.instance("power").role = InstanceRole::stopped;
    EXPECT_THAT(
        explained(broken.view),
        Contains(
            "cluster: the fencing device power does not run. Next: find the cause with "
            "crm_mon -1, then pcs stonith cleanup power"));

    auto failing = a_fenced_cluster();
    failing.node("M1").unclean = true;
    failing.view.status.fencing.push_back({.node = "M1", .success = false, .completed = {}});
    const auto lines = explained(failing.view);
    EXPECT_THAT(
        lines,
        Contains(StartsWith(
            "cluster: M1 is lost and has not been fenced yet (the last attempt failed); ")));
    EXPECT_THAT(
        lines,
        Contains(
            StartsWith("writer: the writer M1 is lost, and its server may still be writable")));
}

TEST(AnExplanation, TellsOfAnAddressThatDidNotFollow)
{
    auto cluster = a_fenced_cluster();
    cluster.instance("writer").nodes.clear();
    cluster.failed("writer", "start", "M1", "the address is in use");

    EXPECT_THAT(
        explained(cluster.view),
        Contains(
            "writer: M1 is promoted, and the address of the role writer is on no host: start "
            "failed on M1: the address is in use. Next: "
            "fix the cause, then pcs resource cleanup writer"));
}

TEST(AnExplanation, GivesEveryHostWithoutReaderItsReason)
{
    auto cluster = a_fenced_cluster();
    cluster.says("slave1", "REPLICATION_DELAY");
    cluster.node("slave1").attributes["mmm-reason-mysql"] = "more than 60 s behind its source";
    cluster.instance("reader", 2).nodes.clear();

    const auto lines = explained(cluster.view);

    EXPECT_THAT(
        lines,
        Contains(
            "slave1: replication is lagging (more than 60 s behind its source). Next: "
            "wait for it to catch up, and watch it with mmm_control checks slave1"));
    EXPECT_THAT(
        lines,
        Contains(
            "readers: slave1 has no address of the role reader: its state is REPLICATION_DELAY"))
        << "the reason and the next step are said once";
    EXPECT_THAT(lines, Contains(StartsWith("readers: no host has reader(192.168.0.73)")));
}

TEST(AnExplanation, SaysWhatAQuarantinedHostHas)
{
    auto cluster = a_fenced_cluster();
    cluster.says("M2", "AWAITING_RECOVERY").scored("M2", -1000000);
    cluster.node("M2").attributes["mmm-reason-mysql"] = "has 0-2-501, which M1 lacks";
    cluster.node("M2").attributes["mmm-why-mysql"] = "quarantine";

    const auto lines = explained(cluster.view);

    EXPECT_THAT(
        lines, Contains(StartsWith("M2: quarantined: has 0-2-501, which M1 lacks. Next: ")));
    EXPECT_THAT(
        lines, Contains(StartsWith("writer: no other host could take over if M1 were lost")));
}

TEST(AHostThatIsBusy, TellsSinceWhenAndHowFarItIs)
{
    auto cluster = a_fenced_cluster();
    HostProgress progress;
    progress.since = 100;
    progress.goal = *Transactions::parse("0-1-500");
    progress.left = 3;
    cluster.node("M2").attributes["mmm-progress-mysql"] = progress.to_text();
    EXPECT_THAT(
        explained(cluster.view, "M2"),
        Contains(
            "M2: cannot be promoted yet; since T100 it is applying its relay log: 3 "
            "transactions up to 0-1-500 are left. Next: wait"));
    progress.work = HostProgress::Work::starting;
    cluster.node("M2").attributes["mmm-progress-mysql"] = progress.to_text();
    EXPECT_THAT(
        explained(cluster.view, "M2"), Contains(HasSubstr("since T100 it is starting its server")));
}

TEST(AnExplanation, WaitsForAPromotionUnderWay)
{
    auto cluster = a_fenced_cluster();
    without_writer(cluster).database("M2").role = InstanceRole::promoting;

    EXPECT_THAT(
        explained(cluster.view),
        Contains("writer: no host is promoted; M2 is being promoted now. Next: wait a moment"));
}

TEST(AnExplanation, PromisesNoSuccessorWhileTheClusterDoesNotAct)
{
    auto passive = a_fenced_cluster();
    passive.view.status.maintenance_mode = true;
    auto alone = a_fenced_cluster();
    alone.view.status.quorate = false;

    for (const auto& view : {passive.view, alone.view}) {
        EXPECT_THAT(
            explained(view), Contains("writer: no other host could take over if M1 were lost"));
    }
    alone.view.configuration.properties["no-quorum-policy"] = "ignore";
    EXPECT_THAT(explained(alone.view), Contains(StartsWith("writer: M2 would be promoted")));
}

TEST(AScore, HasAMeaningDownToTheNextOne)
{
    EXPECT_EQ(meaning_of_score(1000), "it was the writer when it last reported");
    EXPECT_EQ(meaning_of_score(500), "it replicates and is not behind");
    EXPECT_EQ(meaning_of_score(499), "it replicates and is not behind");
    EXPECT_EQ(meaning_of_score(399), "it has no replication source");
    EXPECT_EQ(meaning_of_score(200), "it does not reach its source and may lack transactions");
    EXPECT_EQ(meaning_of_score(99), "it is more than max_backlog behind");
    EXPECT_EQ(meaning_of_score(74), "it is in AWAITING_RECOVERY");
    EXPECT_EQ(meaning_of_score(24), "it reaches none of ping_ips");
    EXPECT_EQ(
        meaning_of_score(-1000000),
        "for example, it is quarantined or its replication SQL thread failed");
}

TEST(AReason, ThatPacemakerHasCutSaysWhereTheRestIs)
{
    FailedAction failure{
        .resource = "mysql", .node = "M2", .task = "promote", .reason = "", .mark = "", .when = {}};
    failure.reason = std::string(127, 'x');
    EXPECT_EQ(told_reason(failure), failure.reason);

    failure.reason += 'x';
    EXPECT_EQ(told_reason(failure), failure.reason + "... (the whole line is in the log of M2)");
}

TEST(AnInterval, IsReadAsPacemakerWritesIt)
{
    EXPECT_EQ(parse_interval("5s"), 5);
    EXPECT_EQ(parse_interval("90"), 90);
    EXPECT_EQ(parse_interval("2min"), 120);
    EXPECT_EQ(parse_interval(" 1H "), 3600);
    EXPECT_EQ(parse_interval("PT5S"), 5);
    EXPECT_EQ(parse_interval("1500ms"), 1);
    EXPECT_EQ(parse_interval("soon"), std::nullopt);
    EXPECT_EQ(parse_interval(""), std::nullopt);
}

TEST(AFirstGlance, StaysActiveButWarnsOfAHostInMaintenance)
{
    auto cluster = a_fenced_cluster();
    cluster.node("M2").maintenance = true;
    cluster.database("M2").managed = false;

    EXPECT_EQ(view_roles(cluster.view, {})->mode, MonitorMode::active);
    EXPECT_THAT(shown_warnings(cluster.view), ElementsAre("host M2 is in maintenance"));
}

TEST(AFirstGlance, WarnsOfWhatIsDangerousBeforeWhatIsDown)
{
    auto cluster = a_fenced_cluster();
    cluster.view.status.quorate = false;
    cluster.view.status.stonith_enabled = false;
    cluster.instance("writer").blocked = true;
    cluster.node("slave1").online = false;
    cluster.node("M2").unclean = true;

    EXPECT_THAT(
        shown_warnings(cluster.view),
        ElementsAre(
            "this part of the cluster has no quorum",
            "fencing is off (stonith-enabled=false)",
            "resource writer is blocked on M1 and needs an operator",
            "agent on host M2 is not reachable",
            "agent on host slave1 is not reachable"));
}

TEST(AFirstGlance, WarnsOfAHostThatKeepsItsAgentOut)
{
    auto cluster = a_fenced_cluster();
    cluster.node("M2").attributes["mmm-checks-mysql"] = "mysql=0,1763719200,ERROR";
    cluster.node("M2").attributes["mmm-reason-mysql"] = "waits for access to its server: denied";
    cluster.node("M2").attributes["mmm-why-mysql"] = "kept_out";

    EXPECT_THAT(
        shown_warnings(cluster.view),
        ElementsAre("host M2 waits for access to its server: denied"));
}

TEST(AHandBack, ThatHasStalledIsNamedBeforeTheWriterIsDemoted)
{
    ACluster cluster;
    const auto writer = view_roles(cluster.view, {})->writer();
    cluster.view.configuration.permanent_attributes[writer][attribute_name("hand-back", "mysql")] =
        "1";
    ServerFacts closed;
    closed.read_only = true;
    EXPECT_THAT(
        a_snapshot(cluster.view, {{writer, closed}}, {}, 0).assessment.about({}),
        testing::Contains(testing::Field(&Finding::next, "mmm_site hand-back")));
}

} // namespace

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/text.h"
#include "lib/tools/model/monitoring/status_text.h"
#include "lib/tools/model/monitoring/status_view.h"
#include "tests/unit/tools/model/findings/observed.h"
#include "tests/unit/tools/model/forecast/a_loss_situation.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::ContainsRegex;
using testing::Each;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Le;
using testing::Not;
using testing::SizeIs;
using testing::StartsWith;

constexpr std::int64_t checked_at = 1763719999;

/// A healthy cluster whose servers have all answered.
class AStatus {
public:
    AStatus()
    {
        for (auto& host : at.servers) {
            at.cluster.runs(host.name, "10.11.6-MariaDB-log");
            host.address = at.cluster.node(host.name).attributes["mmm-address-mysql"];
            host.facts->version = "10.11.6-MariaDB-log";
            if (host.facts->link) {
                host.facts->link->source_host = "192.168.0.65";
            }
        }
    }

    [[nodiscard]] StatusView view() const
    {
        Observation seen;
        static_cast<LossSituation&>(seen) = at.now();
        seen.taken_at = checked_at;
        seen.not_asked = not_asked;
        seen.way_to_ask = "run it as root";
        seen.backups = backups;
        if (backlog) {
            seen.times.catch_up.clear();
            seen.times.backlogs["M2"] = *backlog;
        }
        if (!has_votes) {
            seen.votes = Error{Errc::unreachable, "no Corosync"};
        }
        if (seen.roles.writer() == "M1") {
            seen.writer_loss =
                forecast_loss(seen, {"M1"}, at.scheduled({"M1"}, successor), time_as_number);
        }
        return make_status_view(make_snapshot(seen, history, time_as_number), time_as_number);
    }

    [[nodiscard]] std::string text() const { return status_text(view()); }

    ALossSituation at;
    std::string not_asked;
    BackupTimes backups;
    std::string successor = "M2";
    bool has_votes = true;
    std::optional<BacklogReport> backlog;
    std::vector<HistoryEntry> history;
};

TEST(TheStatus, OfAHealthyClusterIsOkAndShowsWhoReplicatesFromWhom)
{
    AStatus status;
    status.at.server("slave1").facts->link->lag_seconds = 3;
    status.backups.backed_up_at = checked_at - 10800;

    EXPECT_THAT(status.view().seen.assessment.problems(), IsEmpty());
    EXPECT_EQ(
        status.text(),
        R"(OK: M1 is the writer. A failover to M2 would work now. It would take about 8 s plus fencing.

Host    Role       State   Source  Lag  Acks  Version          Restart  Addresses
M1      writer     ONLINE  -       -    -     MariaDB 10.11.6  no       reader(192.168.0.72)
                                                                        writer(192.168.0.70)
M2      candidate  ONLINE  M1      0 s  yes   MariaDB 10.11.6  no       reader(192.168.0.71)
slave1  replica    ONLINE  M1      3 s  yes   MariaDB 10.11.6  no       reader(192.168.0.73)

Votes:         3 of 3 present, 2 needed for quorum
Fencing:       M1, M2, slave1 would be fenced by power
Durability:    lossless
Last backup:   3 h ago
Data compared: never (mmm_control compare))");
}

TEST(TheStatus, ShowsASilentServerAsUnknownAndWarnsOnce)
{
    AStatus status;
    status.at.server("M2").facts.reset();
    status.at.server("M2").error = "no answer within 700 ms";
    const auto view = status.view();

    EXPECT_EQ(view.seen.assessment.level, StatusLevel::warning);
    EXPECT_EQ(view.seen.assessment.failover, Outcome::unknown);
    ASSERT_THAT(view.seen.assessment.problems(), SizeIs(1));
    EXPECT_THAT(view.seen.assessment.problems()[0].cause, HasSubstr("no answer within 700 ms"));
    EXPECT_THAT(status.text(), ContainsRegex("M2 +candidate +ONLINE +unknown +unknown +unknown "));
    EXPECT_THAT(
        status_json(view),
        HasSubstr(R"("answers":false,"source":null,"replicating":null,"lag_seconds":null)"));
}

TEST(TheStatus, IsUnknownWhenNoServerWasAsked)
{
    AStatus status;
    status.at.servers.clear();
    status.not_asked = "permission denied";

    EXPECT_THAT(status.text(), StartsWith("UNKNOWN: M1 is the writer. Whether a failover"));
    EXPECT_THAT(status.text(), HasSubstr("not queried: permission denied\n    Next: run it"));
}

TEST(TheStatus, IsUnknownWithoutTheVotes)
{
    AStatus status;
    status.has_votes = false;

    EXPECT_EQ(status.view().seen.assessment.level, StatusLevel::unknown);
    EXPECT_THAT(status_json(status.view()), HasSubstr(R"("votes":null)"));
}

TEST(TheStatus, IsUnknownWhenPacemakerDoesNotAnswer)
{
    const auto snapshot = unreachable_snapshot("", "Pacemaker does not run", {}, checked_at);
    const auto view = make_status_view(snapshot, ALossSituation::no_time);

    EXPECT_THAT(status_text(view), StartsWith("UNKNOWN: "));
    EXPECT_THAT(status_text(view), HasSubstr("cluster: Pacemaker does not run"));
    EXPECT_THAT(status_json(view), HasSubstr(R"("mode":null)"));
}

TEST(TheStatus, IsCriticalWithoutAWriter)
{
    AStatus status;
    status.at.stopped("M1");

    EXPECT_THAT(status.text(), StartsWith("CRITICAL: No host is the writer"));
}

TEST(TheStatus, IsCriticalBeforePacemakerHasRecordedThatTheWritersServerIsDown)
{
    AStatus status;
    status.at.cluster.says("M1", "HARD_OFFLINE").node("M1").attributes["mmm-checks-mysql"] =
        "mysql=0,1763719200,ERROR";
    status.at.server("M1").facts.reset();

    EXPECT_THAT(status.text(), StartsWith("CRITICAL: M1 is not responding"));
}

TEST(TheStatus, IsCriticalIfTheReplicasHaveLostASilentWriterToo)
{
    AStatus status;
    status.at.server("M1").facts.reset();
    status.at.server("M2").facts->link->receiver = Receiver::connecting;
    EXPECT_THAT(status.text(), StartsWith("WARNING"));

    status.at.server("slave1").facts->link->receiver = Receiver::connecting;
    EXPECT_THAT(status.text(), StartsWith("CRITICAL: M1 is not responding"));
}

TEST(TheStatus, IsCriticalWhenAReplicaIsWritableAndSaysThatFirst)
{
    AStatus status;
    status.at.cluster.view.status.stonith_enabled = false;
    status.at.server("slave1").facts->read_only = false;
    const auto view = status.view();

    EXPECT_EQ(view.seen.assessment.level, StatusLevel::critical);
    ASSERT_THAT(view.seen.assessment.problems(), Not(IsEmpty()));
    EXPECT_EQ(view.seen.assessment.problems()[0].subject, "slave1");
    EXPECT_EQ(view.fencing, StatusFencing::off);
}

TEST(TheStatus, WarnsWhenNoHostWouldTakeOver)
{
    AStatus status;
    status.successor = "";

    EXPECT_THAT(
        status.text(),
        StartsWith("WARNING: M1 is the writer. If M1 failed now, writes would stop."));
}

TEST(TheStatus, WarnsOfStoppedReplicationBeforeTheHostReportsIt)
{
    AStatus status;
    status.at.server("slave1").facts->link->receiver = Receiver::stopped;

    EXPECT_THAT(status.text(), ContainsRegex("slave1 +replica +ONLINE +M1 +stopped +no "));
    EXPECT_THAT(status.text(), HasSubstr("slave1: replication is not running"));
}

TEST(TheStatus, CountsTheQuorumDeviceOnlyWhileItVotes)
{
    AStatus status;
    status.at.votes.device = 1;
    status.at.votes.expected = 4;
    EXPECT_THAT(status.text(), HasSubstr("3 of 4 present"));
    EXPECT_EQ(status.view().seen.assessment.level, StatusLevel::warning);

    status.at.votes.members[0].has_device = true;
    EXPECT_THAT(status.text(), HasSubstr("4 of 4 present"));
    EXPECT_EQ(status.view().seen.assessment.level, StatusLevel::ok);
}

TEST(TheStatus, ShowsAPendingRestartAndDataThatDiffers)
{
    AStatus status;
    status.at.cluster.node("M2").attributes["mmm-settings-mysql"] = "max_connections";
    const LastComparison last{checked_at - 600, "M1", DataResult::differs, {"shop.orders"}};
    status.at.cluster.view.configuration.permanent_attributes["slave1"]["mmm-compared-mysql"] =
        last.to_text();

    EXPECT_THAT(status.text(), ContainsRegex("M2 +candidate [^\n]* pending "));
    EXPECT_THAT(status.text(), HasSubstr("slave1 DIFFERS from M1, T1763719399; M2 never"));
    EXPECT_THAT(status_json(status.view()), HasSubstr(R"("pending_restart":["max_connections"])"));
}

TEST(TheStatus, NamesTheHostsOfOneComparisonTogether)
{
    AStatus status;
    const LastComparison last{checked_at - 600, "M1", DataResult::equal};
    for (const auto* host : {"M2", "slave1"}) {
        status.at.cluster.view.configuration.permanent_attributes[host]["mmm-compared-mysql"] =
            last.to_text();
    }
    EXPECT_THAT(status.text(), HasSubstr("Data compared: M2, slave1 equal to M1, T1763719399"));
}

TEST(TheStatus, WarnsOfBackupsOnlyWhenAllHaveFailed)
{
    AStatus status;
    EXPECT_THAT(status.text(), ContainsRegex("Last backup: +none recorded by mmm_backup"));
    EXPECT_EQ(status.view().seen.assessment.level, StatusLevel::ok);

    status.backups.backed_up_at = 0;
    EXPECT_EQ(status.view().seen.assessment.level, StatusLevel::warning);
}

TEST(TheStatusText, FitsItsWidthAndLosesNoColumn)
{
    auto view = AStatus().view();
    view.rows[1].host.name = "database-2.frankfurt.example.org";
    view.rows[1].host.state = HostState::awaiting_recovery;
    view.seen.assessment.findings = {
        {{"M2", join(std::vector<std::string>(60, "word"), " "), "wait"},
         "a_code",
         Weight::warning}};
    const auto text = status_text(view);

    EXPECT_THAT(split(text, "\n"), Each(SizeIs(Le(100U))));
    EXPECT_THAT(text, HasSubstr("Addresses: reader(192.168.0.72) writer(192.168.0.70)"));
}

TEST(TheStatusText, HasOnlyItsOwnEscapeSequencesAndOnlyWithColour)
{
    auto view = AStatus().view();
    view.seen.assessment.findings = {{{"M2", "error \033[2J", ""}, "a_code", Weight::warning}};

    EXPECT_THAT(status_text(view), Not(HasSubstr("\033")));
    EXPECT_THAT(status_text(view, {.colour = true}), StartsWith("\033[1;32mOK:\033[0m M1"));
    EXPECT_THAT(status_text(view, {.colour = true}), Not(HasSubstr("\033[2J")));
}

TEST(TheStatus, ColoursABrokenHostButNotOneThatHasMyIsamTables)
{
    AStatus status;
    status.at.cluster.node("M2").attributes["mmm-doubts-mysql"] =
        encode_doubts({{Trouble::risk, "MyISAM", "ALTER"}});
    EXPECT_THAT(status.text(), StartsWith("WARNING"));
    EXPECT_THAT(status.text(), HasSubstr("M2: MyISAM\n    Next: ALTER"));
    EXPECT_EQ(status.view().rows[1].level, StatusLevel::ok);
    status.at.cluster.says("M2", "REPLICATION_FAIL");
    EXPECT_EQ(status.view().rows[1].level, StatusLevel::warning);
}

TEST(TheVerdict, WarnsOfAFailoverThatALastingBacklogMakesSlow)
{
    AStatus status;
    status.backlog = {70, true, 50, "it has slave_parallel_threads=4", "set more"};
    const auto judged = status.view().seen.assessment;
    EXPECT_THAT(judged.verdict, HasSubstr("It would take about 78 s plus fencing."));
    EXPECT_EQ(judged.failover_time, std::chrono::milliseconds(77600));
    ASSERT_THAT(judged.problems(), SizeIs(1));
    EXPECT_EQ(judged.problems().front().code, "failover_slow");
    EXPECT_THAT(judged.problems().front().cause, HasSubstr("it has slave_parallel_threads=4"));
    auto& parameters = status.at.cluster.view.configuration.resources.front().parameters;
    for (const auto* limit : {"60", "0"}) {
        parameters["max_failover_time"] = limit;
        EXPECT_THAT(status.view().seen.assessment.problems(), IsEmpty()) << limit;
    }
}

TEST(TheVerdict, TellsOfOneLongTransactionWithoutAWarning)
{
    AStatus status;
    status.backlog = {70, false};
    const auto judged = status.view().seen.assessment;
    EXPECT_THAT(judged.verdict, HasSubstr("It would take at least 78 s."));
    EXPECT_THAT(judged.problems(), IsEmpty());
}

TEST(TheVerdict, WarnsOfTheClustersOwnDelaysOnlyByTheOperatorsLimit)
{
    AStatus status;
    status.at.cluster.view.configuration.resources.front().parameters["max_failover_time"] = "5";
    const auto problems = status.view().seen.assessment.problems();
    ASSERT_THAT(problems, SizeIs(1));
    EXPECT_THAT(problems.front().cause, HasSubstr("6600 ms until Corosync notices"));
}

TEST(TheCheck, IsOneLineWithTheExitStatusOfAPlugin)
{
    AStatus status;
    const auto check = [&] { return check_result(status.view().seen.assessment); };
    EXPECT_THAT(
        check(),
        testing::Pair(
            "MMM OK - M1 is the writer. A failover to M2 would work now. It would take about 8 s "
            "plus fencing. | problems=0",
            0));
    status.has_votes = false;
    EXPECT_EQ(check().second, 3);
    status.at.server("M2").facts.reset();
    status.at.server("M2").error = "a|b\nc";
    EXPECT_THAT(
        check(),
        testing::Pair(
            testing::EndsWith("a/b c. Next: mmm_control checks M2 (and 1 more) | problems=2"), 1));
    status.at.stopped("M1");
    EXPECT_EQ(check().second, 2);
}

TEST(TheVerdict, PromisesNoFailoverToACandidateThatWaitsForALock)
{
    AStatus status;
    status.at.cluster.node("M2").attributes["mmm-doubts-mysql"] =
        encode_doubts({{Trouble::applier_blocked, "its replication waits for a lock", "end it"}});
    EXPECT_EQ(status.view().seen.assessment.failover, Outcome::unknown);
    EXPECT_THAT(status.text(), HasSubstr("M2: its replication waits for a lock\n    Next: end it"));
}

TEST(TheStatus, MentionsAFailoverForADay)
{
    AStatus status;
    MoveEntry move;
    move.number = 5;
    move.time_ms = (checked_at - 40) * 1000;
    move.kind = MoveKind::failover;
    move.from = "M2";
    move.to = "M1";
    move.outage = Outage{3000, 400, 800};
    status.history = {move};
    EXPECT_THAT(
        status_text(status.view(), {.width = 200}),
        HasSubstr(
            "\nFailover 40 s ago, M2 to M1: host lost, 4.2 s without writes, nothing lost. "
            "See mmm_control history 5.\n"));
    move.possible_loss = {"the end of M2's log"};
    status.history = {move};
    EXPECT_THAT(
        status_text(status.view(), {.width = 200}), HasSubstr("transactions may be missing"));
    move.time_ms -= std::int64_t{86400} * 1000;
    status.history = {move};
    EXPECT_THAT(status.text(), testing::Not(HasSubstr("Failover ")));
}

TEST(TheStatus, OfASilentWriterAnnouncesTheFailoverAndBlamesNoReplica)
{
    AStatus status;
    status.at.server("M1").facts.reset();
    for (const auto* name : {"M2", "slave1"}) {
        status.at.server(name).facts->link->receiver = Receiver::connecting;
    }
    const auto judged = status.view().seen.assessment;
    EXPECT_THAT(judged.verdict, StartsWith("M1 is not responding. Automatic failover to M2 takes"));
    EXPECT_EQ(judged.level, StatusLevel::critical);
    EXPECT_THAT(status.text(), testing::Not(HasSubstr("replication is not running")));
}

} // namespace
} // namespace mmm::model

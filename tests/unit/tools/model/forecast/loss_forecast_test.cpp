// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/forecast/drill_plan.h"
#include "tests/unit/tools/model/forecast/a_loss_situation.h"

#include <gmock/gmock.h>

namespace mmm::model {

namespace {

using std::chrono::milliseconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

std::string told(const LossForecast& forecast)
{
    std::string text(to_text(forecast.outcome));
    for (const auto& finding : forecast.objections) {
        text += cat("\n", to_text(finding));
    }
    return text;
}

auto is(std::string_view outcome, const std::string& words)
{
    return testing::AllOf(testing::StartsWith(std::string(outcome)), HasSubstr(words));
}

Transactions up_to(const char* gtid)
{
    return Transactions(MariadbHistory{*MariadbPosition::parse(gtid), *MariadbState::parse(gtid)});
}

TEST(TheVotes, OfTheDeviceCountOnlyWithANodeThatHasThem)
{
    Votes votes{
        .members = {{"M1", 1, true}, {"M2", 1, false}}, .device = 1, .expected = 3, .needed = 2};

    EXPECT_TRUE(votes_without(votes, {"M2"})->is_quorum());
    EXPECT_FALSE(votes_without(votes, {"M1"})->is_quorum());
}

TEST(TheVotes, OfATieAreUnknownWhereCorosyncBreaksTies)
{
    Votes votes{.members = {{"M1", 1, false}, {"M2", 1, false}}, .expected = 2, .needed = 2};
    EXPECT_FALSE(votes_without(votes, {"M1"})->is_quorum());

    votes.breaks_ties = true;
    EXPECT_FALSE(votes_without(votes, {"M1"}));
}

TEST(TheScheduler, IsToldOfTheQuorumAndNotOfANodeThatIsAwayAlready)
{
    ALossSituation at;
    EXPECT_EQ(question_of_loss(at.now(), {"M1"}), (LossQuestion{{"M1"}, true}));

    at.cluster.node("slave1").online = false;
    EXPECT_EQ(question_of_loss(at.now(), {"M1", "slave1"}), (LossQuestion{{"M1"}, false}));
}

TEST(AForecast, OfAHealthyClusterIsGood)
{
    const auto forecast = ALossSituation().lose({"M1"}, "M2");

    EXPECT_EQ(told(forecast), "survives");
    EXPECT_EQ(forecast.proof, ProofForecast::holds);
    EXPECT_THAT(forecast.at_risk.value(), IsEmpty());
    EXPECT_EQ(forecast.away.value().about, milliseconds(7600));
    EXPECT_THAT(forecast.away.value().unmeasured, ElementsAre("the time that fencing takes"));
}

TEST(AForecast, CountsFencingDelaysAndTheBacklog)
{
    ALossSituation at;
    at.cluster.view.configuration.resources.back().parameters["pcmk_delay_max"] = "5s";
    auto now = at.now();
    now.times.catch_up["M2"].round = milliseconds(4000);

    const auto forecast = forecast_loss(now, {"M1"}, at.scheduled({"M1"}, "M2"), at.no_time);

    EXPECT_EQ(forecast.away.value().about, milliseconds(16600));
}

TEST(AForecast, IsUnknownWithoutTheSchedulerTheVotesOrAServer)
{
    ALossSituation at;
    const auto schedule = at.scheduled({"M1"}, "M2");
    EXPECT_THAT(
        told(forecast_loss(at.now(), {"M1"}, Error{Errc::timeout, "too slow"}, at.no_time)),
        is("unknown", "too slow"));

    auto now = at.now();
    now.votes = Error{Errc::tool_failed, "not let in"};
    EXPECT_THAT(
        told(forecast_loss(now, {"M1"}, schedule, at.no_time)), is("unknown", "not let in"));

    now = at.now();
    now.servers.clear();
    now.not_asked = "no password";
    EXPECT_THAT(
        told(forecast_loss(now, {"M1"}, schedule, at.no_time)), is("unknown", "no password"));

    at.server("slave1").facts.reset();
    EXPECT_THAT(told(at.lose({"M1"}, "M2")), is("unknown", "slave1: its server has not answered"));
}

TEST(AForecast, IsUnknownWhereTheLastCommitDecides)
{
    ALossSituation at;
    at.server("slave1").facts->link->applier_running = false;

    EXPECT_THAT(
        told(at.lose({"M1"}, "M2")),
        is("unknown", "slave1: its replication SQL thread is stopped"));
}

TEST(AForecast, SaysWhyNobodyIsPromoted)
{
    ALossSituation at;
    EXPECT_THAT(told(at.lose({"M1", "slave1"}, "")), is("stops", "1 of the 2 votes"));

    at.cluster.ordered("M2", "offline");
    EXPECT_THAT(told(at.lose({"M1"}, "")), is("stops", "Next: mmm_control set_online M2"));
}

TEST(AForecast, DoesNotTakeFencingForGranted)
{
    ALossSituation at;
    at.cluster.view.status.fencing.push_back({"M1", false, std::nullopt});
    EXPECT_THAT(told(at.lose({"M1"}, "M2")), is("unknown", "the last attempt to fence it failed"));

    at.cluster.view.configuration.resources.back().parameters["pcmk_host_list"] = "M2";
    EXPECT_THAT(told(at.lose({"M1"}, "M2")), is("stops", "no enabled device"));
    EXPECT_EQ(told(at.lose({"slave1"}, "M1")), "survives");
}

TEST(AForecast, HasTheRefusalOfAnUnprovenReplica)
{
    ALossSituation at;
    at.cluster.node("slave1").attributes["mmm-unproven-mysql"] = "unknown";

    const auto forecast = at.lose({"M1"}, "M2");

    EXPECT_THAT(told(forecast), is("stops", "M2: would refuse"));
    EXPECT_THAT(
        forecast.proof_reasons,
        ElementsAre(HasSubstr("slave1 may lack transactions that it acknowledged")));
    EXPECT_THAT(
        forecast.at_risk.value(),
        ElementsAre(HasSubstr("the transactions that could not be verified")));
}

TEST(AForecast, KnowsWhatAHostHadWhenItLeft)
{
    ALossSituation at;
    at.stopped("slave1");
    EXPECT_EQ(at.lose({"M1"}, "M2").proof, ProofForecast::refused);

    auto& gone = at.cluster.view.configuration.permanent_attributes["slave1"]["mmm-gone-mysql"];
    gone = "0-1-400";
    EXPECT_EQ(at.lose({"M1"}, "M2").proof, ProofForecast::holds);
    gone = "0-1-600";
    EXPECT_EQ(at.lose({"M1"}, "M2").proof, ProofForecast::refused);
    gone = "?";
    EXPECT_THAT(told(at.lose({"M1"}, "M2")), HasSubstr("mmm-gone-mysql of slave1"));
}

TEST(AForecast, HasTheRefusalAfterASavedConfigurationWasPushed)
{
    ALossSituation at;
    at.unlisted.epoch = {.admin_epoch = 2003, .stamp = "2003"};
    EXPECT_EQ(told(at.lose({"M1"}, "M2")), "survives");

    at.unlisted.epoch.stamp = "2001";
    const auto forecast = at.lose({"M1"}, "M2");

    EXPECT_THAT(told(forecast), is("stops", "M2: would refuse"));
    EXPECT_THAT(forecast.proof_reasons, ElementsAre(HasSubstr("pushed a saved configuration")));
}

TEST(AForecast, DoesNotTakeARecordThatWasJustRenewedForAnOldOne)
{
    ALossSituation at;
    auto renewed = at;
    ++renewed.term.revision;
    at.unlisted.epoch.last_term = renewed.term.mark().to_text();
    EXPECT_EQ(at.lose({"M1"}, "M2").proof, ProofForecast::refused);

    at.unlisted.newer_configuration = renewed.now().cluster.configuration;
    EXPECT_EQ(told(at.lose({"M1"}, "M2")), "survives");
}

TEST(AForecast, GoesByTheNotesOfTheHostsThatAreLeft)
{
    ALossSituation at;
    auto later = at.term;
    later.move = 2;
    const auto of_later_term = NotesReport{.knows_data = true, .last_term = later.mark()}.to_text();
    at.unlisted.notes = {{"slave1", of_later_term}};
    EXPECT_THAT(at.lose({"M1"}, "M2").proof_reasons, ElementsAre(HasSubstr("or outdated")));

    at.unlisted.notes = {{"M1", of_later_term}};
    EXPECT_EQ(told(at.lose({"M1"}, "M2")), "survives");

    at.unlisted.notes = {{"slave1", NotesReport{.knows_data = false}.to_text()}};
    EXPECT_THAT(at.lose({"M1"}, "M2").proof_reasons, ElementsAre(HasSubstr("the same data")));
}

TEST(AForecast, TrustsNoBoundUnlessAHostThatIsLeftHasSeenAWriter)
{
    ALossSituation at;
    at.stopped("slave1");
    at.cluster.view.configuration.permanent_attributes["slave1"]["mmm-gone-mysql"] = "0-1-400";
    at.unlisted.current = {{"M1", "1"}};

    EXPECT_EQ(at.lose({"M1"}, "M2").proof, ProofForecast::refused);
}

TEST(AForecast, IsUnknownWhereOnlyTheLastWritersOwnFilesDecide)
{
    ALossSituation at;
    at.cluster.database("M1").role = InstanceRole::unpromoted;
    at.server("M1").facts->read_only = true;
    EXPECT_EQ(at.lose({}, "M1").proof, ProofForecast::holds);

    at.cluster.node("slave1").attributes["mmm-unproven-mysql"] = "unknown";
    EXPECT_THAT(told(at.lose({}, "M1")), is("unknown", "depends on the agent's state files"));
}

TEST(AForecast, OfReleasedVersionsNeedsNeitherNotesNorMarks)
{
    for (const auto durability : {Durability::lossless, Durability::available}) {
        ALossSituation at;
        at.unlisted = {};

        EXPECT_EQ(told(at.with(durability).lose({"M1"}, "M2")), "survives");
    }
}

TEST(AForecast, OfAFailoverIsUnknownWithoutTheUnlistedValues)
{
    const ALossSituation at;
    auto now = at.now();
    now.unlisted = Error{Errc::tool_failed, "attrd_updater failed"};

    const auto failover = forecast_loss(now, {"M1"}, at.scheduled({"M1"}, "M2"), at.no_time);

    EXPECT_THAT(told(failover), is("unknown", "attrd_updater failed"));
    EXPECT_EQ(failover.proof, ProofForecast::unknown);
    EXPECT_EQ(told(forecast_loss(now, {"M2"}, at.scheduled({"M2"}, "M1"), at.no_time)), "survives");
}

TEST(AForecast, NeedsAReplicaForLosslessCommitsOnly)
{
    ALossSituation at;
    at.stopped("slave1");
    EXPECT_THAT(
        told(at.lose({"M2"}, "M1")), is("stops", "M2 is lost, slave1 has no running server"));
    EXPECT_EQ(told(at.with(Durability::available).lose({"M2"}, "M1")), "survives");
}

TEST(AForecast, DoesNotCountOnAReplicaThatIsNotSeenToReceive)
{
    ALossSituation at;
    at.server("M1").facts->executed = up_to("0-1-510");

    EXPECT_THAT(told(at.lose({"M2"}, "M1")), is("unknown", "slave1 is not confirmed to receive"));
}

TEST(AForecast, CountsWhatAWriterHasCommittedAlone)
{
    ALossSituation at;
    at.with(Durability::available);
    EXPECT_EQ(told(at.lose({"M1"}, "M2")), "survives");

    at.server("M1").facts->semi_sync.source_active = false;
    at.server("M1").facts->executed = up_to("0-1-510");
    const auto forecast = at.lose({"M1"}, "M2");

    EXPECT_EQ(forecast.outcome, Outcome::loses);
    EXPECT_THAT(forecast.at_risk.value(), ElementsAre(HasSubstr("(10 transactions now)")));
}

TEST(ADrill, BeginsOnlyWithAGoodForecastOnTheRightHost)
{
    const ALossSituation at;
    const auto good = at.lose({"M1"}, "M2");
    const auto refusal = [&](DrillKind kind, const LossForecast& forecast, const char* node) {
        const auto plan = plan_drill(kind, at.now(), forecast, node);
        return plan ? "" : plan.error().message;
    };

    EXPECT_EQ(
        *plan_drill(DrillKind::move, at.now(), good, "slave1"),
        (DrillPlan{DrillKind::move, "writer", "M1", "M2", "192.168.0.70"}));
    EXPECT_THAT(refusal(DrillKind::move, at.lose({"M1"}, ""), "M1"), HasSubstr("plan lose M1"));
    EXPECT_THAT(refusal(DrillKind::kill, good, "M2"), HasSubstr("run the drill on M1"));
    EXPECT_THAT(refusal(DrillKind::fence, good, "M1"), HasSubstr("run the drill on M2"));
}

TEST(TheProbe, FindsTheLongestPauseAndWhatIsMissing)
{
    const std::vector<ProbeWrite> writes{{1, 100}, {3, 120}, {2, 900}, {5, 910}};

    EXPECT_EQ(longest_pause(writes), milliseconds(780));
    EXPECT_THAT(missing_writes(writes, {5, 4, 1, 2}), ElementsAre(3));
}

TEST(TheProbe, NeedsAnAccountThatAClosedServerRefuses)
{
    EXPECT_EQ(privilege_beyond_read_only({"USAGE", "ALL PRIVILEGES ON app.*"}), "");
    EXPECT_EQ(privilege_beyond_read_only({"INSERT", "READ_ONLY ADMIN"}), "READ_ONLY ADMIN");
}

} // namespace

} // namespace mmm::model

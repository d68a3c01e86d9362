// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/survey.h"
#include "tests/unit/model/host/host_builder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

constexpr Waiting waits{Durability::lossless, Durability::lossless};

class ASurvey : public testing::Test {
protected:
    ASurvey()
    {
        survey_.self = Host("m1").has("0-1-100").open();
        for (const auto* name : {"m2", "s1"}) {
            survey_.members.push_back(Host(name).has("0-1-100").follows("m1"));
            survey_.members.back().facts->semi_sync.replica_enabled = true;
            survey_.host_ids.push_back(survey_.members.back().facts->identity.server_id);
        }
        survey_.replica_ids = survey_.host_ids;
        survey_.other_hosts = {"m2", "s1"};
        survey_.readers = {"addr-m2", "S1.example.org"};
        survey_.known_hosts = {"m1", "m2", "s1", "addr-m1", "addr-m2", "addr-s1"};
    }

    WriterFindings findings(std::uint32_t acknowledging = 2)
    {
        survey_.self.facts->semi_sync.replicas = acknowledging;
        survey_.after = *survey_.self.facts;
        return judge_survey(survey_);
    }

    WriterSurvey survey_;
};

TEST_F(ASurvey, FindsAStrangerOnlyWhenMoreAcknowledgeThanMembersDo)
{
    EXPECT_EQ(findings().strangers, "");
    survey_.readers.emplace_back("10.0.0.9");
    EXPECT_EQ(findings().strangers, "");
    EXPECT_EQ(
        findings(3).strangers, "a replica outside the cluster (10.0.0.9) acknowledges commits");
}

TEST_F(ASurvey, TakesTheLingeringConnectionOfALostMemberForNoStranger)
{
    survey_.readers.emplace_back("10.0.0.9");
    survey_.members[1] = Host("s1").silent("no answer");
    EXPECT_EQ(findings().strangers, "");
}

TEST_F(ASurvey, TakesADepartedHostThatAcknowledgesForAStranger)
{
    survey_.departed[survey_.host_ids.back()] = "s1";
    EXPECT_THAT(findings().strangers, testing::HasSubstr("(s1, whose server was started by hand)"));
    survey_.members[1].facts->semi_sync.replica_enabled = false;
    EXPECT_EQ(findings(1).strangers, "") << "a bystander";
    survey_.members.pop_back();
    EXPECT_THAT(findings().strangers, testing::HasSubstr("s1")) << "Pacemaker does not run there";
    EXPECT_EQ(findings(1).strangers, "") << "it only replicates";
}

TEST_F(ASurvey, WatchesTheDeadConnectionOfADepartedHostUntilItIsGone)
{
    survey_.departed[survey_.host_ids.back()] = "s1";
    survey_.members.pop_back();
    survey_.dead_connections = 1;
    EXPECT_EQ(findings().strangers, "");
    EXPECT_TRUE(findings().is_inconclusive);
}

TEST_F(ASurvey, LiftsAWarningOnlyWhenAMemberHasAllThatOthersCanHaveAcknowledged)
{
    EXPECT_TRUE(findings().is_covered);
    survey_.after.semi_sync.replicas = 1;
    EXPECT_FALSE(judge_survey(survey_).is_covered) << "the stranger has left meanwhile";
    survey_.self.facts->committing = *Transactions::parse("0-1-101");
    EXPECT_FALSE(findings().is_covered);
}

TEST_F(ASurvey, IsInconclusiveWhileASilentMemberMayHideAStranger)
{
    survey_.members[1] = Host("s1").silent("no answer");
    EXPECT_FALSE(findings().is_inconclusive) << "only members read the log";
    survey_.readers.emplace_back("10.0.0.9");
    EXPECT_TRUE(findings().is_inconclusive);
    survey_.members[1] = Host("s1").has("0-1-100").follows("m1");
    survey_.members[1].facts->semi_sync.replica_enabled = false;
    EXPECT_FALSE(findings().is_inconclusive);
    EXPECT_THAT(findings().strangers, testing::HasSubstr("10.0.0.9"));
}

TEST_F(ASurvey, BelievesNoMemberThatHasNotNoticedTheEndOfItsConnection)
{
    survey_.readers = {"addr-m2", "10.0.0.9"};
    survey_.replica_ids.back() = 50;
    EXPECT_THAT(findings().strangers, testing::HasSubstr("10.0.0.9"));
}

TEST_F(ASurvey, FindsAStrangerWithTheAddressOfAMember)
{
    survey_.readers.emplace_back("addr-m2");
    survey_.replica_ids.push_back(50);
    EXPECT_EQ(findings(2).strangers, "") << "gh-ost";
    EXPECT_THAT(findings(3).strangers, testing::HasSubstr("server_id 50"));
}

TEST_F(ASurvey, FindsAStrangerWhileAProgramOfAMemberReadsTheLog)
{
    survey_.readers.insert(survey_.readers.end(), {"addr-m2", "10.0.0.9"});
    EXPECT_THAT(findings(3).strangers, testing::HasSubstr("10.0.0.9"));
}

TEST_F(ASurvey, IsInconclusiveWhenAReplicaLeavesMeanwhile)
{
    survey_.readers.emplace_back("10.0.0.9");
    EXPECT_FALSE(findings(3).is_inconclusive);
    survey_.after.semi_sync.replicas = 2;
    EXPECT_TRUE(judge_survey(survey_).is_inconclusive);
}

TEST_F(ASurvey, CallsTheLogBrokenOnlyWhenItContinuesNoMember)
{
    survey_.members[1] = Host("s1").has("0-1-200").follows("m1");
    EXPECT_THAT(
        findings().cut_off, testing::ElementsAre(testing::Field(&Fault::next, "mmm_clone s1")));
    EXPECT_EQ(findings().broken_log, "");
    survey_.members[0] = Host("m2").silent("no answer");
    EXPECT_THAT(findings().broken_log.value(), testing::HasSubstr("RESET MASTER"));
    survey_.members[1] = Host("s1").silent("no answer");
    EXPECT_EQ(findings().broken_log, std::nullopt) << "unknown, not fine";
}

class ASurveyAfterAReset : public ASurvey {
protected:
    ASurveyAfterAReset()
    {
        survey_.other_masters = {"m2"};
        survey_.before_reset = *Transactions::parse("0-1-100");
        survey_.self = Host("m1").has("0-1-3").open();
    }
};

TEST_F(ASurveyAfterAReset, RecordsEachHostWithReusedGtidsOnce)
{
    EXPECT_THAT(findings().newly_with_reused_gtids, testing::ElementsAre("m2", "s1"));
    survey_.with_reused_gtids = {"m2"};
    EXPECT_THAT(findings().newly_with_reused_gtids, testing::ElementsAre("s1"));
}

TEST_F(ASurveyAfterAReset, RecordsNothingBeforeTheWriterHasWritten)
{
    survey_.self.facts->executed = {};
    EXPECT_THAT(findings().newly_with_reused_gtids, testing::IsEmpty());
}

TEST_F(ASurveyAfterAReset, RecordsHostsThatAreDown)
{
    survey_.members.clear();
    EXPECT_THAT(findings().newly_with_reused_gtids, testing::ElementsAre("m2", "s1"));
    EXPECT_TRUE(findings().is_reset_judged);
}

TEST_F(ASurveyAfterAReset, SparesAHostThatWasResetTooOnlyWhileThatShows)
{
    survey_.members[0] = Host("m2").has("0-1-2").follows("m1");
    EXPECT_THAT(findings().newly_with_reused_gtids, testing::ElementsAre("s1"));
    survey_.self = Host("m1").has("0-1-101").open();
    EXPECT_THAT(findings().newly_with_reused_gtids, testing::ElementsAre("m2", "s1"));
}

TEST_F(ASurveyAfterAReset, KeepsTheLogBrokenUntilTheOtherMasterHasNewData)
{
    survey_.before_reset = {};
    survey_.self = Host("m1").has("0-1-101").open();
    survey_.with_reused_gtids = {"m2"};
    EXPECT_THAT(
        findings().cut_off, testing::ElementsAre(testing::Field(&Fault::next, "mmm_clone m2")));
    EXPECT_THAT(findings().broken_log.value(), testing::HasSubstr("RESET MASTER"));
    survey_.with_reused_gtids = {"s1"};
    EXPECT_EQ(findings().broken_log, "");
}

TEST_F(ASurvey, RecordsNoReusedGtidsWithoutAReset)
{
    survey_.members[1] = Host("s1").has("0-1-200").follows("m1");
    EXPECT_THAT(findings().newly_with_reused_gtids, testing::IsEmpty());
}

TEST_F(ASurvey, EndsADoubtOnlyWhenAMemberHasAll)
{
    WriterRecord term;
    term.strangers = "a stranger";
    survey_.self = Host("m1").has("0-1-101").open();
    EXPECT_EQ(amend_term(term, findings(), waits, ""), term);
    survey_.members[0] = Host("m2").has("0-1-101").follows("m1");
    const auto amended = amend_term(term, findings(), waits, "");
    EXPECT_EQ(amended.strangers, "");
    EXPECT_EQ(amended.durability, Durability::lossless);
}

class ASurveyOfAWriterAlone : public ASurvey {
protected:
    ASurveyOfAWriterAlone()
    {
        term_.durability = Durability::lossless;
        term_.alone_since = 1000;
        survey_.self.facts->semi_sync.source_active = true;
        survey_.members.pop_back();
    }

    bool stays_alone(Waiting waiting = waits)
    {
        return amend_term(term_, findings(1), waiting, "").is_alone();
    }

    WriterRecord term_;
};

TEST_F(ASurveyOfAWriterAlone, LiftsTheRecordOnlyWhenCommitsWaitAgain)
{
    EXPECT_FALSE(stays_alone());
    EXPECT_TRUE(stays_alone({Durability::lossless, Durability::available}));
    survey_.self.facts->semi_sync.source_active = false;
    EXPECT_TRUE(stays_alone());
}

TEST_F(ASurveyOfAWriterAlone, LiftsTheRecordOnlyWhenAReplicaThatAcknowledgesHasAll)
{
    survey_.members[0].facts->semi_sync.replica_enabled = false;
    EXPECT_TRUE(stays_alone());
    survey_.members[0] = Host("m2").has("0-1-99").follows("m1");
    survey_.members[0].facts->semi_sync.replica_enabled = true;
    EXPECT_TRUE(stays_alone());
}

TEST_F(ASurveyOfAWriterAlone, GoesByThePlaceInTheLogOnMysql)
{
    survey_.self.facts->family = ServerFamily::mysql;
    survey_.self.facts->binlog_place = {"binlog.000002", 900};
    survey_.members[0].facts->link->received_place = {"binlog.000002", 600};
    EXPECT_TRUE(stays_alone()) << "a commit that is logged, and not yet counted as executed";
    survey_.members[0].facts->link->received_place.position = 900;
    EXPECT_FALSE(stays_alone());
}

TEST_F(ASurveyOfAWriterAlone, EndsWithTheProfileAvailable)
{
    const auto amended =
        amend_term(term_, findings(0), {Durability::available, Durability::available}, "");
    EXPECT_FALSE(amended.is_alone());
    EXPECT_EQ(amended.durability, Durability::available);
}

} // namespace
} // namespace mmm::model

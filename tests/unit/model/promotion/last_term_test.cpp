// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the proof makes of memory that is missing or old. m1 is the last writer, m2 the candidate.
#include "lib/model/promotion/decide.h"
#include "lib/model/promotion/last_term.h"
#include "lib/model/writer/survey.h"
#include "tests/unit/model/host/host_builder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

struct Forgetful {
    Forgetful()
    {
        term.move = 4;
        term.revision = 2;
        term.writer = "m1";
        term.identity.server_id = 1;
        term.durability = Durability::lossless;
        term.opened = *Transactions::parse("0-1-10");
        term.is_written_first = true;
        term.replicas = {{"m2", self.facts->identity, true}, {"s1", slave.facts->identity, true}};
        rules.durability = Durability::lossless;
        rules.hosts = {"m1", "m2", "s1"};
        rules.masters = {"m1", "m2"};
        rules.late.reset();
    }

    [[nodiscard]] std::string decision() const
    {
        const auto last =
            find_last_term(is_recorded ? Terms{{term}} : Terms{}, epoch, "mysql", seen);
        auto given = rules;
        given.record = last.record;
        given.records = last.records;
        return to_text(plan_promotion(self, {writer, slave}, given));
    }

    HostFacts self = Host("m2").has("0-1-100").follows("m1").connecting().with_semi_sync();
    HostFacts writer = Host("m1").silent("no answer");
    HostFacts slave = Host("s1").has("0-1-90");
    WriterRecord term;
    bool is_recorded = true;
    RecordEpoch epoch{5001, "5001", "4/2/m1/1/"};
    std::vector<TermMark> seen;
    PromotionRules rules;
};

auto opens_without_loss()
{
    return AllOf(HasSubstr("make the server writable\n"), Not(HasSubstr("\n! ")));
}

/// Each such refusal can be overridden, and is a possible loss with durability=available.
void expect_gap(Forgetful at, const std::string& why)
{
    EXPECT_THAT(
        at.decision(),
        AllOf(StartsWith("refuse: "), HasSubstr(why), HasSubstr("--accept-loss m2")));
    at.rules.loss_accepted = "by root";
    EXPECT_THAT(
        at.decision(),
        AllOf(HasSubstr("make the server writable\n"), HasSubstr("accepted by root")));
    at.rules.loss_accepted.clear();
    at.rules.durability = at.term.durability = Durability::available;
    EXPECT_THAT(at.decision(), AllOf(HasSubstr("make the server writable\n"), HasSubstr("\n! ")));
}

TEST(TheLastTerm, CountsWhenAllMemoryAgrees)
{
    Forgetful at;
    at.seen = {{3, 9, "m2"}, {4, 2, "m1"}, {}};
    EXPECT_THAT(at.decision(), opens_without_loss());
}

TEST(TheLastTerm, NeedsItsWriterWhenAnyMemoryDisagrees)
{
    std::vector<Forgetful> cases(6);
    cases[0].is_recorded = false; // the node was removed
    cases[0].rules.hosts = {"m2", "s1"};
    cases[0].rules.masters = {"m2"};
    cases[1].is_recorded = false; // all attributes and properties were removed
    cases[1].epoch = {5001};
    cases[2].is_recorded = false; // the resource has a new name
    cases[2].epoch.last_term.clear();
    cases[3].is_recorded = false; // the cluster was made again
    cases[3].epoch = {};
    cases[4].term.revision = 1;
    cases[5].seen = {{4, 3, "m1"}}; // a saved cib.xml
    for (auto& at : cases) {
        expect_gap(at, "m1 does not answer and may have the only copy");
        at.writer = Host("m1").has("0-1-120");
        EXPECT_THAT(at.decision(), AllOf(opens_without_loss(), HasSubstr("replicate from m1")));
    }
}

TEST(TheLastTerm, MayBeThatOfAQuarantinedMasterWhenNothingIsRecorded)
{
    Forgetful at;
    at.is_recorded = false;
    at.epoch.last_term.clear();
    at.writer = Host("m1").has("0-1-120");
    at.writer.quarantined = true;
    expect_gap(at, "m1 has transactions that m2 would lack");
}

TEST(TheFirstWriter, NeedsNoOtherMasterInANewOrRestoredCluster)
{
    Forgetful at;
    at.is_recorded = false;
    at.epoch.last_term = terms_begin_anew;
    EXPECT_THAT(at.decision(), opens_without_loss());
    at.epoch = {};
    at.self = Host("m2").has("0-2-100").with_semi_sync();
    at.slave = Host("s1");
    EXPECT_THAT(at.decision(), opens_without_loss());
}

TEST(AClusterThatWasStopped, WaitsForAMasterThatMayHaveBeenAlone)
{
    Forgetful at;
    at.rules.record = at.term;
    const std::vector peers{at.writer};
    EXPECT_EQ(find_unheard_node({at.self, peers, at.rules}, true), "m1");
    EXPECT_EQ(find_unheard_node({at.self, peers, at.rules}, false), "");
}

TEST(AWriterThatWasAlone, CountsOnlyWithItsData)
{
    Forgetful back;
    back.term.alone_since = 1000;
    back.writer = Host("m1").has("0-1-100");
    EXPECT_THAT(back.decision(), opens_without_loss());
    std::vector cases(4, back);
    cases[0].writer = Host("m1");
    cases[1].writer = Host("m1").has("0-1-50"); // a snapshot of the whole machine
    cases[1].rules.reports["m1"].knows_data = true;
    cases[2].rules.reports["m1"].knows_data = false;
    cases[3].writer.facts->identity.server_id = 101;
    for (const auto& at : cases) {
        expect_gap(at, "start m1 with its old data directory");
    }
    cases[3].rules.reports["m1"].knows_data = true;
    EXPECT_THAT(cases[3].decision(), opens_without_loss()) << "only its server_id was changed";
}

TEST(AnEmptiedWriter, LeavesItsRoleToTheOtherMaster)
{
    Forgetful at;
    at.writer = Host("m1").with_semi_sync();
    at.rules.reports["m1"].knows_data = false;
    EXPECT_THAT(at.decision(), opens_without_loss());
    std::swap(at.self, at.writer);
    EXPECT_THAT(at.decision(), AllOf(StartsWith("refuse: "), HasSubstr("its old data directory")));
}

TEST(AReplicaOfTheTerm, IsMissedWhenItWasEmptiedOrRemoved)
{
    Forgetful at;
    at.rules.reports["s1"].knows_data = false;
    expect_gap(at, "s1 may have had the only copy");
    at.slave = Host("s1").silent("no answer");
    at.rules.hosts = {"m1", "m2"};
    expect_gap(at, "s1 does not answer");
}

TEST(AReplicaOfTheTerm, IsNotExcusedByAnEarlierAbsence)
{
    Forgetful at;
    at.slave = Host("s1").silent("no answer");
    at.rules.departed["s1"] = *Transactions::parse("0-1-50");
    at.term.note_departure("s1", at.rules.departed["s1"]);
    EXPECT_THAT(at.decision(), opens_without_loss());
    at.term.replica("s1").may_acknowledge = true;
    expect_gap(at, "s1 does not answer");
    at.term.note_departure("s1", *Transactions::parse("0-1-120"));
    expect_gap(at, "s1 does not answer");
    EXPECT_EQ(*WriterRecord::parse(at.term.to_text()), at.term);
}

TEST(AReplicaOfTheTerm, ThatWasRemovedStaysUntilAnotherHasEverything)
{
    Forgetful at;
    at.term.absent = {"m2"};
    const WriterSurvey survey{Host("m1"), {}, {at.self}, {}, {}};
    EXPECT_FALSE(update_replicas(at.term, survey, false));
    EXPECT_NE(at.term.find_replica("s1"), nullptr);
    EXPECT_TRUE(at.term.absent.empty());
    EXPECT_TRUE(update_replicas(at.term, survey, true));
    EXPECT_EQ(at.term.find_replica("s1"), nullptr);
}

TEST(ANewTerm, OfAWritableServerPromisesNothingNewUnlessItsCommitsWait)
{
    const Forgetful at;
    PromotionInputs inputs{Host("m1"), {}, at.rules};
    EXPECT_EQ(durability_of_new_term(inputs), Durability::lossless);
    inputs.self.facts->read_only = false;
    EXPECT_EQ(durability_of_new_term(inputs), Durability::available);
    inputs.rules.record = at.term;
    EXPECT_EQ(durability_of_new_term(inputs), Durability::lossless);
    inputs.rules.record->durability = Durability::available;
    EXPECT_EQ(durability_of_new_term(inputs), Durability::available);

    auto& semi_sync = inputs.self.facts->semi_sync;
    semi_sync.available = semi_sync.source_enabled = true;
    semi_sync.after_sync = semi_sync.waits_alone = true;
    semi_sync.timeout_ms = acknowledgement_forever_ms;
    EXPECT_EQ(durability_of_new_term(inputs), Durability::available) << "it has given up waiting";
    semi_sync.source_active = true;
    EXPECT_EQ(durability_of_new_term(inputs), Durability::lossless);
}

} // namespace
} // namespace mmm::model

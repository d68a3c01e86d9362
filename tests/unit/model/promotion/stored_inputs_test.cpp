// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/host/data_standing.h"
#include "lib/model/promotion/proof.h"
#include "lib/model/promotion/stored_inputs.h"

#include <gmock/gmock.h>

#include <array>

namespace mmm::model {

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

/// M2 is to take over from M1, which does not answer. What each promotion needs has been read.
class StoredInputs : public testing::Test {
protected:
    StoredInputs()
    {
        for (const auto what : std::to_array<Stored>(
                 {"notes", "unproven", "bystander", "compared", "crashed", "highest"})) {
            stored_.attributes.add({what}, {});
        }
        stored_.attributes.add({"current"}, {{"slave1", "1"}});
        stored_.own.emplace();
        term_.move = 4;
        term_.writer = "M1";
        term_.is_written_first = true;
        term_.opened = *Transactions::parse("0-1-100");
        term_.opened_at_ms = 5000;
    }

    static HostFacts replica(const std::string& name)
    {
        HostFacts host;
        host.name = name;
        host.facts.emplace().semi_sync.replica_enabled = true;
        return host;
    }

    MadeInputs made()
    {
        stored_.terms.recorded = {term_};
        return make_promotion_inputs(stored_, replica("M2"), peers_);
    }

    MadeInputs completed(std::int64_t now = 0)
    {
        return complete_promotion_inputs("mysql", stored_.attributes, made().inputs, now);
    }

    void nothing_more_is_set()
    {
        for (const auto what :
             std::to_array<Stored>({"state", "gone", "back", "closed", "accept-loss"})) {
            stored_.attributes.add({what}, {});
        }
    }

    static std::vector<std::string> unread(const MadeInputs& made)
    {
        std::vector<std::string> names;
        names.reserve(made.unread.size());
        for (const auto& key : made.unread) {
            names.push_back(cat(stored::table.at(key.what.row).name, " ", key.host));
        }
        return names;
    }

    StoredValues stored_{
        .resource = "mysql",
        .durability = Durability::lossless,
        .masters = {"M1", "M2"},
        .nodes = {"M1", "M2", "slave1"}};
    WriterRecord term_;
    std::vector<HostFacts> peers_{replica("slave1")};
};

TEST_F(StoredInputs, NeedNoFurtherAttributeInTheNormalCase)
{
    EXPECT_THAT(unread(made()), IsEmpty());
    EXPECT_EQ(made().inputs.unread_memory, "");
    EXPECT_EQ(made().inputs.rules.records, Records::current);
}

TEST_F(StoredInputs, MakeAGapOfDataFromBeforeTheCluster)
{
    const auto gaps = [&](bool is_inherited) {
        const LastComparison last{.at = 1, .reference = "M1", .is_inherited = is_inherited};
        stored_.attributes.add({"compared"}, {{"M2", last.to_text()}});
        const auto inputs = made().inputs;
        return gaps_of_set_up({inputs.self, inputs.peers, inputs.rules});
    };

    EXPECT_THAT(gaps(false), IsEmpty());
    EXPECT_THAT(
        gaps(true), ElementsAre(testing::Field(&Gap::what, cat("M2 ", inherited_data_words))));
    term_.writer = "M2"; // its data is the cluster's by now
    EXPECT_THAT(gaps(true), IsEmpty());
}

class RowsInDoubt : public StoredInputs {
protected:
    RowsInDoubt() { stored_.durability = Durability::lossless; }

    std::string gaps()
    {
        const auto inputs = made().inputs;
        std::string text;
        for (const auto& gap : gaps_of_set_up({inputs.self, inputs.peers, inputs.rules})) {
            text += gap.what;
        }
        return text;
    }

    const LastComparison difference_{1, "M1", DataResult::differs, {"app.visits"}};
};

TEST_F(RowsInDoubt, AreAGapAfterAComparisonThatFoundADifference)
{
    EXPECT_EQ(gaps(), "");
    stored_.attributes.add({"compared"}, {{"M2", difference_.to_text()}});
    EXPECT_EQ(gaps(), "M2 may lack committed rows: its data differs from M1 in app.visits");
    stored_.durability = Durability::available;
    EXPECT_EQ(gaps(), "");
}

TEST_F(RowsInDoubt, AreAGapAfterACrashWithMyisamTables)
{
    stored_.attributes.add({"crashed"}, {{"M2", UncheckedTables{9, {"app.visits"}}.to_text()}});
    EXPECT_THAT(gaps(), HasSubstr("M2 may lack committed rows"));
}

TEST_F(RowsInDoubt, AreNoGapIfOnlyMemoryTablesWereEmptied)
{
    UncheckedTables restart{.at = 9, .tables = {}, .emptied = {"app.carts"}};
    stored_.attributes.add({"crashed"}, {{"M2", restart.to_text()}});
    EXPECT_THAT(gaps(), testing::Not(HasSubstr("M2 may lack committed rows")));
    restart.has_unknown_xa = true;
    stored_.attributes.add({"crashed"}, {{"M2", restart.to_text()}});
    EXPECT_THAT(gaps(), HasSubstr("its prepared XA transactions"));
}

TEST_F(RowsInDoubt, AreNoGapOnTheLastWriterUnlessItHasLostPowerInItsTerm)
{
    term_.writer = "M2";
    const auto after_crash = [&](std::int64_t lost_power_at) {
        const UncheckedTables crash{9, {"app.visits"}, false, lost_power_at};
        stored_.attributes.add({"crashed"}, {{"M2", crash.to_text()}});
        return gaps();
    };
    EXPECT_EQ(after_crash(0), "");
    EXPECT_EQ(after_crash(4), "");
    EXPECT_THAT(after_crash(9), HasSubstr("the last writer M2 has lost power"));
}

TEST_F(RowsInDoubt, StayAGapWhenAllAttributesHaveJustBeenRemoved)
{
    stored_.own->notes.attributes["mmm-compared-mysql"] = difference_.to_text();
    stored_.attributes.add({"kept"}, {{"M2", "1"}});
    EXPECT_EQ(gaps(), "") << "an operator has removed this one on purpose";
    stored_.attributes.add({"kept"}, {{"M2", ""}});
    EXPECT_THAT(gaps(), HasSubstr("its data differs"));
}

TEST_F(StoredInputs, NameWhatWasNotReadAndAllowNothingWithoutIt)
{
    const auto more = completed();

    EXPECT_THAT(
        unread(more), ElementsAre("state slave1", "gone M1", "closed M1", "accept-loss M2"));
    EXPECT_THAT(more.inputs.unread_memory, HasSubstr("was not read"));
}

TEST_F(StoredInputs, OfTwoNodesCountOnlyTheCandidatesOwnMark)
{
    stored_.nodes = {"M1", "M2"};
    stored_.attributes.add({"current"}, {{"M1", "1"}, {"M2", ""}});
    EXPECT_THAT(unread(made()), ElementsAre("continue M2"));

    stored_.attributes.add({"continue", "M2"}, {{"M2", "1"}});
    EXPECT_EQ(made().inputs.rules.unheard_node, "M1");

    stored_.attributes.add({"current"}, {{"M2", "1"}});
    EXPECT_EQ(made().inputs.rules.records, Records::current);
}

TEST_F(StoredInputs, BoundAnAbsentHostByTheOpeningUntilItHasBeenBack)
{
    nothing_more_is_set();
    term_.absent = {"slave1"};
    EXPECT_THAT(completed().inputs.rules.departed, IsEmpty());

    peers_.clear();
    EXPECT_EQ(completed().inputs.rules.departed.at("slave1"), term_.opened);

    stored_.attributes.add({"back"}, {{"slave1", "4"}});
    EXPECT_THAT(completed().inputs.rules.departed, IsEmpty());
}

TEST_F(StoredInputs, IgnoreAClosingFromBeforeTheTermAndDistrustADamagedOne)
{
    nothing_more_is_set();
    stored_.attributes.add({"closed"}, {{"M1", "5001 0-1-120"}});
    EXPECT_EQ(completed().inputs.rules.closed, *Transactions::parse("0-1-120"));

    stored_.attributes.add({"closed"}, {{"M1", "4999 0-1-90"}});
    EXPECT_FALSE(completed().inputs.rules.closed);

    stored_.attributes.add({"closed"}, {{"M1", "?"}});
    EXPECT_THAT(completed().inputs.unread_memory, HasSubstr("mmm-closed-mysql of M1"));
}

TEST_F(StoredInputs, ForgetAnAcceptedLossAfterAQuarterOfAnHour)
{
    nothing_more_is_set();
    stored_.attributes.add({"accept-loss"}, {{"M2", "by root on M2 at 1000"}});

    EXPECT_EQ(completed(1899).inputs.rules.loss_accepted, "by root on M2 at 1000");
    EXPECT_EQ(completed(1900).inputs.rules.loss_accepted, "");
}

TEST_F(StoredInputs, PreferTheCandidatesNotesToItsReport)
{
    stored_.attributes.add({"notes"}, {{"M2", NotesReport{.knows_data = true}.to_text()}});
    stored_.own->notes.is_data_unknown = true;

    EXPECT_FALSE(made().inputs.rules.reports.at("M2").knows_data);
}

} // namespace

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/move_preview.h"
#include "tests/unit/tools/model/control/a_move_situation.h"
#include "tests/unit/tools/model/forecast/a_loss_situation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {

namespace {

using std::chrono::seconds;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

const MovePlan to_m2{
    .kind = MovePlan::Kind::writer,
    .role = "writer",
    .resource = "mysql-clone",
    .from = "M1",
    .host = "M2"};

TEST(APreview, HasNothingAgainstAHealthyMove)
{
    const AMoveSituation healthy;

    EXPECT_THAT(find_objections(healthy.now), IsEmpty());
    EXPECT_THAT(find_gaps(healthy.now), IsEmpty());
}

TEST(APreview, ListsTheStepsOfBothHostsInTheirOrder)
{
    const auto text = render_preview(to_m2, AMoveSituation().now);

    const auto demoted = text.find("on M1:\n  1. ");
    const auto promoted = text.find("on M2:\n  1. ");
    const auto opened = text.find("make the server writable");
    EXPECT_NE(demoted, std::string::npos) << text;
    EXPECT_LT(demoted, promoted) << text;
    EXPECT_LT(promoted, opened) << text;
    EXPECT_LT(opened, text.size());
    EXPECT_THAT(text, HasSubstr("M2 is 0 s behind\nno client of M1 blocks the switchover\n"));
    EXPECT_THAT(text, HasSubstr("\nnothing prevents the switchover\n"));
}

TEST(APreview, ObjectsToACandidateThatIsTooFarBehind)
{
    EXPECT_THAT(find_objections(AMoveSituation().behind(60).now), IsEmpty());
    EXPECT_THAT(
        find_objections(AMoveSituation().behind(61).now),
        ElementsAre("M2 is 61 s behind, more than max_backlog=60"));
}

TEST(APreview, ObjectsToWorkThatIsOlderThanTheGraceOfADemotion)
{
    using Kind = Blocker::Kind;

    EXPECT_THAT(
        find_objections(AMoveSituation().blocked(Kind::statement, seconds(3)).now), IsEmpty());
    EXPECT_THAT(
        find_objections(
            AMoveSituation()
                .blocked(Kind::statement, seconds(4), "ALTER TABLE t ADD b INT")
                .blocked(Kind::transaction, seconds(35), "")
                .blocked(Kind::table_lock, seconds(9), "")
                .now),
        ElementsAre(
            "on M1, session 42 of app has been running a statement for 4 s: ALTER TABLE t ADD b "
            "INT",
            "on M1, session 42 of app has had a transaction with changes open for 35 s",
            "on M1, session 42 of app has held table locks for 9 s"));
}

TEST(APreview, ShowsYoungWorkWithoutObjecting)
{
    const auto text =
        render_preview(to_m2, AMoveSituation().blocked(Blocker::Kind::transaction, seconds(1)).now);

    EXPECT_THAT(
        text,
        HasSubstr(
            "client sessions on M1, killed if they do not finish in time (statements and "
            "locks 3 s, transactions 500 ms):\n  session 42 of app has had a transaction "
            "with changes open for 1 s: UPDATE t SET a=1\n"));
    EXPECT_THAT(text, HasSubstr("nothing prevents the switchover"));
}

TEST(APreview, ObjectsToAPromotionThatWouldBeRefused)
{
    AMoveSituation situation;
    situation.other("slave1").facts->read_only = false;

    const auto objections = find_objections(situation.now);

    ASSERT_EQ(objections.size(), 1U);
    EXPECT_THAT(objections.front(), HasSubstr("M2 would refuse its promotion: "));
    EXPECT_THAT(objections.front(), HasSubstr("slave1"));
}

TEST(APreview, CountsTheWriterAsClosedWhereItStandsNow)
{
    const auto stored = ALossSituation().now();
    AMoveSituation situation;
    situation.now.candidate.facts->semi_sync.available = true;
    situation.silent("slave1", "it hangs");

    add_stored_values(stored.cluster, stored.roles, stored.unlisted, situation.now);

    EXPECT_THAT(find_objections(situation.now), IsEmpty());
    EXPECT_THAT(
        render_preview(to_m2, situation.now),
        HasSubstr("M2 will have applied all transactions of M1"));
    EXPECT_FALSE(situation.other("M1").facts->read_only);
}

TEST(APreview, PromisesNothingWithoutTheUnlistedValues)
{
    const auto stored = ALossSituation().now();
    AMoveSituation situation;

    add_stored_values(stored.cluster, stored.roles, Error{Errc::timeout, "slow"}, situation.now);

    EXPECT_THAT(find_objections(situation.now), IsEmpty());
    EXPECT_THAT(find_gaps(situation.now), ElementsAre(HasSubstr("could not be checked: slow")));
    EXPECT_THAT(render_preview(to_m2, situation.now), testing::EndsWith("outcome is unknown\n"));
}

TEST(APreview, NamesWhatItCouldNotAskWithoutObjecting)
{
    AMoveSituation situation;
    situation.silent("M1", "access denied");

    EXPECT_THAT(find_objections(situation.now), IsEmpty());
    EXPECT_THAT(
        find_gaps(situation.now),
        ElementsAre("the server of M1 could not be queried: access denied"));
    EXPECT_THAT(render_preview(to_m2, situation.now), Not(HasSubstr("on M1:")));

    AMoveSituation blind;
    blind.now.blockers.reset();
    blind.now.blockers_error = "PROCESS is missing";
    EXPECT_THAT(
        find_gaps(blind.now),
        ElementsAre("the clients of M1 could not be checked: PROCESS is missing"));
}

TEST(APreview, RefusesInTheFormOfMmm)
{
    EXPECT_EQ(
        objection_reply(to_m2, {"M2 is 61 s behind", "something else"}),
        "ERROR: Can't move role 'writer' to host 'M2': M2 is 61 s behind; something else. Nothing "
        "was changed. Try again later, or skip these checks: mmm_control move_role --now writer "
        "M2");
}

TEST(APreview, ObjectsToAServerThatRefusesTheAgent)
{
    AMoveSituation situation;
    situation.silent("M1", "access denied");
    situation.other("M1").denied = true;

    EXPECT_THAT(
        find_objections(situation.now),
        ElementsAre("the server of M1 refuses the agent's login: access denied"));
    EXPECT_THAT(find_gaps(situation.now), IsEmpty());
}

TEST(APreview, ObjectsToACandidateThatNobodyReaches)
{
    EXPECT_THAT(
        find_objections(AMoveSituation().silent("M2", "connection refused").now),
        ElementsAre("the server of M2 is unreachable: connection refused"));
}

TEST(APreview, TellsOfCommitsThatWaitInOneSentence)
{
    AMoveSituation situation;
    situation.other("M1").facts->semi_sync.waiting = 98;
    for (int session = 0; session < 98; ++session) {
        situation.blocked(Blocker::Kind::statement, seconds(30));
    }

    EXPECT_THAT(
        find_objections(situation.now),
        ElementsAre(
            "98 commits on M1 wait for an acknowledgement, but no semi-sync replica is connected"));
}

TEST(APreview, NamesTheLongestOfManySessions)
{
    AMoveSituation situation;
    for (int session = 0; session < 98; ++session) {
        situation.blocked(Blocker::Kind::table_lock, seconds(10 + session), "");
    }

    EXPECT_THAT(
        find_objections(situation.now),
        ElementsAre(
            "on M1, session 42 of app has held table locks for 107 s",
            "on M1, session 42 of app has held table locks for 106 s",
            "on M1, session 42 of app has held table locks for 105 s",
            "and 95 more sessions on M1"));
}

} // namespace

} // namespace mmm::model

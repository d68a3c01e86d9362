// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the displays say of commits that wait, of a writer that is alone, and of a refusal.
#include "lib/base/cat.h"
#include "lib/model/host/promotion_score.h"
#include "lib/tools/model/control/forced_promotion.h"
#include "lib/tools/model/monitoring/cluster_snapshot.h"
#include "tests/unit/model/cluster/a_cluster.h"
#include "tests/unit/tools/model/findings/observed.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;

class TheDisplays : public testing::Test {
protected:
    TheDisplays() { cluster_.writer_on("M1").scored("M1", 1000).scored("M2", 499); }

    [[nodiscard]] MmmView roles() const { return *view_roles(cluster_.view, {}); }

    [[nodiscard]] ClusterSnapshot snapshot() const
    {
        return a_snapshot(cluster_.view, {}, {}, 1030);
    }

    [[nodiscard]] std::vector<std::string> why() const
    {
        std::vector<std::string> lines;
        for (const auto& finding : findings_of(cluster_.view)) {
            lines.push_back(to_text(finding));
        }
        return lines;
    }

    NameValues& permanent(const std::string& host)
    {
        return cluster_.view.configuration.permanent_attributes[host];
    }

    ACluster cluster_;
};

TEST_F(TheDisplays, SaySinceWhenAndWhyCommitsWait)
{
    cluster_.node("M1").attributes["mmm-waiting-mysql"] = "since=1000;cause=lock";

    EXPECT_THAT(
        shown_warnings(cluster_.view), Contains(HasSubstr("host M1: clients' commits wait")));
    EXPECT_THAT(
        why(),
        Contains(
            AllOf(HasSubstr("global read lock"), HasSubstr("since T1000. Next: end the backup"))));
    EXPECT_EQ(snapshot().commit_wait_seconds, 30);
}

TEST_F(TheDisplays, AdviseWhatIsStillMissingForCommitsWithoutAReplica)
{
    cluster_.node("M1").attributes["mmm-waiting-mysql"] = "since=1000;cause=no_replica";
    auto& durability = cluster_.view.configuration.resources.front().parameters["durability"];
    const auto advises = [](const std::string& text) { return Contains(testing::EndsWith(text)); };

    durability = "lossless";
    EXPECT_THAT(why(), advises("replica: pcs resource update mysql durability=available"));
    cluster_.view.status.maintenance_mode = true;
    EXPECT_THAT(why(), advises("=available && pcs property set maintenance-mode=false"));
    durability = "available";
    EXPECT_THAT(why(), advises("replica: pcs property set maintenance-mode=false"));
    cluster_.view.status.maintenance_mode = false;
    EXPECT_THAT(why(), advises("says why the writer does not yet continue without a replica"));
}

TEST_F(TheDisplays, DoNotKnowWhetherCommitsWaitOnAServerThatLetsNobodyIn)
{
    EXPECT_EQ(snapshot().commit_wait_seconds, 0);
    EXPECT_EQ(
        a_snapshot(cluster_.view, {{"M1", std::nullopt}}, {}, 1030).commit_wait_seconds,
        std::nullopt);
}

TEST_F(TheDisplays, NameNoSuccessorOfAWriterThatIsAlone)
{
    const std::string term = "move=2;writer=M1;durability=available;first=1";
    permanent("M1")["mmm-writer-mysql"] = term;
    ASSERT_EQ(snapshot().next_writer, "M2");
    permanent("M1")["mmm-writer-mysql"] = term + ";alone=1000";

    EXPECT_THAT(
        shown_warnings(cluster_.view),
        Contains(HasSubstr("the latest commits have only one copy: M1")));
    EXPECT_THAT(
        why(),
        AllOf(Contains(HasSubstr("only one copy")), Not(Contains(HasSubstr("would be promoted")))));
    EXPECT_EQ(snapshot().assessment.failover, Outcome::stops);
    EXPECT_EQ(snapshot().next_writer, "");
}

TEST_F(TheDisplays, NameTheHostsThatHaveNotConfirmedContinue)
{
    auto& parameters = cluster_.view.configuration.resources.front().parameters;
    parameters["durability"] = "lossless";
    parameters["without_replica"] = "continue";
    parameters["voters"] = "slave1";
    permanent("M1")["mmm-continue-mysql"] = "1";

    EXPECT_THAT(why(), Contains(HasSubstr("the setting is not confirmed by M2. Next")));
    EXPECT_FALSE(roles().without_replica.continues());
    permanent("M2")["mmm-continue-mysql"] = "1";
    EXPECT_TRUE(roles().without_replica.continues());
}

TEST_F(TheDisplays, TakeAHostWhosePromotionIsRefusedForNoWriter)
{
    cluster_.scored("M1", score::never).node("M1").attributes["mmm-refusal-mysql"] =
        "slave1 does not answer";

    EXPECT_EQ(roles().writer(), "");
    EXPECT_THAT(why(), Contains(HasSubstr("M1: its promotion is refused: slave1 does not answer")));
    const auto decision = judge_forced_promotion(cluster_.view.status, roles(), "M1");
    EXPECT_EQ(std::get<RefusedPromotion>(decision).reason, "slave1 does not answer");
}

} // namespace
} // namespace mmm::model

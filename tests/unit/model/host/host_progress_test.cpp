// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/host_progress.h"
#include "tests/unit/model/host/host_builder.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

constexpr std::int64_t now = 1795272818;

ServerFacts facts_of(const HostFacts& host)
{
    return *host.facts;
}

ServerFacts busy()
{
    return facts_of(Host("m2").has("0-1-90").follows("m1").received("0-1-100").connecting());
}

TEST(AHostsProgress, IsWhatItReceivedAndHasNotApplied)
{
    const auto work = find_unapplied(busy(), now);
    ASSERT_TRUE(work);
    EXPECT_EQ(work->goal.to_text(), "0-1-100");
    EXPECT_EQ(work->left, 10U);
    EXPECT_EQ(work->since, now);
    EXPECT_EQ(describe(*work), "is applying its relay log: 10 transactions up to 0-1-100 are left");
}

TEST(AHostsProgress, EndsWhereItWasToGetAlthoughMoreComesIn)
{
    const auto work = find_unapplied(busy(), now);
    const auto later =
        facts_of(Host("m2").has("0-1-99").follows("m1").received("0-1-150").connecting());
    const auto one_left = progress_of(*work, later, now + 60);
    ASSERT_TRUE(one_left);
    EXPECT_EQ(one_left->left, 1U);
    EXPECT_EQ(one_left->since, now);
    EXPECT_EQ(one_left->counted_at, now + 60);
    const auto there = facts_of(Host("m2").has("0-1-100").follows("m1").received("0-1-150"));
    EXPECT_FALSE(progress_of(*work, there, now + 61));
}

TEST(AHostsProgress, IsNoneWhereNothingGetsOn)
{
    const auto host = [] { return Host("m2").has("0-1-90").follows("m1").received("0-1-100"); };
    EXPECT_FALSE(find_unapplied(facts_of(host().applier_stopped()), now));
    EXPECT_FALSE(find_unapplied(facts_of(host().applier_stopped(1062, "Duplicate entry")), now));
    EXPECT_FALSE(find_unapplied(facts_of(host().delayed(3600)), now)) << "it is applied at once";
    EXPECT_FALSE(find_unapplied(facts_of(Host("m2").has("0-1-90")), now)) << "it has no source";
    EXPECT_FALSE(find_unapplied(facts_of(Host("m2").has("0-1-90").follows("m1")), now));
}

TEST(AHostsProgress, WithoutGtidIsAPlaceInTheSourcesLog)
{
    auto facts = facts_of(Host("m2").follows("m1").by_position().reached(700, 400));
    facts.uses_gtid = false;
    const auto work = find_unapplied(facts, now);
    ASSERT_TRUE(work);
    EXPECT_EQ(
        describe(*work),
        "is applying its relay log, up to binlog.000003:700 of its source's binary log: 300 bytes "
        "are left");
    facts.link->executed_place.position = 700;
    EXPECT_FALSE(progress_of(*work, facts, now));
}

TEST(AHostsProgress, IsReadBackAsItWasWritten)
{
    auto applying = *find_unapplied(busy(), now);
    applying.goal_place = {"binlog.000003", 700};
    HostProgress starting;
    starting.work = HostProgress::Work::starting;
    starting.since = now;
    for (const auto& progress : {applying, starting}) {
        const auto text = progress.to_text();
        EXPECT_EQ(text.find_first_of(" \n\""), std::string::npos) << text;
        const auto read = HostProgress::parse(text);
        ASSERT_TRUE(read) << read.error().message;
        EXPECT_EQ(*read, progress);
    }
    for (const char* text :
         {"", "work=sleeping;since=1", "work=applying", "work=applying;since=1;goal=x"}) {
        const auto read = HostProgress::parse(text);
        ASSERT_FALSE(read) << text;
        EXPECT_EQ(read.error().code, Errc::malformed_input);
    }
}

TEST(AHostThatStarts, IsThroughWhenItsServerAnswers)
{
    HostProgress starting;
    starting.work = HostProgress::Work::starting;
    EXPECT_FALSE(progress_of(starting, busy(), now));
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/outside_source.h"
#include "lib/model/term/site_terms.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

const std::string other_site = "192.168.0.170:3306";

WriterRecord own_term(std::uint64_t site)
{
    WriterRecord term;
    term.move = 7;
    term.writer = "M1";
    term.site = site;
    return term;
}

SiteSituation writing_beside(SiteSituation::Source source)
{
    return {
        .source_name = other_site,
        .last = own_term(3),
        .has_ticket = true,
        .is_open = true,
        .source = source};
}

TEST(AnOutsideSource, IsReadAsPeopleWriteIt)
{
    for (const auto& [text, name] : std::vector<std::pair<std::string, std::string>>{
             {"192.168.0.70", "192.168.0.70:3307"},
             {" DB.example.com:3310\r\n", "db.example.com:3310"},
             {"fd00::46", "[fd00::46]:3307"},
             {"[fd00::46]", "[fd00::46]:3307"},
             {"[fd00::46]:1", "[fd00::46]:1"}}) {
        const auto source = parse_outside_source(text, 3307);
        ASSERT_TRUE(source) << text;
        EXPECT_EQ(source->name(), name);
        EXPECT_TRUE(is_outside(name));
        EXPECT_EQ(parse_outside_source(name).value_or({}), *source);
    }
}

TEST(AnOutsideSource, IsOneServerWithAPort)
{
    for (const auto* text :
         {"",
          ":3306",
          "db:",
          "db:0",
          "db:65536",
          "db:port",
          "a b",
          "a,b",
          "db;x",
          "'db'",
          "--help",
          "[]:1"}) {
        EXPECT_FALSE(parse_outside_source(text)) << text;
    }
}

TEST(ASiteTerm, RisesOnlyWithACutOver)
{
    EXPECT_EQ(next_site_number(std::nullopt, {}), 0U);
    EXPECT_EQ(next_site_number(own_term(3), {5, true}), 3U);
    const auto standby = term_of_source(other_site, own_term(3), 1);
    EXPECT_EQ(standby.move, 8U);
    EXPECT_EQ(next_site_number(standby, {5, true}), 6U);
    EXPECT_EQ(next_site_number(standby, {}), 4U);
}

TEST(ASiteTerm, IsKeptInTheRecord)
{
    const auto term = term_of_source("[fd00::46]:3306", own_term(3), 1);
    EXPECT_EQ(WriterRecord::parse(term.to_text()).value_or({}), term);
}

TEST(ASiteThatWrites, GivesWayToALaterTermAndThenFollows)
{
    auto seen = writing_beside({true, SiteTerm{4}});
    EXPECT_EQ(plan_site(seen), SiteChore::give_up_ticket);
    seen.has_ticket = false;
    EXPECT_EQ(plan_site(seen), SiteChore::nothing);
    seen.is_open = false;
    EXPECT_EQ(plan_site(seen), SiteChore::follow_source);
}

TEST(ASiteThatWrites, OnlyWarnsOfAnOpenServerWithoutALaterTerm)
{
    for (const auto& term :
         {std::optional(SiteTerm{3}),
          std::optional(SiteTerm{5, true}),
          std::optional<SiteTerm>()}) {
        EXPECT_EQ(plan_site(writing_beside({true, term})), SiteChore::warn);
    }
    EXPECT_EQ(plan_site(writing_beside({false, SiteTerm{4}})), SiteChore::nothing);
}

TEST(ASiteWithoutItsTicket, DoesNotFollowAnOldServerThatIsOpenAgain)
{
    auto seen = writing_beside({true, SiteTerm{3}});
    seen.has_ticket = seen.is_open = false;
    EXPECT_EQ(plan_site(seen), SiteChore::nothing);
}

TEST(ANewStandby, FollowsItsSourceOnceAndAnotherOneAnew)
{
    SiteSituation seen{.source_name = other_site};
    EXPECT_EQ(plan_site(seen), SiteChore::follow_source);
    seen.last = term_of_source(other_site, std::nullopt, 1);
    EXPECT_EQ(plan_site(seen), SiteChore::nothing);
    seen.source_name = "db:3306";
    EXPECT_EQ(plan_site(seen), SiteChore::follow_source);
    seen.has_ticket = true;
    EXPECT_EQ(plan_site(seen), SiteChore::nothing);
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/cached_pages.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

TEST(TheSumOfCachedPages, IsExactWhileFewRunsSuffice)
{
    const auto runs = sum_up_pages({{7, 5}, {9, 6}, {7, 4}, {7, 9}, {7, 5}});
    EXPECT_EQ(runs, (PageRuns{{{7, 4}, 2, 2}, {{7, 9}, 1, 1}, {{9, 6}, 1, 1}}));
    EXPECT_EQ(page_lines(runs), "7,4\n7,5\n7,9\n9,6\n");
}

TEST(TheSumOfCachedPages, BridgesTheSmallestGapsFirst)
{
    EXPECT_EQ(
        sum_up_pages({{7, 0}, {7, 2}, {7, 100}, {7, 105}}, 2),
        (PageRuns{{{7, 0}, 3, 2}, {{7, 100}, 6, 2}}));
}

TEST(TheSumOfCachedPages, KeepsTheLargestOfTooManyTablespaces)
{
    EXPECT_EQ(
        sum_up_pages({{1, 0}, {2, 0}, {2, 1}, {3, 0}, {3, 1}, {3, 2}}, 2),
        (PageRuns{{{3, 0}, 3, 3}, {{2, 0}, 2, 2}}));
}

TEST(TheSumOfCachedPages, FitsIntoAnArgumentOfAProgram)
{
    constexpr std::uint32_t large = 2000000000;
    const WarmMessage longest{
        .id = 1, .runs = PageRuns(most_page_runs, {{large, large}, large, large})};
    EXPECT_LT(longest.to_text().size(), 100000U);
}

TEST(ALineOfThePageList, HasTwoNumbers)
{
    EXPECT_EQ(parse_page_line("4294967279,12"), (PageId{4294967279, 12}));
    for (const auto* line : {"", "7", "7,", ",7", "7,-1", "7,1,2", "7,4294967296"}) {
        EXPECT_FALSE(parse_page_line(line)) << line;
    }
}

TEST(AWarmMessage, IsReadAsItWasWritten)
{
    using enum WarmMessage::Kind;
    for (const auto& message :
         {WarmMessage{.kind = list, .id = 5, .percent = 85},
          WarmMessage{.kind = load, .id = 6, .runs = {{{7, 4}, 3, 2}, {{9, 0}, 1, 1}}},
          WarmMessage{.kind = failed, .id = 7, .error = "could not write \"a=b;c\""}}) {
        EXPECT_EQ(WarmMessage::parse(message.to_text()), message);
    }
}

TEST(AWarmMessage, IsNotMadeOfDamagedText)
{
    for (const auto* text :
         {"",
          "kind=list",
          "kind=melt;id=1",
          "kind=load;id=1;runs=7:4:3",
          "kind=load;id=1;runs=7:4:0:0",
          "kind=load;id=1;runs=7:x:3:3",
          "kind=load;id=1;runs=7:4294967295:2:2"}) {
        EXPECT_FALSE(WarmMessage::parse(text)) << text;
    }
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/client_tries.h"
#include "lib/model/host/ways_in.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {

namespace {

using TriedAs = JudgedTry::Kind;
using testing::HasSubstr;

ClientTry failed_with(unsigned number, Errc code = Errc::query_failed)
{
    return {.error = Error{code, "the server's words", number}};
}

TEST(ATryAtTheWriter, CountsWithAnyErrorThatConcernsEverybody)
{
    for (const unsigned number : {1040U, 1135U, 1205U, 1792U, 2013U, 31337U, 0U}) {
        const auto judged = judge_try_at_writer(failed_with(number));
        EXPECT_EQ(judged.kind, TriedAs::refused) << number;
        EXPECT_EQ(judged.words, "the server's words");
    }
}

TEST(ATryAtTheWriter, LeavesTheAgentsAccountAndAClosedPortToTheirOwnChecks)
{
    for (const auto end : {Errc::access_denied, Errc::unreachable}) {
        EXPECT_EQ(judge_try_at_writer(failed_with(1045, end)).kind, TriedAs::undecided);
    }
}

TEST(ATryAtAnAddress, NeedsTheRightServer)
{
    const ClientTry answer{.server_id = "2", .server_name = "old-primary"};
    EXPECT_EQ(judge_try(answer, "2").kind, TriedAs::served);
    EXPECT_EQ(judge_try(answer, "").kind, TriedAs::served);
    EXPECT_EQ(judge_try(answer, "1").words, "old-primary (server_id 2)");
    EXPECT_EQ(judge_try(failed_with(1045, Errc::access_denied), "1").kind, TriedAs::failed);
}

TEST(FailedTries, CountOnlyWhenTheyLastAndKeepTheirFirstWords)
{
    TryHistory history;
    history.add({TriedAs::refused, 1184, "connection 7"}, 1000, true);
    history.add({TriedAs::refused, 1184, "connection 8"}, 8000, true);
    EXPECT_FALSE(history.lasting_failure());
    history.add({TriedAs::refused, 1184, "connection 9"}, 9000, true);
    EXPECT_EQ(history.lasting_failure().value_or(JudgedTry()).words, "connection 7");
    history.add({TriedAs::served}, 10000, true);
    history.add({TriedAs::refused, 1184, "connection 11"}, 11000, true);
    EXPECT_FALSE(history.lasting_failure());
}

TEST(TwoServersThatTakeTurns, GiveOneLastingVerdict)
{
    TryHistory history;
    for (std::int64_t second = 0; second <= 60; ++second) {
        history.add(
            {second % 9 == 0 ? TriedAs::other_server : TriedAs::served}, second * 1000, true);
        EXPECT_EQ(history.lasting_failure().has_value(), second >= 9) << second;
    }
    history.add({TriedAs::served}, 80000, true);
    EXPECT_FALSE(history.lasting_failure());
}

TEST(ATryThatFailsForAReasonOfItsOwn, SaysNothingAboutClients)
{
    auto tried = failed_with(1146);
    tried.is_own_fault = true;
    EXPECT_EQ(judge_try_at_writer(tried).kind, TriedAs::served);
}

TEST(WhatHasNeverWorked, IsNoAlarmOfClients)
{
    const JudgedTry failure{TriedAs::failed, 2002, "no route"};
    const auto trouble = [&](TryTarget target, bool has_worked) {
        const auto doubt = doubt_of_try(target, failure, "fd00::46", has_worked);
        EXPECT_EQ(parse_doubts(encode_doubts({doubt})), std::vector{doubt});
        return doubt.trouble;
    };
    EXPECT_EQ(trouble(TryTarget::writers_address, true), Trouble::unserved);
    EXPECT_EQ(trouble(TryTarget::writers_address, false), Trouble::remark);
    EXPECT_EQ(trouble(TryTarget::application, true), Trouble::refused);
    EXPECT_EQ(trouble(TryTarget::application, false), Trouble::unchecked);
    EXPECT_EQ(trouble(TryTarget::candidate, false), Trouble::unfit);
}

LoginsToKeep equal_masters()
{
    const WaysIn ways{
        {{"shop", "%", true}, {"mmm_agent", "%", true}, {"root", "localhost", true}},
        {"shop", "mmm_agent", "root"},
        "KEY\nONE\n"};
    return {"M1", "M2", ways, ways, {"mmm_agent"}};
}

TEST(TheCandidate, NeedsTheAccountsThatAreInUse)
{
    auto seen = equal_masters();
    EXPECT_TRUE(doubts_of_ways_in(seen).empty());
    seen.candidate.accounts = {{"shop", "localhost"}};
    const auto doubts = doubts_of_ways_in(seen);
    ASSERT_EQ(doubts.size(), 1U);
    EXPECT_EQ(doubts.front().trouble, Trouble::unfit);
    EXPECT_THAT(doubts.front().cause, HasSubstr("shop@%"));
    seen.writer.connected = {"mmm_agent", "root"};
    EXPECT_TRUE(doubts_of_ways_in(seen).empty());
}

TEST(AnotherKey, IsARemarkUnlessTheApplicationIsKnownToNeedTheWriters)
{
    auto seen = equal_masters();
    seen.candidate.public_key = "KEY\nTWO\n";
    EXPECT_EQ(doubts_of_ways_in(seen).at(0).trouble, Trouble::remark);
    seen.applications_key = std::string("KEY\r\nONE\r\n") + '\0';
    EXPECT_EQ(doubts_of_ways_in(seen).at(0).trouble, Trouble::unfit);
    seen.writer.accounts.front().may_use_key = false;
    EXPECT_TRUE(doubts_of_ways_in(seen).empty());
}

} // namespace

} // namespace mmm::model

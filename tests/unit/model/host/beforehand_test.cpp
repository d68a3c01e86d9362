// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Logins that fail, and dates that come near.
#include "lib/model/host/expiry.h"
#include "lib/model/host/failed_logins.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

/// How often the login is tried within a day in which nothing changes.
int tries_in_a_day(unsigned number, bool sees_changes)
{
    RefusedLogin last{{Errc::access_denied, "", number}, "at 1", 0, 1};
    for (std::int64_t now_ms = 0; now_ms < 86400000; now_ms += 1000) {
        if (may_try_again(last, "at 1", sees_changes, now_ms)) {
            last.at_ms = now_ms;
            ++last.count;
        }
    }
    return last.count;
}

TEST(AWrongPassword, IsTriedAgainOnlyAfterAChange)
{
    EXPECT_EQ(tries_in_a_day(1045, true), 1);
    EXPECT_TRUE(may_try_again({{Errc::access_denied, "", 1045}, "at 1", 0, 1}, "at 2", true, 0));
}

TEST(AWrongPassword, IsTriedMoreAndMoreRarelyWhereChangesCannotBeSeen)
{
    EXPECT_EQ(tries_in_a_day(1045, false), 142);
}

TEST(AFailedHandshake, IsTriedOnceMore)
{
    EXPECT_EQ(tries_in_a_day(2026, true), 2);
}

TEST(AnExpiredPassword, IsTriedEveryTenSeconds)
{
    EXPECT_EQ(tries_in_a_day(1862, true), 8640);
}

TEST(AServerThatIsFullOrSilent, RefusesNoLogin)
{
    for (const unsigned number : {0U, 1040U, 1135U, 2002U, 2013U, 31337U}) {
        EXPECT_FALSE(is_refusal_of_login({Errc::internal, "", number})) << number;
    }
}

TEST(ADoubt, KeepsItsPartsWhateverItsWordsAre)
{
    const std::vector doubts{
        doubt_of_login(
            "M2", "mmm_replication", {Errc::access_denied, "expired; a=b%", 1862}, "file"),
        Doubt{Trouble::gap, "one; two"}};
    EXPECT_EQ(parse_doubts(encode_doubts(doubts)), doubts);
    const auto sent =
        encode_doubts({{Trouble::gap, "a gap", advise("then {}", to_run("mmm_clone M2"))}});
    const auto next = parse_doubts(sent).front().next;
    EXPECT_EQ(next.text(), "then mmm_clone M2");
    ASSERT_NE(next.advised(), nullptr);
    EXPECT_EQ(next.advised()->command, (std::vector<std::string>{"mmm_clone", "M2"}));
    EXPECT_NE(find_failed_login(doubts, "M2"), nullptr);
    EXPECT_EQ(find_failed_login(doubts, "M1"), nullptr);
}

TEST(ADoubt, OfTheReleasedVersionIsReadWhole)
{
    EXPECT_EQ(
        parse_doubts("gap=filters;login:M2=denied;unheard=new"),
        (std::vector<Doubt>{
            {Trouble::gap, "filters"},
            {Trouble::login, "denied", {}, "M2"},
            {Trouble::risk, "new"}}));
}

TEST(ADateOfExpiry, IsNamedFourteenDaysAhead)
{
    const auto end = parse_certificate_time("Mar  1 12:00:05 2028 GMT\n");
    ASSERT_EQ(end, 1835524805);
    const std::vector<Expiry> dates{{false, "/etc/a=b;.pem", *end}};
    constexpr std::int64_t fortnight = 1209600;

    EXPECT_TRUE(doubts_of_expiries(dates, *end - fortnight - 1).empty());
    EXPECT_THAT(
        doubts_of_expiries(dates, *end - fortnight).at(0).cause,
        testing::HasSubstr("expires on 2028-03-01"));
    EXPECT_THAT(doubts_of_expiries(dates, *end).at(0).cause, testing::HasSubstr("has expired"));
    EXPECT_EQ(parse_expiries(encode_expiries(dates)), dates);
    EXPECT_FALSE(parse_certificate_time("Feb 30 12:00:05 2028 GMT"));
    EXPECT_FALSE(parse_certificate_time(""));
}

} // namespace
} // namespace mmm::model

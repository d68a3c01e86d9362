// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Logins that fail, and dates that come near.
#include "lib/model/host/expiry.h"
#include "lib/model/host/failed_logins.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

TEST(AWrongPassword, IsTriedAgainOnlyAfterAChange)
{
    const FailedLogin login{
        "M2", "mmm_replication", failure_of_login(1045, nullptr), "Access denied", "100 200"};

    EXPECT_FALSE(may_try_again(login, "100 200"));
    EXPECT_TRUE(may_try_again(login, "101 200"));
}

TEST(AnExpiredPassword, IsReportedAtOnceAndTriedAgain)
{
    const FailedLogin login{
        "M2", "mmm_replication", failure_of_login(1862, nullptr), "expired; a=b%", "1"};
    const auto doubts = parse_doubts(encode_doubts(doubts_of_logins({login}, "file")));

    EXPECT_TRUE(may_try_again(login, "1"));
    EXPECT_NE(find_failed_login(doubts, "M2"), nullptr);
    EXPECT_EQ(find_failed_login(doubts, "M1"), nullptr);
    EXPECT_EQ(parse_logins(encode_logins({login, login})), (std::vector{login, login}));
}

TEST(AHostThatDoesNotAnswer, IsReportedTheSecondTime)
{
    FailedLogin login{"M2", "mmm_agent", failure_of_login(2002, nullptr), "timed out", ""};
    EXPECT_TRUE(doubts_of_logins({login}, "file").empty());

    login.failure = failure_of_login(2002, &login);
    EXPECT_EQ(doubts_of_logins({login}, "file").size(), 1U);
}

TEST(ADateOfExpiry, IsNamedFourteenDaysAhead)
{
    const auto end = parse_certificate_time("Mar  1 12:00:05 2028 GMT\n");
    ASSERT_EQ(end, 1835524805);
    const std::vector<Expiry> dates{{false, "/etc/a=b;.pem", *end}};
    constexpr std::int64_t fortnight = 1209600;

    EXPECT_TRUE(doubts_of_expiries(dates, *end - fortnight - 1).empty());
    EXPECT_THAT(
        doubts_of_expiries(dates, *end - fortnight).at(0).text,
        testing::HasSubstr("expires on 2028-03-01"));
    EXPECT_THAT(doubts_of_expiries(dates, *end).at(0).text, testing::HasSubstr("has expired"));
    EXPECT_EQ(parse_expiries(encode_expiries(dates)), dates);
    EXPECT_FALSE(parse_certificate_time("Feb 30 12:00:05 2028 GMT"));
    EXPECT_FALSE(parse_certificate_time(""));
}

} // namespace
} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/report/log_hours.h"
#include "lib/tools/model/report/redaction.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

TEST(ASecret, IsLearntFromEachKindOfConfiguration)
{
    EXPECT_THAT(
        secrets_in(
            "[a]\npassword = \"one two\"\n  agent_password   three # old\n# passwd=four\n"
            "default_password_lifetime = 0\ntoken: 1000\nreport_password = *****\n"
            "  <nvpair id=\"x\" name=\"password\" value=\"a&amp;b\"/>\n"),
        testing::UnorderedElementsAre("one two", "three", "three # old", "four", "a&b", "a&amp;b"));
}

TEST(ASecret, ThatIsKnownGoesWhereverItStands)
{
    EXPECT_EQ(without_secrets("xabcdx abcde\n", {"abcd", "abcde"}), "x[removed]x [removed]\n");
    EXPECT_EQ(without_secrets("a cat has a hat", {"a"}), "[removed] cat has [removed] hat");
}

TEST(ASecret, ThatIsNotKnownGoesWithTheRestOfItsLine)
{
    for (const auto* line :
         {"CHANGE MASTER TO MASTER_PASSWORD='hidden'",
          "create user u Identified By 'hidden'",
          "nvpair[@id='power-passwd']:  @value=hidden",
          "++ <nvpair value=\"hidden\" name=\"password\"/>",
          "url=https://me:hidden@host/",
          "wsrep_sst_auth = me:hidden",
          "MYSQL_PWD=hidden mysql"}) {
        EXPECT_THAT(without_secrets(line, {}), testing::Not(testing::HasSubstr("hidden")));
    }
    EXPECT_EQ(
        without_secrets("Token has not been received\n", {}), "Token has not been received\n");
}

TEST(ASecret, LeavesTheCibWellFormed)
{
    EXPECT_EQ(
        without_secrets(" <nvpair value=\"x\" name=\"api_token\" id=\"i\"/>\n", {}),
        " <nvpair value=\"[removed]\" name=\"api_token\" id=\"i\"/>\n");
}

TEST(TheJournal, LosesTheEntriesOfTheServer)
{
    EXPECT_EQ(
        journal_without_server(
            "2027-01-05T06:00:00+0000 M1 mysqld[7]: Statement: SELECT\n"
            "                                      'a row'\n"
            "2027-01-05T06:00:01+0000 M1 pacemaker-controld[5]: notice: mysqld\n"),
        "2027-01-05T06:00:01+0000 M1 pacemaker-controld[5]: notice: mysqld\n");
}

TEST(TheLastHours, BeginAtTheFirstLineThatIsYoungEnough)
{
    // 2026-01-01 00:30 UTC, which is 01:30 on this host
    const LogSpan span{.now = 1767227400, .length = 7200, .utc_offset = 3600};
    EXPECT_EQ(
        last_hours_of("Dec 31 23:29:59.120 a\n more\nDec 31 23:30:00 b\nJan 01 01:00:00 c\n", span),
        "Dec 31 23:30:00 b\nJan 01 01:00:00 c\n");
    EXPECT_EQ(
        last_hours_of("2025-12-31 23:00:00 0 a\n2025-12-31T23:00:00.123456Z b", span),
        "2025-12-31T23:00:00.123456Z b");
    EXPECT_EQ(last_hours_of("2025-12-30  9:00:00 0 a\n", span), "");
    EXPECT_EQ(last_hours_of("no time\n", span), "no time\n");
}

} // namespace
} // namespace mmm::model

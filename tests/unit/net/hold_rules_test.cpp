// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/hold_rules.h"

#include <gmock/gmock.h>

namespace mmm::net {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST(AHold, OutlivesItsProcessButNotItsLifetime)
{
    const auto rules = hold_rules({3306, 3307, std::chrono::seconds(10)});
    EXPECT_THAT(rules, Not(HasSubstr("owner")));
    EXPECT_THAT(rules, HasSubstr("elements = { 3306 timeout 10000ms, 3307 timeout 10000ms }"));
    EXPECT_THAT(rules, HasSubstr("requests tcp dport @held drop\n"));
    EXPECT_THAT(rules, HasSubstr("answers tcp sport @held tcp flags & rst == 0 drop\n"));
    EXPECT_THAT(rules, Not(HasSubstr(forget_senders_command(3306))));
    EXPECT_THAT(hold_rules({3306, 0, std::chrono::seconds(10)}), Not(HasSubstr(" 0 timeout")));
}

TEST(AHold, LetsTheReplicasPassBeforeItDropsAnything)
{
    const auto rules = hold_rules(
        {.port = 3306,
         .exempt = {*parse_ip_address("192.0.2.66"), *parse_ip_address("2001:db8::66")}});
    const auto passing = rules.substr(0, rules.find("drop"));
    EXPECT_THAT(passing, HasSubstr("requests ip saddr 192.0.2.66 accept\n"));
    EXPECT_THAT(passing, HasSubstr("answers ip6 daddr 2001:db8::66 accept\n"));
}

TEST(AHold, StopsTheApplicationsOnTheHostsBeforeItLetsTheHostsPass)
{
    const auto rules = hold_rules(
        {.port = 3306, .exempt = {*parse_ip_address("192.0.2.66")}, .on_exempt = {40001}});
    const auto first = rules.substr(0, rules.find("192.0.2.66"));
    EXPECT_THAT(first, HasSubstr("answers tcp sport @held tcp dport { 40001 } tcp flags"));
    EXPECT_THAT(first, HasSubstr("requests tcp dport @held tcp sport { 40001 } tcp flags"));
}

TEST(AHold, OfSomeConnectionsDropsOnlyTheirAnswers)
{
    const auto rules = hold_rules({.port = 3306, .only = ClientPorts{40001, 40002}});
    EXPECT_THAT(rules, HasSubstr("answers tcp sport @held tcp dport { 40001,40002 } drop\n"));
    EXPECT_THAT(rules, Not(HasSubstr("add rule inet mmm_hold_3306 requests")));
    EXPECT_THAT(hold_rules({.port = 3306, .only = ClientPorts()}), Not(HasSubstr("drop")));
}

TEST(AHold, ThatAcceptsRequestsDropsOnlyAnswers)
{
    const auto rules = hold_rules({.port = 3306, .on_exempt = {40001}, .accepts_requests = true});
    EXPECT_THAT(rules, HasSubstr("answers tcp sport @held tcp flags & (rst | syn) == 0 drop\n"));
    EXPECT_THAT(rules, Not(HasSubstr("add rule inet mmm_hold_3306 requests")));
}

TEST(AHold, HasACopyThatSurvivesAFlush)
{
    const auto rules = hold_rules({.port = 3306}, TableKind::owned);
    EXPECT_THAT(rules, HasSubstr("add table inet mmm_hold_3306_owned { flags owner; }\n"));
    EXPECT_THAT(rules, Not(HasSubstr("mmm_hold_3306 ")));
}

TEST(RulesThatAreRenewed, AvoidTheCommandThatReadsTheSitesSets)
{
    const std::chrono::seconds time(4);
    for (const auto& rules :
         {hold_rules({3306, 0, time}),
          lease_rules({3306}, time, {time, false, true}),
          stay_away_rules(3306, time)}) {
        EXPECT_THAT(rules, HasSubstr(" timeout 4000ms"));
        EXPECT_THAT(rules, Not(HasSubstr("add element")));
    }
}

TEST(TheRulesOfALease, HaveNoElementsOnceItHasRunOut)
{
    EXPECT_THAT(lease_rules({3306}, {}, {std::chrono::seconds(4)}), Not(HasSubstr("elements")));
}

TEST(TheRulesOfALease, LeaveCorosyncAloneWithoutATimer)
{
    EXPECT_THAT(lease_rules({3306}, {}, {std::chrono::seconds(4)}), HasSubstr("udp dport"));
    EXPECT_THAT(lease_rules({3306}, {}, {}), Not(HasSubstr("udp dport")));
}

TEST(AHoldsSenders, AreTheElementsOfTheListing)
{
    const std::string head = "table inet mmm_hold_3306 {\n\tset senders {\n\t\tsize 65535\n";
    EXPECT_EQ(
        senders_in(head + "\t\telements = { 40001, 40002,\n\t\t\t     40003 }\n\t}\n}\n"),
        (ClientPorts{40001, 40002, 40003}));
    EXPECT_EQ(senders_in(head + "\t}\n}\n"), ClientPorts());
}

} // namespace
} // namespace mmm::net

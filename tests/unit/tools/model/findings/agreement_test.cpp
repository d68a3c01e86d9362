// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Findings agree with each other and with the verdict, whatever is wrong at the same time.
#include "lib/model/following/repair.h"
#include "lib/model/host/failed_logins.h"
#include "lib/tools/model/findings/rule.h"
#include "tests/unit/tools/model/findings/observed.h"
#include "tests/unit/tools/model/forecast/a_loss_situation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <random>
#include <set>

namespace mmm::model {

namespace {

using testing::HasSubstr;
using testing::IsEmpty;

struct Mishap {
    std::string_view code; ///< of its one finding when it strikes M2 of a healthy cluster
    std::function<void(ALossSituation&, const std::string& host)> strike;
};

auto reports(const NameValues& values)
{
    return [=](ALossSituation& at, const std::string& host) {
        for (const auto& [name, value] : values) {
            at.cluster.node(host).attributes[cat(name == "master" ? "" : "mmm-", name, "-mysql")] =
                value;
        }
    };
}

auto answers(void (*change)(std::optional<ServerFacts>&))
{
    return [=](ALossSituation& at, const std::string& host) {
        if (auto& facts = at.server(host).facts) {
            change(facts);
        }
    };
}

std::vector<Mishap> troubles()
{
    const std::string never = "-1000000";
    HostProgress progress;
    progress.since = 100;
    return {
        {"replication_stopped",
         reports(
             {{"state", "REPLICATION_FAIL"},
              {"reason", "applier error 1062"},
              {"why", "failed_applier"},
              {"master", never}})},
        {"replication_lag", reports({{"state", "REPLICATION_DELAY"}, {"master", "100"}})},
        {"quarantined",
         reports(
             {{"state", "AWAITING_RECOVERY"},
              {"reason", "has 0-2-7"},
              {"why", "quarantine"},
              {"master", never}})},
        {"host_not_online",
         reports(
             {{"state", "AWAITING_RECOVERY"}, {"reason", "waits for time"}, {"why", "recovery"}})},
        {"promotion_refused", reports({{"refusal", "too old"}, {"master", never}})},
        {"agent_locked_out",
         reports(
             {{"checks", "mysql=0,1,ERROR"},
              {"reason", "waits for access to its server: denied"},
              {"why", "kept_out"}})},
        {"host_busy", reports({{"progress", progress.to_text()}})},
        {"not_promotable", reports({{"master", never}})},
        {"risky_setting", reports({{"doubts", "risk=MyISAM"}})},
        {"restart_pending", reports({{"settings", "max_connections"}})},
        {"", reports({{"waiting", "since=1;cause=lock"}})},
        {"server_silent", answers([](auto& facts) { facts.reset(); })},
        {"second_writer", answers([](auto& facts) { facts->read_only = !facts->read_only; })},
        {"host_offline", [](auto& at, auto& host) { at.cluster.node(host).online = false; }},
        {"not_fenced", [](auto& at, auto& host) { at.cluster.node(host).unclean = true; }},
        {"host_in_maintenance",
         [](auto& at, auto& host) { at.cluster.node(host).maintenance = true; }},
        {"host_taken_out", [](auto& at, auto& host) { at.cluster.ordered(host, "offline"); }},
        {"server_down",
         [](auto& at, auto& host) {
             at.cluster.database(host).failed = true;
             at.cluster.database(host).role = InstanceRole::starting;
         }},
        {"passive", [](auto& at, auto&) { at.cluster.managed(false); }},
        {"one_copy", [](auto& at, auto&) { at.term.alone_since = 1; }},
        {"vote_missing",
         [](auto& at, auto&) {
             at.votes.device = 1;
             at.votes.needed = 3;
         }},
        {"fencing_missing",
         [](auto& at, auto&) { at.cluster.view.status.stonith_enabled = false; }},
        {"no_quorum", [](auto& at, auto&) { at.cluster.view.status.quorate = false; }},
        {"writer_address", [](auto& at, auto&) { at.cluster.instance("writer").nodes.clear(); }},
    };
}

/// `successor` is the scheduler's answer, which need not fit the hosts' reports.
Observation observe(const ALossSituation& at, const std::string& successor)
{
    Observation seen;
    static_cast<LossSituation&>(seen) = at.now();
    std::erase_if(seen.servers, [&](const HostFacts& each) {
        return !seen.roles.find_host(each.name)->running ||
               !seen.roles.find_host(each.name)->reachable;
    });
    if (seen.roles.writer() == "M1") {
        seen.writer_loss = forecast_loss(
            seen, {"M1"}, ALossSituation().scheduled({"M1"}, successor), time_as_number);
    }
    return seen;
}

std::string all_text(const Assessment& judged)
{
    auto text = judged.verdict;
    for (const auto& each : judged.findings) {
        text += cat("\n", to_text(each.level()), " ", each.code, " ", to_text(each));
    }
    return text;
}

/// By the words that an operator reads, so that this does not repeat the rules' own conditions.
std::vector<std::string> contradictions(const Assessment& judged)
{
    const std::vector<std::pair<std::string, std::vector<std::string>>> opposites{
        {"would work now",
         {"could take over",
          "failover: ",
          "no quorum",
          "PASSIVE",
          "only one copy",
          "M2: quarantined",
          "M2: cannot be promoted",
          "M2: must not"}},
        {"M2 would be promoted",
         {"no other host",
          "writes would stop",
          "M2: node is offline",
          "M2: set offline",
          "M2: its promotion is refused",
          "M2: the server is not running"}},
        {"M1 is the writer.", {"\ncritical", "no host is promoted"}},
        {"No host is the writer", {"is the writer and", "would be promoted", "A failover"}},
        {"M2: may be promoted", {"no host can be promoted", "M2: must not", "M2: quarantined"}},
        {"cannot know", {"cannot write", "is the writer and", "would be promoted", "failed now"}},
        {"has no quorum (", {"stonith confirm", "boot "}},
        {"every host has a reader", {"has no address"}}};
    const auto text = all_text(judged);
    std::vector<std::string> found;
    for (const auto& [claim, denials] : opposites) {
        for (const auto& denial : denials) {
            if (text.contains(claim) && text.contains(denial)) {
                found.push_back(cat(claim, " / ", denial));
            }
        }
    }
    return found;
}

std::vector<std::string> faults_of(const Assessment& judged)
{
    auto found = contradictions(judged);
    const auto need = [&](bool holds, const std::string& what) {
        if (!holds) {
            found.push_back(what);
        }
    };
    const auto rules = all_rules();
    std::set<std::string> said;
    for (const auto& each : judged.findings) {
        need(said.insert(each.subject + each.cause).second, cat(each.code, " is said once"));
        need(level_of(each.weight) <= judged.level, cat(each.code, " counts for the verdict"));
        need(!each.is_problem() || !each.next.empty(), cat(each.code, " has a next step"));
        for (const auto& name : each.because) {
            need(
                contains({"M1", "M2", "slave1"}, name) ||
                    std::ranges::count(rules, name, &Rule::code) == 1,
                cat(name, " is a host or a code"));
        }
    }
    need(judged.level == judged.findings.front().level(), "the verdict is the worst finding");
    need(
        judged.level != StatusLevel::ok ||
            judged.verdict.starts_with(
                "M1 is the writer. A failover to M2 would work now. It would take "),
        "OK means that all works");
    need(
        judged.verdict.starts_with("M1 is") || judged.verdict.starts_with("M1 has dropped out") ||
            judged.verdict.starts_with("No host") ||
            judged.verdict.starts_with("This host has no quorum"),
        "the verdict begins with the writer");
    return found;
}

TEST(Findings, NeverContradictEachOtherOrTheVerdictOrDependOnTheClock)
{
    const auto all = troubles();
    const std::vector<std::string> hosts{"M1", "M2", "slave1"};
    for (unsigned seed = 0; seed < 1000; ++seed) {
        std::mt19937 random(seed);
        ALossSituation at;
        for (auto count = random() % 5; count > 0; --count) {
            const auto& trouble = all[random() % all.size()];
            trouble.strike(at, hosts[random() % hosts.size()]);
        }
        auto seen = observe(at, random() % 4 == 0 ? "" : "M2");
        const auto judged = assess(seen, time_as_number);
        ASSERT_THAT(faults_of(judged), IsEmpty()) << "seed " << seed << "\n" << all_text(judged);
        seen.taken_at += 1000000;
        ASSERT_EQ(all_text(assess(seen, time_as_number)), all_text(judged));
    }
}

TEST(OneCause, IsOneFinding)
{
    for (const auto& trouble : troubles()) {
        ALossSituation at;
        trouble.strike(at, "M2");
        const auto judged =
            assess(observe(at, next_writer(at.now().cluster, at.now().roles)), time_as_number);
        std::vector<std::string_view> codes;
        for (const auto& each : judged.problems()) {
            codes.push_back(each.code);
        }
        EXPECT_EQ(join(codes, " "), trouble.code) << all_text(judged);
    }
}

/// "critical writes_failing: the cause. Next: the step", a line for each problem.
std::string problems_after(const std::map<std::string, Doubt>& doubts, ALossSituation at = {})
{
    for (const auto& [host, doubt] : doubts) {
        reports({{"doubts", encode_doubts({doubt})}})(at, host);
    }
    std::string lines;
    for (const auto& each : assess(observe(at, "M2"), time_as_number).problems()) {
        lines += cat(to_text(each.level()), " ", each.code, " ", to_text(each), "\n");
    }
    return lines;
}

TEST(ARefusalOfClients, IsCriticalInTheServersWordsWhileThatHostIsTheWriter)
{
    Doubt refusal{Trouble::refused, "no; never (error 31337", {}, "M1"};
    EXPECT_EQ(
        problems_after({{"M2", refusal}, {"slave1", refusal}}),
        "critical writes_failing M1: new clients cannot write: no; never (error 31337 (tried from "
        "M2, slave1). Next: remove the cause of that error on M1, or if only that host has the "
        "cause: mmm_control switchover M2\n");
    ALossSituation waiting;
    reports({{"waiting", "since=1;cause=lock"}})(waiting, "M1");
    EXPECT_THAT(
        problems_after({{"M2", refusal}}, waiting),
        testing::Not(testing::HasSubstr("writes_failing")));
    refusal.about = "M2";
    EXPECT_EQ(problems_after({{"slave1", refusal}}), "");
}

/// The writer answers each new connection with this error, so that every check meets it.
Assessment after_all_have_met(unsigned number)
{
    const Error error{Errc::access_denied, "the server's own words", number};
    const auto kept_out = make_reason(HostReason::kept_out, error.message, number);
    ALossSituation at;
    reports(
        {{"checks", "mysql=0,1,ERROR"},
         {"reason", kept_out.text},
         {"why", kept_out.code()},
         {"doubts", encode_doubts({unchecked("this", error), unchecked("that", error)})}})(
        at, "M1");
    for (const auto* host : {"M2", "slave1"}) {
        reports(
            {{"doubts",
              encode_doubts(
                  {{Trouble::refused, error.message, {}, "M1", number},
                   doubt_of_login("M1", "mmm_agent", error, "file"),
                   doubt_of_login("M1", "mmm_replication", error, "file")})}})(at, host);
    }
    auto& server = at.server("M1");
    server.facts.reset();
    server.denied = true;
    server.error = error.message;
    server.error_number = number;
    return assess(observe(at, "M2"), time_as_number);
}

TEST(OneError, ThatEveryCheckMeetsIsOneShortFindingWithTheStepOfItsNumber)
{
    const std::map<unsigned, std::string> steps{
        {1037, "memory"},
        {1040, "max_connections"},
        {1045, "password"},
        {1129, "flush-hosts"},
        {1135, "threads"},
        {1184, "init_connect"},
        {1226, "limits"},
        {2026, "certificate"},
        {3032, "offline_mode"},
        {4151, "unlock"},
        {9, "that error"},
        {31337, "that error"}};
    for (const auto& [number, step] : steps) {
        const auto judged = after_all_have_met(number);
        const auto text = all_text(judged);
        ASSERT_EQ(judged.problems().size(), 1U) << text;
        const auto found = judged.problems().front();
        EXPECT_THAT(found.cause, testing::EndsWith("own words (tried from M1, M2, slave1)"));
        EXPECT_THAT(found.next.text(), HasSubstr(step));
        EXPECT_LT(to_text(found).size(), 6U * 70) << "eight lines, when wrapped";
        EXPECT_EQ(text.find("own words"), text.rfind("own words")) << text;
        EXPECT_EQ(judged.about("").at(1).root, found.id) << "effects follow their cause";
    }
}

TEST(OneError, IsToldInTheWordsOfAHostEvenIfTheDisplayMeetsItToo)
{
    const Error error{Errc::access_denied, "denied", 1045};
    ALossSituation at;
    auto& server = at.server("M2");
    server.facts.reset();
    server.denied = true;
    server.error = error.message;
    server.error_number = error.number;
    EXPECT_THAT(
        problems_after({{"slave1", doubt_of_login("M2", "mmm_agent", error, "file")}}, at),
        HasSubstr("login_fails slave1: a failover needs a new login to M2"));
}

TEST(AnAddressThatServesNobody, BlamesTheFirewallsUnlessTheServerHasRefused)
{
    const auto after = [](unsigned number) {
        return problems_after({{"slave1", Doubt{Trouble::unserved, "no", {}, "M1", number}}});
    };
    EXPECT_THAT(after(2003), HasSubstr("Next: check the network and the firewalls"));
    EXPECT_THAT(after(1045), HasSubstr("Next: give the account on M1 the password"));
}

TEST(TwoErrors, AreTwoFindingsUnlessOneHostGetsTheSameFromAll)
{
    const auto count_after = [](unsigned at_writer, unsigned at_candidate) {
        ALossSituation at;
        reports(
            {{"doubts",
              encode_doubts(
                  {doubt_of_login("M1", "u", {Errc::access_denied, "no", at_writer}, "file"),
                   doubt_of_login(
                       "M2", "u", {Errc::access_denied, "no", at_candidate}, "file")})}})(
            at, "slave1");
        return std::ranges::count(
            assess(observe(at, "M2"), time_as_number).problems(), "login_fails", &Finding::code);
    };
    EXPECT_EQ(count_after(1045, 1045), 1);
    EXPECT_EQ(count_after(1045, 2003), 2);
    EXPECT_EQ(count_after(1135, 1135), 2);
}

TEST(ARefusedPromotion, IsToldAlsoWhilePacemakerTriesItAgain)
{
    ALossSituation at;
    at.cluster.database_stopped("M1");
    reports({{"refusal", "too old"}})(at, "M2");
    at.cluster.database("M2").role = InstanceRole::promoting;
    EXPECT_THAT(
        all_text(assess(observe(at, "M2"), time_as_number)), HasSubstr("is refused: too old"));
}

TEST(AFullWriter, IsNotToldToRaiseItsLimitWhileCommitsWait)
{
    const Doubt full{Trouble::no_connections, "no room", "raise the limit"};
    EXPECT_THAT(problems_after({{"M1", full}}), testing::HasSubstr("raise the limit"));
    ALossSituation at;
    reports({{"waiting", "since=1;cause=lock"}})(at, "M1");
    EXPECT_THAT(problems_after({{"M1", full}}, at), testing::HasSubstr("first end the wait"));
}

TEST(TheWritersAddress, IsCriticalIfItFailsForAllThatCanTryIt)
{
    const Doubt silence{Trouble::unserved, "no route", {}, "M1"};
    const Doubt never{Trouble::remark, "cannot try", {}, "M1"};
    using testing::StartsWith;
    EXPECT_THAT(problems_after({{"M2", silence}}), StartsWith("warning address_down"));
    EXPECT_THAT(
        problems_after({{"M2", silence}, {"slave1", never}}),
        StartsWith("critical writer_address"));
    EXPECT_EQ(problems_after({{"M2", never}, {"slave1", never}}), "");
}

TEST(AnAddressOnASecondHost, IsNamedOnce)
{
    const auto stray = [](const std::string& address) {
        return Doubt{Trouble::stray, "has it", {}, address};
    };
    const Doubt other{Trouble::other_server, "leads to M2", {}, "M1"};
    const auto lines = problems_after({{"M2", stray("192.168.0.70")}, {"slave1", other}});
    EXPECT_THAT(lines, testing::StartsWith("critical writer_address M2: has it"));
    EXPECT_THAT(lines, testing::EndsWith("pcs resource refresh writer\n"));
    EXPECT_EQ(problems_after({{"M1", stray("192.168.0.70")}}), "") << "Pacemaker has put it there";
}

TEST(AFailover, IsNotPromisedToAMasterThatCannotServeTheApplication)
{
    EXPECT_EQ(
        problems_after({{"M2", {Trouble::unfit, "no link", "plug it in"}}}),
        "warning failover_stops failover: M2: no link. Next: plug it in\n");
}

TEST(ALateReplica, NamesTheLockThatHoldsItUp)
{
    ALossSituation at;
    reports({{"state", "REPLICATION_DELAY"}})(at, "slave1");
    const Doubt lock{Trouble::applier_blocked, "session 4 has a lock", "KILL"};
    EXPECT_THAT(
        problems_after({{"slave1", lock}}, at),
        testing::EndsWith("since session 4 has a lock. Next: KILL\n"));
    EXPECT_EQ(problems_after({{"slave1", lock}}), "") << "a dump on a slave is ordinary work";
}

TEST(OneCause, ThatAllHostsReportIsOneFinding)
{
    ALossSituation at;
    for (const auto* host : {"M1", "M2", "slave1"}) {
        reports(
            {{"doubts",
              encode_doubts({{Trouble::risk, "a table (x; y) is MyISAM", "ALTER; soon"}})}})(
            at, host);
    }
    const auto problems = assess(observe(at, "M2"), time_as_number).problems();
    ASSERT_EQ(problems.size(), 1U);
    EXPECT_EQ(to_text(problems.front()), "every host: a table (x; y) is MyISAM. Next: ALTER; soon");
}

TEST(OneCause, ThatStopsAllReplicasPutsTheWriterUnderSuspicion)
{
    ALossSituation at;
    at.server("M1").facts->executed = *Transactions::parse("0-1-100");
    for (const auto* host : {"M2", "slave1"}) {
        troubles().front().strike(at, host);
        auto& facts = *at.server(host).facts;
        facts.executed = *Transactions::parse("0-1-90");
        facts.link->applier_running = false;
        facts.link->applier_errno = 1032;
    }
    const auto judged = assess(observe(at, ""), time_as_number);
    ASSERT_EQ(judged.problems().size(), 1U) << all_text(judged);
    EXPECT_THAT(all_text(judged), HasSubstr("critical writer_suspect"));
    EXPECT_THAT(all_text(judged), testing::Not(HasSubstr("mmm_clone")));

    at.server("M2").facts->executed = *Transactions::parse("0-1-95");
    EXPECT_EQ(assess(observe(at, ""), time_as_number).level, StatusLevel::warning);
}

void stop_applier(ALossSituation& at, const std::string& host, int error)
{
    at.server("M1").facts->executed = *Transactions::parse("0-1-100");
    troubles().front().strike(at, host);
    auto& facts = *at.server(host).facts;
    facts.executed = *Transactions::parse("0-1-90");
    facts.link->applier_running = false;
    facts.link->applier_errno = error;
}

TEST(AnAccount, ThatAllHostsHaveMadeBlamesNobody)
{
    ALossSituation at;
    stop_applier(at, "M2", 1396);
    stop_applier(at, "slave1", 1396);
    const auto judged = assess(observe(at, ""), time_as_number);
    ASSERT_EQ(judged.problems().size(), 2U) << all_text(judged);
    for (const auto& each : judged.problems()) {
        EXPECT_EQ(each.code, "replication_stopped");
        EXPECT_THAT(each.next.text(), testing::StartsWith(cat("SHOW SLAVE STATUS on ", each.host)));
    }
}

TEST(ANextStep, IsACloneOnlyForAKnownCauseAndNeverASkip)
{
    ALossSituation at;
    stop_applier(at, "slave1", 1);
    at.server("M2").facts->executed = *Transactions::parse("0-1-100");
    auto seen = observe(at, "M2");
    auto& link = *std::ranges::find(seen.servers, "slave1", &HostFacts::name)->facts->link;
    std::set<int> cloned;
    for (int error = 1000; error < 2000; ++error) {
        link.applier_errno = error;
        const auto text = all_text(assess(seen, time_as_number));
        ASSERT_THAT(text, testing::Not(HasSubstr("skip")));
        if (text.contains("mmm_clone")) {
            cloned.insert(error);
        }
    }
    // Rows at which M2 has not stopped, XA transactions in another state, and damaged tables.
    EXPECT_EQ(
        cloned,
        (std::set{1032, 1062, 1451, 1452, 1397, 1440, 1034, 1194, 1195, 1712, 1812, 1877, 1932}));
}

TEST(AHostWithoutQuorum, DoesNotKnowOfTheWriter)
{
    for (const bool remembers_writer : {true, false}) {
        ALossSituation at;
        at.cluster.view.status.quorate = false;
        for (const auto* host : {"M1", "slave1"}) {
            at.cluster.node(host).online = false;
            at.cluster.node(host).unclean = true;
        }
        if (!remembers_writer) {
            at.cluster.database_stopped("M1");
            at.cluster.instance("writer").nodes.clear();
        }
        const auto judged = assess(observe(at, ""), time_as_number);
        EXPECT_THAT(faults_of(judged), IsEmpty());
        EXPECT_THAT(judged.verdict, HasSubstr("cannot know"));
        EXPECT_EQ(judged.failover, Outcome::unknown);
        ASSERT_EQ(judged.problems().size(), 1U) << all_text(judged);
        EXPECT_EQ(judged.problems().front().code, "no_quorum");
    }
}

TEST(AWriter, ThatPacemakerForgetsInMaintenanceIsStillTheWriter)
{
    ALossSituation at;
    at.cluster.database("M1").role = InstanceRole::unpromoted;
    reports({{"master", "1000"}})(at, "M1");
    EXPECT_EQ(at.now().roles.writer(), "") << "while Pacemaker manages it, its word counts";
    at.cluster.managed(false).view.status.maintenance_mode = true;
    const auto judged = assess(observe(at, ""), time_as_number);
    ASSERT_EQ(judged.problems().size(), 1U) << all_text(judged);
    EXPECT_EQ(judged.problems().front().code, "passive");
}

TEST(ADelay, IsNoWarningWhileASlaveKeepsIt)
{
    const auto level = [](const std::string& host, std::int64_t lag, const NameValues& report) {
        ALossSituation at;
        reports(report)(at, host);
        auto& link = *at.server(host).facts->link;
        link.delay_seconds = 3600;
        link.lag_seconds = lag;
        return assess(observe(at, "M2"), time_as_number).level;
    };
    const NameValues behind{{"state", "REPLICATION_DELAY"}};
    const NameValues restarted{
        {"state", "AWAITING_RECOVERY"},
        {"reason", "waits for its replication"},
        {"why", "recovery"},
        {"checks", "rep_backlog=0,1,ERROR"}};
    for (const auto& report : {behind, restarted}) {
        EXPECT_EQ(level("slave1", 3660, report), StatusLevel::ok);
        EXPECT_EQ(level("slave1", 3661, report), StatusLevel::warning);
        EXPECT_EQ(level("M2", 3600, report), StatusLevel::warning);
    }
}

TEST(AFullDisk, IsTheOneFindingOfItsHostAndTheStepOfNoWriter)
{
    ALossSituation at;
    const auto judge = [&](DiskRoom room) {
        auto seen = observe(at, "M2");
        for (const auto* host : {"M1", "M2", "slave1"}) {
            seen.disks[host] = {{.directory = "/logs", .binary_log = "/logs/bin", .room = room}};
        }
        return assess(seen, time_as_number);
    };
    EXPECT_EQ(judge(DiskRoom::enough).level, StatusLevel::ok);
    const auto early = judge(DiskRoom::low);
    EXPECT_THAT(early.verdict, HasSubstr("would work now"));
    ASSERT_EQ(early.problems().size(), 3U);
    EXPECT_THAT(early.problems().front().next.text(), HasSubstr("PURGE"));
    for (const auto* host : {"M1", "M2", "slave1"}) {
        at.cluster.database_stopped(host);
    }
    for (const auto& each : judge(DiskRoom::full).problems()) {
        EXPECT_THAT(each.code, testing::AnyOf("disk_space", "no_writer"));
        EXPECT_THAT(each.next.text(), HasSubstr("move the oldest binary logs (/logs/bin.NUMBER)"));
    }
}

TEST(ARestart, IsMaintenanceUntilItIsOverdueOrHasFailed)
{
    ALossSituation at;
    at.cluster.database_stopped("M2");
    const auto level = [&](const std::string& mark, std::int64_t now) {
        at.cluster.view.configuration.permanent_attributes["M2"]["mmm-restart-mysql"] = mark;
        auto seen = observe(at, "");
        seen.taken_at = now;
        const auto judged = assess(seen, time_as_number);
        EXPECT_EQ(judged.is_maintenance, judged.level == StatusLevel::ok);
        return judged.level;
    };
    EXPECT_EQ(level("starting-1000", 1100), StatusLevel::ok);
    EXPECT_EQ(level("starting-1000", 1700), StatusLevel::warning);
    EXPECT_EQ(level("stopping-1000", 4500), StatusLevel::ok);
    EXPECT_EQ(level("stopping-1000", 4700), StatusLevel::warning);
    EXPECT_EQ(level("failed-1000", 1001), StatusLevel::warning);
    at.cluster.view.status.failures.push_back({"mysql", "M2", "start", "no space", "", 1050});
    EXPECT_EQ(level("starting-1000", 1100), StatusLevel::warning);
}

TEST(AFencingDevice, ThatPacemakerIsMovingIsNoFault)
{
    ALossSituation at;
    at.cluster.instance("power").role = InstanceRole::stopped;
    const auto faults = [&](bool is_at_work) {
        auto seen = observe(at, "M2");
        seen.is_at_work = is_at_work;
        return std::ranges::count(
            assess(seen, time_as_number).problems(), "fencing_faulty", &Finding::code);
    };
    EXPECT_EQ(faults(true), 0);
    EXPECT_EQ(faults(false), 1);
}

TEST(ASwitchover, IsInformationWhileItRunsAndClientsCanWrite)
{
    ALossSituation at;
    at.cluster.view.configuration.locations.push_back(
        {.id = "cli-prefer-mysql-clone",
         .resource = "mysql-clone",
         .node = "M2",
         .preferred = true,
         .limited = true});
    at.cluster.database("M1").role = InstanceRole::demoting;
    const auto level = [&](bool is_at_work) {
        auto seen = observe(at, "M2");
        seen.is_at_work = is_at_work;
        return assess(seen, time_as_number).level;
    };
    EXPECT_EQ(level(true), StatusLevel::ok);
    EXPECT_EQ(level(false), StatusLevel::critical);
    at.server("M1").facts->read_only = true;
    EXPECT_EQ(level(true), StatusLevel::critical);
}

TEST(ANextStep, IsToWaitOnlyWhilePacemakerIsAtWork)
{
    ALossSituation at;
    at.cluster.database("M1").role = InstanceRole::unpromoted;
    auto seen = observe(at, "M2");
    const auto text = [&] { return all_text(assess(seen, time_as_number)); };
    seen.is_at_work = true;
    EXPECT_THAT(text(), HasSubstr("wait a moment"));
    seen.is_at_work = false;
    EXPECT_THAT(text(), testing::Not(HasSubstr("wait a moment")));
    seen.cluster.configuration.ticket_needs.push_back({"site", "berlin", "mysql-clone"});
    EXPECT_THAT(text(), HasSubstr("the constraint site needs the ticket berlin"));
}

TEST(Readers, MayBeKeptOffTheWriter)
{
    ALossSituation at;
    at.cluster.instance("reader", 1).nodes = {"slave1"};
    EXPECT_EQ(assess(observe(at, "M2"), time_as_number).level, StatusLevel::warning);
    at.cluster.view.configuration.colocations.push_back(
        {"reader-clone", "mysql-clone", true, false, true, "spare-the-writer"});
    const auto judged = assess(observe(at, "M2"), time_as_number);
    EXPECT_EQ(judged.level, StatusLevel::ok);
    EXPECT_THAT(all_text(judged), HasSubstr("spare-the-writer"));
}

TEST(AServer, MayLackItsMonitorOnlyAfterADegradedResult)
{
    ACluster cluster;
    const auto may_lack = [&](const std::string& host) {
        return may_lack_monitor(cluster.view.status, *view_roles(cluster.view, {}), host);
    };
    EXPECT_FALSE(may_lack("M1")) << "its monitors are just rare";
    for (const auto* host : {"M1", "M2", "slave1"}) {
        cluster.view.status.degraded.push_back({"mysql", host, "monitor", "", "busy", 9000});
    }
    cluster.database_stopped("M2");
    cluster.view.status.failures.push_back({"mysql", "slave1", "monitor", "", "first", 9000});
    EXPECT_TRUE(may_lack("M1"));
    EXPECT_FALSE(may_lack("M2"));
    EXPECT_FALSE(may_lack("slave1"));
    cluster.managed(false);
    EXPECT_FALSE(may_lack("M1"));
}

TEST(AFailure, IsOverdueOnlyLongAfterItsTimeOut)
{
    ACluster cluster;
    cluster.database_stopped("M2");
    auto& status = cluster.view.status;
    status.failures.push_back({"mysql", "M2", "monitor", "", "first", 9000});
    auto roles = *view_roles(cluster.view, {});
    FailureExpiry expiry;
    const auto overdue_at = [&](std::int64_t second) {
        return join(expiry.overdue_hosts(status, roles, 1000 * second), " ");
    };
    EXPECT_EQ(overdue_at(0), "");
    EXPECT_EQ(overdue_at(99), "") << "without a time-out a failure waits for a person";
    roles.definition.meta["failure-timeout"] = "5s";
    EXPECT_EQ(overdue_at(100), "");
    status.failures.back().mark = "second";
    EXPECT_EQ(overdue_at(120), "");
    EXPECT_EQ(overdue_at(130), "");
    EXPECT_EQ(overdue_at(135), "M2");
    std::ranges::find(roles.hosts, "M2", &Host::name)->progress.emplace().work =
        HostProgress::Work::pausing;
    EXPECT_EQ(overdue_at(200), "");
    EXPECT_EQ(overdue_at(500), "") << "the host puts its next start off on purpose";
    EXPECT_EQ(overdue_at(515), "M2");
}

TEST(ANextStep, NamesTheDatabaseWhereThereAreSeveral)
{
    ALossSituation at;
    at.cluster.ordered("M2", "offline").define("shop", "shop-clone", "ocf:mmm:mysql", {});
    const auto& view = at.cluster.view;
    EXPECT_THAT(
        all_text(assess(view, *view_roles(view, "mysql"), time_as_number)),
        HasSubstr("Next: mmm_control @mysql set_online M2"));
}

Finding finding_of(const ALossSituation& at, std::string_view code)
{
    const auto judged = assess(observe(at, "M2"), time_as_number);
    const auto found = std::ranges::find(judged.findings, code, &Finding::code);
    EXPECT_NE(found, judged.findings.end()) << all_text(judged);
    return found == judged.findings.end() ? Finding() : *found;
}

void quarantine(ALossSituation& at, const std::string& host)
{
    reports(
        {{"state", "AWAITING_RECOVERY"},
         {"reason", "has 0-2-7"},
         {"why", Reason{HostReason::quarantine, ""}.code()}})(at, host);
}

TEST(AnAdvisedCommand, IsDataInTheJson)
{
    ALossSituation at;
    quarantine(at, "slave1");
    at.cluster.node("M2").online = false;
    at.cluster.view.configuration.permanent_attributes["M1"]["mmm-old-data-mysql"] = "old";
    const auto json = [&](std::string_view code) {
        return finding_json(finding_of(at, code)).compact();
    };
    EXPECT_THAT(
        json("quarantined"),
        HasSubstr(R"("command":["mmm_control","quarantine","slave1"],"command_host":"slave1")"));
    EXPECT_THAT(
        json("old_data_kept"),
        HasSubstr(R"("command":["mmm_restore","--remove-old"],"command_host":"M1")"));
    EXPECT_THAT(json("host_offline"), HasSubstr(R"("command":null,"command_host":null)"));
}

TEST(AnAdvisedCommand, NamesItsDatabaseWhereItsProgramExpectsThat)
{
    const auto step =
        advise("{} or {}, see mmm_backup", mention("mmm_site fill"), to_run("mmm_clone M2"))
            .for_database("shop");
    EXPECT_EQ(
        step.text(),
        "mmm_site fill --database shop or mmm_clone --database shop M2, see mmm_backup");
    EXPECT_THAT(
        step.advised()->command, testing::ElementsAre("mmm_clone", "--database", "shop", "M2"));
}

TEST(AStepThatAHostHasSent, SaysHowToNameOneOfSeveralDatabases)
{
    EXPECT_EQ(
        NextStep::reported("mmm_clone M2").for_database("shop").text(),
        "mmm_clone M2 (give mmm_control @shop, and the other mmm_ commands --database shop)");
}

TEST(AnAdvisedCommand, IsPostponedIfItWouldRefuse)
{
    ALossSituation without_writer;
    quarantine(without_writer, "slave1");
    without_writer.stopped("M1");
    const auto rebuild = finding_of(without_writer, "quarantined").next;
    EXPECT_THAT(
        rebuild.text(),
        HasSubstr("then rebuild slave1 later (refused for now: there is no writer"));
    EXPECT_EQ(std::ranges::count_if(rebuild.parts, &NextStep::Part::is_advised), 1);
    EXPECT_THAT(rebuild.advised()->command, testing::Contains("quarantine"));

    ALossSituation at;
    reports({{"settings", "back_log"}})(at, "M2");
    EXPECT_EQ(finding_of(at, "restart_pending").next.text(), "mmm_control restart M2");
    at.stopped("slave1");
    EXPECT_THAT(
        finding_of(at, "restart_pending").next.text(),
        testing::StartsWith("restart M2 later (refused for now: "));

    at.cluster.ordered("slave1", "offline");
    EXPECT_THAT(
        finding_of(at, "host_taken_out").next.text(),
        testing::StartsWith("set slave1 online later (refused for now: "));
    at.cluster.node("slave1").standby = true;
    EXPECT_EQ(finding_of(at, "host_taken_out").next.text(), "pcs node unstandby slave1");
}

TEST(AnAlternative, IsLeftOutIfItWouldRefuse)
{
    ALossSituation at;
    reports({{"refusal", "too old"}, {"master", "-1000000"}})(at, "M2");
    EXPECT_EQ(
        finding_of(at, "promotion_refused").next.text(),
        "fix the cause, and the host is promoted automatically");
    at.stopped("M1");
    EXPECT_THAT(
        finding_of(at, "promotion_refused").next.text(),
        testing::EndsWith("promote --accept-loss M2"));
}

TEST(AWriter, WithoutAReplicaToAcknowledgeIsCriticalAtOnce)
{
    ALossSituation at;
    at.server("M1").facts->semi_sync.replicas = 0;
    const auto level = [&] { return assess(observe(at, ""), time_as_number).level; };
    at.stopped("M2");
    EXPECT_EQ(level(), StatusLevel::warning) << "slave1 may be about to connect";
    quarantine(at, "slave1");
    EXPECT_EQ(level(), StatusLevel::critical);
    EXPECT_EQ(
        finding_of(at, "commits_wait").headline, "M1 is the writer, but its commits are blocked.");
    at.with(Durability::available);
    EXPECT_EQ(level(), StatusLevel::warning);
}

TEST(AnApplier, ThatTheAgentRetriesIsAWarningWhileItRuns)
{
    ALossSituation at;
    auto facts = *at.server("slave1").facts;
    EXPECT_FALSE(is_applier_on_trial(facts, std::nullopt));
    EXPECT_TRUE(is_applier_on_trial(facts, 1000));
    EXPECT_FALSE(is_applier_on_trial(facts, 10000));
    facts.link->applier_running = false;
    facts.link->applier_errno = 1205;
    EXPECT_TRUE(is_applier_on_trial(facts, std::nullopt));
    EXPECT_THAT(
        problems_after({{"slave1", {Trouble::retry, "again"}}}),
        testing::StartsWith("warning replication_stopped slave1: again. Next: wait for the agent"));
}

TEST(ANextStep, StartsNoReplicaWhileTheWriterIsDown)
{
    ALossSituation at;
    at.cluster.says("slave1", "REPLICATION_FAIL");
    const auto text = [&] { return all_text(assess(observe(at, "M2"), time_as_number)); };
    EXPECT_THAT(text(), HasSubstr("START SLAVE"));
    at.server("M1").facts.reset();
    EXPECT_THAT(text(), testing::Not(HasSubstr("START")));
}

} // namespace

TEST(SettingsThatDiffer, AreOneWarningUnlessTheyHaveJustChanged)
{
    ALossSituation at;
    auto seen = observe(at, "M2");
    const ReportedSettings usual{
        .series = "mariadb-10.11", .variables = {{"sql_mode", "A;B=C"}}, .description = "1"};
    seen.settings = {
        {"M1", usual}, {"M2", usual}, {"slave1", ReportedSettings::parse(usual.to_text())}};
    const auto problems = [&] { return assess(seen, time_as_number).problems(); };
    EXPECT_TRUE(problems().empty());
    auto& odd = seen.settings["slave1"];
    odd.variables["sql_mode"] = "";
    ASSERT_EQ(problems().size(), 1U);
    EXPECT_THAT(
        problems().front().cause, HasSubstr(R"(sql_mode is "" on slave1, "A;B=C" on M1 and M2)"));
    odd.recent = {"sql_mode"};
    EXPECT_TRUE(problems().empty());
    odd = {
        .series = "mariadb-11.8",
        .variables = {{"sql_mode", ""}},
        .recent = {description_path},
        .description = "2"};
    EXPECT_TRUE(problems().empty());
    odd.applied = 1;
    ASSERT_EQ(problems().size(), 1U);
    EXPECT_EQ(
        to_text(problems().front()),
        "settings: cluster.conf is out of date on M1 and M2. Next: on slave1: mmm_config apply");
}

TEST(SettingsThatDiffer, AreMendedInMyCnfWhereNoHostHasAClusterConf)
{
    ALossSituation at;
    auto seen = observe(at, "M2");
    seen.settings["M1"] = {.series = "mariadb-10.11", .variables = {{"sql_mode", "ANSI"}}};
    seen.settings["M2"] = {.series = "mariadb-10.11", .variables = {{"sql_mode", ""}}};
    const auto next_step = [&] {
        return assess(seen, time_as_number).problems().at(0).next.text();
    };
    EXPECT_THAT(next_step(), HasSubstr("in their my.cnf"));
    seen.settings["M2"].description = "1";
    EXPECT_THAT(next_step(), HasSubstr("mmm_config apply"));
}

TEST(TheBackupsOfAnyHost, AreLateOnlyOnceTheyAreSetUp)
{
    ALossSituation at;
    auto seen = observe(at, "M2");
    seen.taken_at = 1000000;
    seen.known_backups["slave1"] = {.backed_up_at = 1000, .restorable_until = 999900};
    const auto problems = [&] { return assess(seen, time_as_number).problems(); };
    EXPECT_TRUE(problems().empty());
    seen.known_backups["M1"] = {
        .max_backup_age = parse_age_limit("26h"), .max_archive_age = parse_age_limit("5m")};
    ASSERT_EQ(problems().size(), 1U);
    EXPECT_THAT(problems().front().cause, HasSubstr("the last successful backup"));
    seen.known_backups["M2"].backed_up_at = 990000;
    EXPECT_TRUE(problems().empty());
    seen.taken_at += 300;
    ASSERT_EQ(problems().size(), 1U);
    EXPECT_THAT(problems().front().next.text(), HasSubstr("on M1, run mmm_backup --archive-logs"));
}

TEST(BackupsThatNeverWorked, AreLateAfterTheSameTimeAsThoseThatStopped)
{
    ALossSituation at;
    auto seen = observe(at, "M2");
    const auto problems_after = [&](std::int64_t seconds) {
        seen.taken_at = 1000000 + seconds;
        return assess(seen, time_as_number).problems();
    };
    seen.known_backups["M1"] =
        KnownBackups::parse("max_backup=3600;max_logs=300;backup_since=1000000");
    seen.known_backups["M2"] = KnownBackups::parse("backup_since=1003000"); // set up later
    EXPECT_TRUE(problems_after(3600).empty());
    ASSERT_EQ(problems_after(3601).size(), 1U);
    EXPECT_THAT(problems_after(3601).front().cause, HasSubstr("no backup has succeeded"));

    seen.known_backups["M2"] = KnownBackups::parse("backup=1000100");
    EXPECT_TRUE(problems_after(3601).empty()) << "this site has chosen not to archive";

    seen.known_backups["slave1"] = KnownBackups::parse("logs_since=1000000");
    EXPECT_TRUE(problems_after(300).empty());
    ASSERT_EQ(problems_after(301).size(), 1U);
    EXPECT_THAT(problems_after(301).front().cause, HasSubstr("has never been restorable"));
}

} // namespace mmm::model

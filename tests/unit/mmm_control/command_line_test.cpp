// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/text.h"
#include "mmm-compat/mmm_control/command_line.h"
#include "mmm-compat/mmm_control/control_declaration.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace mmm::control {

namespace {

using ::testing::ElementsAre;

TEST(ACommandLine, MayNameAClusterFirst)
{
    const auto line = parse_command_line({"@shop", "show"});

    EXPECT_EQ(line.cluster, "shop");
    EXPECT_EQ(line.line, "show");
    ASSERT_TRUE(line.command);
    EXPECT_EQ(line.command->verb, Verb::show);
}

TEST(ACommandLine, TakesAnAtSignLaterForAWord)
{
    const auto line = parse_command_line({"show", "@shop"});

    EXPECT_EQ(line.cluster, "");
    EXPECT_FALSE(line.command);
}

TEST(ACommandLine, MayNameSeveralHostsToCompare)
{
    const auto line = parse_command_line({"compare", "M2", "slave1"});

    ASSERT_TRUE(line.command);
    EXPECT_THAT(line.command->arguments, ElementsAre("M2", "slave1"));
}

TEST(ACommandLine, IsEmptyWithoutAWord)
{
    EXPECT_TRUE(parse_command_line({}).empty);
    EXPECT_TRUE(parse_command_line({"@shop"}).empty);
    EXPECT_FALSE(parse_command_line({""}).empty) << "an empty word is an invalid command";
}

TEST(ACommandLine, IsTakenApartAtBlanksHoweverItWasQuoted)
{
    const auto line = parse_command_line({"move_role writer", " M2"});

    ASSERT_TRUE(line.command);
    EXPECT_EQ(line.command->verb, Verb::move_role);
    EXPECT_THAT(line.command->arguments, ElementsAre("writer", "M2"));
}

TEST(ACommandLine, KnowsForceAsTheFirstOfThreeArgumentsOnly)
{
    const auto forced = parse_command_line({"move_role", "--force", "writer", "M2"});
    ASSERT_TRUE(forced.command);
    EXPECT_EQ(forced.command->verb, Verb::move_role_by_force);
    EXPECT_THAT(forced.command->arguments, ElementsAre("writer", "M2"));

    EXPECT_FALSE(parse_command_line({"move_role", "writer", "M2", "--force"}).command);
    EXPECT_FALSE(parse_command_line({"move_role", "--foo", "writer", "M2"}).command);
    const auto odd = parse_command_line({"move_role", "--force", "writer"});
    ASSERT_TRUE(odd.command);
    EXPECT_EQ(odd.command->verb, Verb::move_role) << "of a role called --force";
}

TEST(ACommandLine, KnowsWhatMmmHadNot)
{
    const auto later = parse_command_line({"move_role", "--now", "writer", "M2"});
    ASSERT_TRUE(later.command);
    EXPECT_EQ(later.command->verb, Verb::move_role_now);
    EXPECT_THAT(later.command->arguments, ElementsAre("writer", "M2"));

    const auto checks = parse_command_line({"checks", "--json", "M1"});
    ASSERT_TRUE(checks.command);
    EXPECT_TRUE(checks.command->json);
    EXPECT_THAT(checks.command->arguments, ElementsAre("M1"));

    EXPECT_TRUE(parse_command_line({"show", "--json"}).command->json);
    EXPECT_EQ(parse_command_line({"show", "--watch"}).command->watch, std::chrono::seconds(1));
    EXPECT_EQ(parse_command_line({"show", "--watch", "5"}).command->watch, std::chrono::seconds(5));
    EXPECT_FALSE(parse_command_line({"show", "--watch", "0"}).command);
    EXPECT_FALSE(parse_command_line({"show", "--watch", "soon"}).command);
    EXPECT_FALSE(parse_command_line({"checks", "--json", "a", "b", "c"}).command);
}

TEST(ACommandLine, TakesStrictBesideTheNameOfTheCluster)
{
    for (const std::vector<std::string>& words :
         {std::vector<std::string>{"--strict", "@shop", "show"}, {"@shop", "--strict", "show"}}) {
        const auto line = parse_command_line(words);
        EXPECT_TRUE(line.strict);
        EXPECT_EQ(line.cluster, "shop");
        EXPECT_EQ(line.line, "show");
        EXPECT_FALSE(line.empty);
    }
    EXPECT_TRUE(parse_command_line({"--strict"}).empty);
    EXPECT_FALSE(parse_command_line({"show", "--strict"}).command);
}

class AnInvalidCommand : public ::testing::TestWithParam<const char*> {};

TEST_P(AnInvalidCommand, IsNone)
{
    const auto line = parse_command_line({GetParam()});

    EXPECT_FALSE(line.command);
    EXPECT_EQ(line.line, GetParam());
}

INSTANTIATE_TEST_SUITE_P(
    FromTranscripts,
    AnInvalidCommand,
    ::testing::Values(
        "",
        "0",
        "foo",
        "SHOW",
        "foo --help",
        "show extra",
        "ping x",
        "mode x",
        "checks a b c",
        "set_online",
        "set_offline",
        "set_active now",
        "set_manual now",
        "set_passive now",
        "move_role",
        "move_role writer",
        "move_role writer M2 M1",
        "set_ip",
        "history all",
        "history --last",
        "history --last 0",
        "history --last x",
        "history --json --json",
        "why M1 M2",
        "help foo",
        "help why M1",
        "status M1",
        "status --watch 0",
        "promote --json --accept-loss M1",
        "plan",
        "plan move_role writer",
        "plan show writer M1",
        "promote",
        "promote --accept-loss",
        "promote M1 --accept-loss",
        "set_ip 10.77.0.70"));

struct ValidCase {
    const char* line;
    Verb verb;
    std::size_t arguments;
};

class AValidCommand : public ::testing::TestWithParam<ValidCase> {};

TEST_P(AValidCommand, IsKnownByNameAndNumberOfArguments)
{
    const auto line = parse_command_line(split(GetParam().line));

    ASSERT_TRUE(line.command);
    EXPECT_EQ(line.command->verb, GetParam().verb);
    EXPECT_EQ(line.command->arguments.size(), GetParam().arguments);
}

INSTANTIATE_TEST_SUITE_P(
    All,
    AValidCommand,
    ::testing::Values(
        ValidCase{"help", Verb::help, 0},
        ValidCase{"--help", Verb::help, 0},
        ValidCase{"why --help", Verb::help, 1},
        ValidCase{"move_role writer -h", Verb::help, 1},
        ValidCase{"help why", Verb::help, 1},
        ValidCase{"help plan lose", Verb::help, 2},
        ValidCase{"status", Verb::status, 0},
        ValidCase{"status --watch 5", Verb::status, 0},
        ValidCase{"why --json", Verb::why, 0},
        ValidCase{"plan move_role --json writer M2", Verb::plan_move_role, 2},
        ValidCase{"promote M2 --json", Verb::promote, 1},
        ValidCase{"ping", Verb::ping, 0},
        ValidCase{"show", Verb::show, 0},
        ValidCase{"checks", Verb::checks, 0},
        ValidCase{"checks M1", Verb::checks, 1},
        ValidCase{"checks all ping", Verb::checks, 2},
        ValidCase{"set_online M1", Verb::set_online, 1},
        ValidCase{"set_offline M1", Verb::set_offline, 1},
        ValidCase{"mode", Verb::mode, 0},
        ValidCase{"set_active", Verb::set_active, 0},
        ValidCase{"set_manual", Verb::set_manual, 0},
        ValidCase{"set_passive", Verb::set_passive, 0},
        ValidCase{"set_ip 192.168.0.70 M1", Verb::set_ip, 2},
        ValidCase{"history", Verb::history, 0},
        ValidCase{"why", Verb::why, 0},
        ValidCase{"why M1", Verb::why, 1},
        ValidCase{"plan move_role writer M2", Verb::plan_move_role, 2},
        ValidCase{"promote M2", Verb::promote, 1},
        ValidCase{"promote --accept-loss M2", Verb::promote_accepting_loss, 1}));

TEST(ACommandLine, HasOptionsOfHistoryInAnyOrder)
{
    const auto line = parse_command_line(split("history --json --last 5"));
    ASSERT_TRUE(line.command);
    EXPECT_EQ(line.command->last, 5U);
    EXPECT_TRUE(line.command->json);

    const auto other = parse_command_line(split("history --last 5 --json"));
    ASSERT_TRUE(other.command);
    EXPECT_EQ(other.command->last, 5U);
    EXPECT_TRUE(other.command->json);
}

TEST(ACommandLine, TakesJsonAnywhereBehindChecks)
{
    const auto line = parse_command_line(split("checks M1 --json"));
    ASSERT_TRUE(line.command);
    EXPECT_TRUE(line.command->json);
    EXPECT_THAT(line.command->arguments, ElementsAre("M1"));
}

TEST(ACommandLine, TakesAHostThatIsNamedLikeACommandOrAnOption)
{
    for (const std::string host : {"show", "plan", "-x", "--json"}) {
        const auto line = parse_command_line({"set_online", host});
        ASSERT_TRUE(line.command) << host;
        EXPECT_THAT(line.command->arguments, ElementsAre(host));
    }
}

TEST(TheHelp, BeginsWithTheEverydayCommands)
{
    EXPECT_THAT(
        help_text(),
        ::testing::MatchesRegex(
            "Everyday commands:\n    status .*    why .*    switchover .*    restart .*    history "
            ".*Commands of MySQL-MMM:\n    help .*More commands:\n    plan .*"));
}

TEST(TheHelp, ForAnInvalidCommandIsMmmsAndThenWhatMmmHadNot)
{
    EXPECT_EQ(
        invalid_command_reply("foo"),
        "Invalid command 'foo'\n\n"
        "Valid commands are:\n"
        "    help                              - show this message\n"
        "    ping                              - ping monitor\n"
        "    show                              - show status\n"
        "    checks [<host>|all [<check>|all]] - show checks status\n"
        "    set_online <host>                 - set host <host> online\n"
        "    set_offline <host>                - set host <host> offline\n"
        "    mode                              - print current mode.\n"
        "    set_active                        - switch into active mode.\n"
        "    set_manual                        - switch into manual mode.\n"
        "    set_passive                       - switch into passive mode.\n"
        "    move_role [--force] <role> <host> - move exclusive role <role> to host <host>\n"
        "                                        (Only use --force if you know what you are "
        "doing!)\n"
        "    set_ip <ip> <host>                - set role with ip <ip> to host <host>\n"
        "\n"
        "More commands:\n"
        "    status [--watch [<seconds>]]      - show health, replication and warnings in one "
        "view\n"
        "    why [<host>]                      - explain what is wrong, and the next step\n"
        "    switchover [--now] [<host>]       - make the other master the writer\n"
        "    plan move_role <role> <host>      - dry run: show a move's steps and obstacles\n"
        "    plan lose [<host> [<host>]]       - show what would happen if hosts died now\n"
        "    plan lose --json [<host>...]      - the same, as JSON\n"
        "    drill [--kill|--fence] [--yes]    - test a switchover or failover, and measure it\n"
        "    drill --account <file> [--json]   - the same with this account, or as JSON\n"
        "    history [--last <n>] [--json]     - list switchovers and failovers\n"
        "    history [--json] <number>         - tell one of them, from its cause on\n"
        "    promote <host>                    - show why <host> is not promoted\n"
        "    promote --accept-loss <host>      - make <host> the writer, accepting data loss\n"
        "    restart [--pause] <host>          - restart the server of <host>, after moving the "
        "writer away\n"
        "    restart [--pause] --all           - restart all servers, one after the other\n"
        "    quarantine [--sql] <host>         - list errant transactions, or print SQL for them\n"
        "    quarantine --login <file> <host>  - read the writer's rows with the account in "
        "<file>\n"
        "    quarantine --with-kept <host>     - include rolled-back or discarded transactions\n"
        "    quarantine --end <host>           - end the quarantine, while there is no writer\n"
        "    report [--hours <n>] [<file>]     - write an archive for a bug report\n"
        "    compare [--json] [<host>...]      - compare the hosts' data with the writer's\n"
        "    compare --tables <db>[.<t>],...   - compare only these schemas and tables\n"
        "    compare --login <file>            - read the rows with the account in <file>\n"
        "    move_role --now <role> <host>     - move the writer without checking the servers\n"
        "    show --watch [<seconds>]          - show status whenever it has changed\n"
        "    show --json                       - show status as JSON\n"
        "    checks --json [<host> [<check>]]  - show checks status as JSON\n"
        "    <command> --json                  - answer in JSON, for every command that reports\n"
        "    --strict <command>                - MMM's commands too exit with 1 or 2 on an error\n"
        "    help <command>                    - explain the options of <command>, with an "
        "example\n"
        "    <command> --help                  - the same\n");
}

TEST(TheHelp, OfACommandHasItsFormsItsOptionsAndAnExample)
{
    const auto text = help_text("history");

    EXPECT_THAT(
        text,
        ::testing::StartsWith(
            "    history [--last <n>] [--json]     - list switchovers and failovers\n"
            "    history [--json] <number>         - tell one of them, from its cause "
            "on\n\nLists "));
    EXPECT_THAT(
        text,
        ::testing::HasSubstr(
            "\nOptions:\n"
            "    --last <n>                        - list only the newest <n> moves\n"
            "    --json                            - print the answer as JSON\n"
            "\nExamples:\n"
            "    mmm_control history --last 5\n    mmm_control history 12\n"));
}

TEST(TheHelp, ExplainsEveryOptionAndItsExamplesAreValid)
{
    const ControlDeclaration declaration;
    for (const auto& each : declaration.program().commands) {
        const auto* details = declaration.details(each.name);
        ASSERT_NE(details, nullptr) << each.name;
        for (const auto& option : each.options) {
            EXPECT_TRUE(
                option.is_positional() ||
                std::ranges::count(details->options, option.name, &Usage::name) == 1)
                << each.name << " " << option.name;
        }
        EXPECT_FALSE(details->examples.empty()) << each.name;
        for (const auto example : details->examples) {
            const auto line = parse_command_line(split(example));
            EXPECT_TRUE(line.command && line.line.starts_with(each.name)) << example;
        }
    }
}

TEST(ATypo, GetsTheNearestCommand)
{
    using ::testing::EndsWith;
    EXPECT_EQ(invalid_command_reply("shwo"), "Invalid command 'shwo'. Did you mean 'show'?");
    EXPECT_THAT(
        invalid_command_reply("move-role writer M2"), EndsWith("Did you mean 'move_role'?"));
    EXPECT_THAT(invalid_command_reply("hist"), EndsWith("Did you mean 'history'?"));
    EXPECT_THAT(invalid_command_reply("switch"), EndsWith("Did you mean 'switchover'?"));
    EXPECT_THAT(invalid_command_reply("help stauts"), EndsWith("Did you mean 'status'?"));
    EXPECT_THAT(
        invalid_command_reply("set_ofline M1"),
        EndsWith("Did you mean 'set_online' or 'set_offline'?"));
    EXPECT_THAT(
        invalid_command_reply("history all"),
        testing::HasSubstr("Usage:\n    history [--last <n>] "));
}

TEST(ATypo, GetsMmmsWholeListWhereMmmsTranscriptsHaveItOrNoCommandIsNear)
{
    for (const auto* line :
         {"", "foo", "SHOW", "show extra", "set_online", "foo --help", "help foo"}) {
        EXPECT_THAT(
            invalid_command_reply(line), testing::HasSubstr("'\n\nValid commands are:\n    help "));
    }
}

} // namespace

} // namespace mmm::control

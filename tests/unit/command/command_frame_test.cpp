// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/command/command_frame.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::command {

namespace {

class ADeclaredProgram : public testing::Test {
protected:
    ADeclaredProgram()
    {
        auto& copy = program.add_command("copy", "copies a host", [this] {
            is_chosen = true;
            return Result<>();
        });
        copy.add("HOST", &host, "gets the data").suggests_words({"M1", "M2"});
        copy.add("--to", &directory, "a directory").takes_directory();
        copy.add("--yes", &yes, "do not ask");
    }

    Program program{{"tool", "Does things."}, "1.2"};
    std::string host;
    std::string directory = "usual";
    bool yes = false;
    bool is_chosen = false;
};

TEST_F(ADeclaredProgram, GetsItsValues)
{
    EXPECT_EQ(*parse(program, {"copy", "--to=/x", "M1", "--yes"}), "");
    EXPECT_TRUE(is_chosen && yes);
    EXPECT_EQ(host, "M1");
    EXPECT_EQ(directory, "/x");
}

TEST_F(ADeclaredProgram, DoesNotTakeTheNextWordForAnEmptyValue)
{
    ASSERT_TRUE(parse(program, {"copy", "--to=", "M1"}));
    EXPECT_EQ(directory, "");
    EXPECT_EQ(host, "M1");
}

TEST_F(ADeclaredProgram, OnlyPrintsItsHelpOrVersion)
{
    EXPECT_THAT(*parse(program, {"copy", "--help"}), testing::HasSubstr("do not ask"));
    EXPECT_EQ(*parse(program, {"--version"}), "tool 1.2\n");
    EXPECT_FALSE(is_chosen);
}

TEST_F(ADeclaredProgram, DecidesWhatARepeatedOptionMeans)
{
    const Words twice{"copy", "--to", "a", "--to", "b"};
    EXPECT_FALSE(parse(program, twice));
    program.repetition = Repetition::last_counts;
    ASSERT_TRUE(parse(program, twice));
    EXPECT_EQ(directory, "b");
    program.repetition = Repetition::refused;
    EXPECT_FALSE(parse(program, {"copy", "--yes", "--yes"}));
}

TEST_F(ADeclaredProgram, CompletesByItsDeclaration)
{
    EXPECT_EQ(*parse(program, {"--complete", "c"}), "words\ncopy\n");
    EXPECT_EQ(*parse(program, {"--complete", "copy", "--to", "x", "M"}), "words\nM1\nM2\n");
    EXPECT_EQ(*parse(program, {"--complete", "copy", "M1", ""}), "words\n--to\n--yes\n--help\n");
    EXPECT_EQ(*parse(program, {"--complete", "copy", "--to", "=", ""}), "directories\n");
    EXPECT_EQ(*parse(program, {"--complete", "unknown", ""}), "words\n");
    EXPECT_FALSE(is_chosen);
}

TEST(AFailure, IsAnObjectForWhoeverAskedForJson)
{
    const auto outcome = failed({Errc::refused, "no room"});
    EXPECT_EQ(
        with_json_failure(outcome, true).text, "{\"event\":\"failed\",\"text\":\"no room\"}\n");
    EXPECT_EQ(with_json_failure(outcome, false).text, "");
    EXPECT_EQ(with_json_failure({}, true).text, "");
}

} // namespace

} // namespace mmm::command

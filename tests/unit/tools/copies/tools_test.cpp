// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/child_program.h"
#include "lib/tools/copies/secret_options.h"

#include <gmock/gmock.h>

#include <array>
#include <chrono>

namespace {

using namespace mmm;
using namespace mmm::copies;
using testing::HasSubstr;

TEST(TheVersionOfATool, IsFoundInWhatItSays)
{
    EXPECT_EQ(
        version_in("mariadb-backup based on MariaDB server 10.11.19-MariaDB debian-linux-gnu"),
        "10.11.19-MariaDB");
    EXPECT_EQ(version_in("xtrabackup version 2.4.28 based on MySQL server 5.7.40"), "2.4.28");
    EXPECT_FALSE(version_in("command not found"));
}

TEST(AnAccount, IsWrittenAsAnOptionFileWantsIt)
{
    EXPECT_EQ(
        secret_options("mariadb-backup", {"mmm_agent", R"(a"b\c#d)"}),
        "[mariadb-backup]\nuser=\"mmm_agent\"\npassword=\"a\\\"b\\\\c#d\"\n");
}

TEST(ABackup, IsNamedAfterItsTime)
{
    EXPECT_EQ(backup_name(0), "19700101T000000Z");
}

TEST(AProgram, ThatFailsIsToldWithItsLastWords)
{
    const auto done = run_to_end({.argv = {"/bin/sh", "-c", "echo no room >&2; exit 3"}}, {});
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().code, Errc::tool_failed);
    EXPECT_THAT(done.error().message, HasSubstr("no room"));
}

TEST(AProgram, ThatIsNotThereIsAnError)
{
    const auto done = run_to_end({.argv = {"/nowhere/program"}}, {});
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().code, Errc::missing_software);
}

TEST(AProgram, EndsWhenItsWorkIsNotWantedAnyMore)
{
    const auto begun = std::chrono::steady_clock::now();
    const auto done = run_to_end({.argv = {"/bin/sleep", "1000"}}, [] { return true; });
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().message, was_stopped().message);
    EXPECT_LT(std::chrono::steady_clock::now() - begun, std::chrono::seconds(60));
}

TEST(AProgram, ThatSaysALotDoesNotWaitForUs)
{
    const auto done =
        run_to_end({.argv = {"/bin/sh", "-c", "head -c 3000000 /dev/zero | tr '\\0' x >&2"}}, {});
    EXPECT_TRUE(done);
}

} // namespace

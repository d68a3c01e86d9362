// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/random_word.h"
#include "lib/base/wait.h"
#include "lib/tools/copies/child_program.h"
#include "lib/tools/copies/process_watch.h"
#include "lib/tools/replace/server_ban.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace mmm::replace {
namespace {

/// A shell in the data directory is the server.
class AServerThatShutsDown : public testing::Test {
protected:
    void SetUp() override { std::filesystem::create_directory(server.datadir); }

    void TearDown() override { std::filesystem::remove_all(server.datadir); }

    Result<copies::ChildProgram> start(const std::string& script)
    {
        auto process = copies::ChildProgram::start(
            {.argv = {server.binary, "-c", "cd \"$0\"; " + script, server.datadir}});
        EXPECT_TRUE(
            wait_for(Deadline::after(std::chrono::seconds(30)), std::chrono::milliseconds(5), [&] {
                return copies::find_server_process(server).has_value();
            }));
        return process;
    }

    copies::LocalServer server{
        .binary = "/bin/sh",
        .config = "",
        .datadir = testing::TempDir() + "data-" + random_word(8),
        .socket = ""};
};

TEST_F(AServerThatShutsDown, IsWaitedForWhileItWrites)
{
    constexpr std::chrono::seconds patience{2};
    const auto process = start("until [ -e enough ]; do printf %1000000s x >/dev/null; done");
    const auto enough = Deadline::after(2 * patience);
    const auto meanwhile = [&] {
        if (enough.passed()) {
            std::ofstream(server.datadir + "/enough").put('x');
        }
        return Result<>();
    };
    EXPECT_TRUE(wait_until_server_is_gone(server, meanwhile, patience));
    EXPECT_TRUE(enough.passed());
}

TEST_F(AServerThatShutsDown, IsNeverTakenForGoneWhileItHangs)
{
    const auto process = start("sleep 600; true");
    const auto waited = wait_until_server_is_gone(
        server, [] { return Result<>(); }, std::chrono::milliseconds(100));
    ASSERT_FALSE(waited);
    EXPECT_EQ(waited.error().code, Errc::timeout);
}

TEST_F(AServerThatShutsDown, IsNeitherAnotherInstanceNorAnotherProgram)
{
    const auto process = start("sleep 600; true");
    auto instance = server;
    instance.datadir = testing::TempDir() + "another-" + random_word(8);
    auto program = server;
    program.binary = "/usr/sbin/mariadbd";
    EXPECT_FALSE(copies::find_server_process(instance));
    EXPECT_FALSE(copies::find_server_process(program));
}

} // namespace
} // namespace mmm::replace

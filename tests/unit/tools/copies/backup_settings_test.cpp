// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/guarded_path.h"
#include "lib/node/log_files.h"
#include "lib/tools/copies/backup_settings.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/local_time.h"
#include "lib/tools/copies/secret_options.h"

#include <gmock/gmock.h>

#include <pwd.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

namespace mmm::copies {
namespace settings_test {

using testing::ElementsAre;
using testing::HasSubstr;

Result<BackupSettings> settings_of(const std::string& lines)
{
    return backup_settings_in(*config::parse_option_file("[backup]\n" + lines));
}

TEST(ACommandOfTheSettings, IsWordsThatNoShellReads)
{
    EXPECT_THAT(
        settings_of("encrypt = /bin/age -i '/a key' \"$HOME\"x '' ;id\r\n")->encrypt,
        ElementsAre("/bin/age", "-i", "/a key", "$HOMEx", "", ";id"));
}

TEST(TheSettingsOfBackups, NameWhatIsWrong)
{
    for (const auto& [lines, said] : std::vector<std::pair<std::string, std::string>>{
             {"encrypt = age", "absolute path"},
             {"encrypt = /bin/a | /bin/b", "not run by a shell"},
             {"encrypt = /bin/a 'b", "quote"},
             {"encrypt =", "absolute path"},
             {"encrpyt = /bin/a", "is not a setting"},
             {"put = /bin/a", "needs {}"},
             {"put = /bin/a {}", "all of put, get, list and remove"},
             {"directory = backup", "absolute path"},
             {"[other]", "one group"}}) {
        EXPECT_THAT(settings_of(lines).error().message, HasSubstr(said)) << lines;
    }
}

TEST(ATimeOfAnOperator, IsNeverGuessed)
{
    ::setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
    EXPECT_EQ(*parse_local_time("2026-12-18 05:30:00"), 1797568200);
    EXPECT_EQ(*parse_local_time("2026-12-18T04:30:00Z"), 1797568200);
    EXPECT_EQ(*parse_local_time("#261218  5:30:00"), 1797568200);
    EXPECT_EQ(*parse_local_time("2026-12-18 06:30:00 +02:00"), 1797568200);
    EXPECT_THAT(parse_local_time("2026-10-25 02:30:00").error().message, HasSubstr("twice"));
    EXPECT_THAT(
        parse_local_time("2026-03-29 02:30:00").error().message, HasSubstr("does not exist"));
    EXPECT_EQ(
        local_time_text(*parse_local_time("2026-10-25 02:30:00+02:00")),
        "2026-10-25 02:30:00+0200");
    for (const auto* wrong : {"", "2026-02-30 01:00:00", "2026-12-18", "2026-12-18 05:30:00 pm"}) {
        EXPECT_FALSE(parse_local_time(wrong)) << wrong;
    }
    ::unsetenv("TZ");
}

/// A directory of another account, with links to a file and a directory of root's.
class ALinkOfAnotherAccount : public testing::Test {
protected:
    void SetUp() override
    {
        constexpr uid_t nobody = 65534;
        std::filesystem::create_directories(root_ + "/theirs");
        ASSERT_TRUE(write_file(root_ + "/secret", "untouched"));
        std::filesystem::create_symlink(root_ + "/secret", root_ + "/theirs/log.000001");
        std::filesystem::create_symlink(root_, root_ + "/theirs/folder");
        for (const auto* name : {"/theirs", "/theirs/log.000001", "/theirs/folder"}) {
            if (::geteuid() != 0 || ::lchown((root_ + name).c_str(), nobody, nobody) != 0) {
                GTEST_SKIP() << "needs root, to give files to another account";
            }
        }
    }

    void TearDown() override
    {
        EXPECT_EQ(read_guarded(root_ + "/secret"), "untouched");
        std::filesystem::remove_all(root_);
    }

    std::string root_ = testing::TempDir() + "mmm-links-" + std::to_string(::getpid());
};

TEST_F(ALinkOfAnotherAccount, IsNotNeededToNameAFileOfRootsAsALog)
{
    EXPECT_FALSE(mysql::change_end(root_ + "/secret", 0, "changed", "nobody"));
    ASSERT_TRUE(write_file(root_ + "/log.index", "./log.000001\n./log.000002\n"));
    ASSERT_TRUE(write_file(root_ + "/log.000001", "first"));
    ASSERT_TRUE(write_file(root_ + "/log.000002", "second"));
    ASSERT_EQ(::chown((root_ + "/log.index").c_str(), ::getpwnam("nobody")->pw_uid, 0), 0);
    EXPECT_FALSE(mysql::remove_files_behind(root_ + "/log.000001", "", "nobody"));
    EXPECT_EQ(read_guarded(root_ + "/log.000002"), "second");
}

TEST_F(ALinkOfAnotherAccount, BringsNothingOfRootsIntoTheOptionsOfABackupTool)
{
    const auto theirs = root_ + "/theirs/own.cnf";
    ASSERT_TRUE(write_file(theirs, "!include " + root_ + "/secret\n"));
    ASSERT_TRUE(make_directory(root_ + "/conf.d"));
    ASSERT_TRUE(write_file(root_ + "/conf.d/a.cnf", "[client]\npassword = of root\nport=1\n"));
    ASSERT_TRUE(write_file(
        root_ + "/my.cnf",
        "[mysqld]\n!includedir " + root_ + "/conf.d\nx=1\n!include " + root_ +
            "/theirs/log.000001\n!include " + theirs));
    EXPECT_EQ(
        settings_for_tool(root_ + "/my.cnf").value_or(""),
        "[mysqld]\n[client]\nport=1\n[mysqld]\nx=1\n[mysqld]\n!include " + theirs + "\n[mysqld]\n");
}

TEST_F(ALinkOfAnotherAccount, LeadsToNothingOfRoots)
{
    const auto link = root_ + "/theirs/log.000001";
    EXPECT_FALSE(mysql::change_end(link, 0, "changed", "root"));
    EXPECT_FALSE(mysql::copy_log(link, root_ + "/copy"));
    EXPECT_EQ(mysql::beginning_of(link), "");
    mysql::look_into(link, [](const model::LogBytes& bytes) { EXPECT_EQ(bytes.size(), 0U); });
    EXPECT_FALSE(write_file(root_ + "/theirs/folder/secret", "changed"));
    EXPECT_FALSE(remove_tree(root_ + "/theirs/folder/secret"));
    EXPECT_FALSE(rename_file(root_ + "/theirs/folder/secret", root_ + "/theirs/taken"));
    EXPECT_FALSE(make_directory(root_ + "/theirs/folder"));
}

TEST_F(ALinkOfAnotherAccount, IsReplacedOrRemovedAsItIs)
{
    EXPECT_TRUE(write_file(root_ + "/theirs/log.000001", "new"));
    EXPECT_EQ(read_guarded(root_ + "/theirs/log.000001"), "new");
    EXPECT_TRUE(remove_tree(root_ + "/theirs"));
}

} // namespace settings_test
} // namespace mmm::copies

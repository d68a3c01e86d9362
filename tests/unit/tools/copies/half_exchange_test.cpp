// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/half_exchange.h"

#include <gtest/gtest.h>

#include <unistd.h>

#include <filesystem>

namespace {

using namespace mmm::copies;
namespace fs = std::filesystem;

class HalfAnExchange : public testing::Test {
protected:
    HalfAnExchange() { fs::create_directories(root_ / "mysql"); }

    ~HalfAnExchange() override
    {
        std::error_code ignored;
        fs::remove_all(root_, ignored);
    }

    [[nodiscard]] std::string path(const std::string& name) const { return root_ / name; }

    fs::path root_ = fs::canonical(fs::temp_directory_path()) /
                     ("mmm-half-exchange-" + std::to_string(::getpid()));
};

TEST_F(HalfAnExchange, IsNoneWhileNewDataIsBeingMade)
{
    fs::create_directories(path(".mmm-mysql-new/data"));
    EXPECT_FALSE(is_half_exchanged(path("mysql")));
}

TEST_F(HalfAnExchange, IsSeenBesideTheDataDirectory)
{
    fs::create_directories(path(".mmm-mysql-new.entering"));
    EXPECT_TRUE(is_half_exchanged(path("mysql")));
    EXPECT_TRUE(is_half_exchanged(path("mysql/")));
    EXPECT_FALSE(is_half_exchanged(path("mysql2")));
}

TEST_F(HalfAnExchange, IsSeenInADataDirectoryThatIsAFileSystem)
{
    fs::create_directories(path("mysql/.mmm-new.entering"));
    EXPECT_TRUE(is_half_exchanged(path("mysql")));
}

TEST_F(HalfAnExchange, IsSeenBehindALinkThatPointsAtNothingMeanwhile)
{
    fs::create_symlink("data/mysql", path("link"));
    fs::create_directories(path("data/.mmm-mysql-new.entering"));
    EXPECT_EQ(resolve_datadir(path("link")), path("data/mysql"));
    EXPECT_TRUE(is_half_exchanged(path("link")));
}

TEST_F(HalfAnExchange, IsNoneOfALinkThatPointsAtItself)
{
    fs::create_symlink("loop", path("loop"));
    EXPECT_FALSE(is_half_exchanged(path("loop")));
}

} // namespace

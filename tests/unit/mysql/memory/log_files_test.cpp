// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/log_files.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

namespace mmm::mysql {
namespace {

class ARelayLog : public testing::Test {
protected:
    void SetUp() override
    {
        datadir = (std::filesystem::temp_directory_path() / "mmm-test-XXXXXX").string();
        ASSERT_NE(::mkdtemp(datadir.data()), nullptr);
    }

    void TearDown() override { std::filesystem::remove_all(datadir); }

    void make(const std::string& name) const { std::ofstream(datadir + "/" + name) << "x"; }

    std::string datadir;
};

TEST_F(ARelayLog, IsFoundWithTheDataUnderAnyHostsName)
{
    make("binlog.000001");
    make("db1-relay-bin.index");
    make("db1-relay-bin-channel.000001");
    EXPECT_FALSE(has_relay_files("", datadir));
    make("db1-relay-bin.000002");
    EXPECT_TRUE(has_relay_files("", datadir));
}

TEST_F(ARelayLog, IsFoundWhereAnOptionPutsIt)
{
    std::filesystem::create_directory(datadir + "/logs");
    make("db1-relay-bin.000002");
    make("logs/binlog.000001");
    EXPECT_FALSE(has_relay_files(datadir + "/logs/relay", datadir));
    make("logs/relay.000007");
    EXPECT_TRUE(has_relay_files(datadir + "/logs/relay", datadir));
}

TEST_F(ARelayLog, MayBeInADirectoryThatCannotBeRead)
{
    EXPECT_TRUE(has_relay_files("", datadir + "/missing"));
}

} // namespace
} // namespace mmm::mysql

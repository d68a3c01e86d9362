// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/local_socket.h"

#include <gtest/gtest.h>

#include <sys/stat.h>

#include <cstdlib>
#include <filesystem>

namespace mmm {
namespace {

using std::chrono::milliseconds;

class ALocalSocket : public testing::Test {
protected:
    void SetUp() override
    {
        std::string pattern = (std::filesystem::temp_directory_path() / "mmm-test-XXXXXX").string();
        ASSERT_NE(::mkdtemp(pattern.data()), nullptr);
        directory_ = pattern;
    }

    void TearDown() override { std::filesystem::remove_all(directory_); }

    [[nodiscard]] std::string path() const { return directory_ + "/socket"; }

    static Deadline soon() { return Deadline::after(milliseconds{2000}); }

private:
    std::string directory_;
};

TEST_F(ALocalSocket, CarriesWholeMessagesBothWays)
{
    const auto listener = listen_at(path());
    ASSERT_TRUE(listener);
    const auto client = connect_to(path());
    ASSERT_TRUE(client.valid());
    const auto server = accept_client(listener->get(), soon());
    ASSERT_TRUE(server);
    const std::string question(60000, 'q');

    EXPECT_TRUE(send_whole(client.get(), question, soon()));
    EXPECT_EQ(receive_whole(server->get(), soon()), question);
    EXPECT_TRUE(send_whole(client.get(), "second", soon()));
    EXPECT_EQ(receive_whole(server->get(), soon()), "second");
    EXPECT_TRUE(send_whole(server->get(), std::string("a\0b", 3), soon()));
    EXPECT_EQ(receive_whole(client.get(), soon()), std::string("a\0b", 3));
}

TEST_F(ALocalSocket, IsForItsOwnerOnly)
{
    const auto listener = listen_at(path());
    ASSERT_TRUE(listener);

    struct stat status{};

    ASSERT_EQ(::stat(path().c_str(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777U, 0600U);
}

TEST_F(ALocalSocket, TakesThePlaceOfADeadProcess)
{
    ASSERT_TRUE(listen_at(path())); // closed at once, and its file stays
    EXPECT_FALSE(connect_to(path()).valid());

    const auto listener = listen_at(path());
    ASSERT_TRUE(listener);
    EXPECT_TRUE(connect_to(path()).valid());
}

TEST_F(ALocalSocket, WaitsNoLongerThanItsDeadline)
{
    const auto listener = listen_at(path());
    ASSERT_TRUE(listener);
    const auto client = connect_to(path());

    EXPECT_EQ(receive_whole(client.get(), Deadline::after(milliseconds{1})), std::nullopt);
    const auto server = accept_client(listener->get(), soon());
    ASSERT_TRUE(server);
    EXPECT_EQ(
        accept_client(listener->get(), Deadline::after(milliseconds{1})).error().code,
        Errc::timeout);
}

TEST_F(ALocalSocket, TellsThatTheOtherSideHasGone)
{
    const auto listener = listen_at(path());
    ASSERT_TRUE(listener);
    auto client = connect_to(path());
    const auto server = accept_client(listener->get(), soon());
    ASSERT_TRUE(server);
    EXPECT_TRUE(send_whole(client.get(), "last words", soon()));
    EXPECT_FALSE(has_left(server->get()));
    client.reset();

    EXPECT_TRUE(has_left(server->get()));
    EXPECT_EQ(receive_whole(server->get(), soon()), "last words");
    EXPECT_EQ(receive_whole(server->get(), soon()), std::nullopt);
    EXPECT_FALSE(send_whole(server->get(), "too late", soon()));
}

TEST_F(ALocalSocket, RefusesAPathThatNoSocketCanHave)
{
    EXPECT_EQ(listen_at(std::string(200, 'x')).error().code, Errc::bad_parameter);
    EXPECT_FALSE(connect_to(std::string(200, 'x')).valid());
}

} // namespace
} // namespace mmm

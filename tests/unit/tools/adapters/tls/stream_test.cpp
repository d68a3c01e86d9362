// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/tls/stream.h"
#include "tests/unit/tls/two_ends.h"

#include <gtest/gtest.h>

#include <csignal>
#include <string>
#include <thread>
#include <vector>

namespace mmm::tls {
namespace {

class AStream : public testing::Test {
protected:
    void SetUp() override
    {
        std::signal(SIGPIPE, SIG_IGN); // as in all programs that use it
        auto one = Identity::make();
        auto other = Identity::make();
        ASSERT_TRUE(one) << one.error().message;
        ASSERT_TRUE(other);
        server = std::make_unique<Identity>(*one);
        client = std::make_unique<Identity>(*other);
    }

    std::unique_ptr<Identity> server;
    std::unique_ptr<Identity> client;
};

std::string text_of(const std::vector<std::byte>& bytes)
{
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

TEST_F(AStream, HasAFingerprintThatNoOtherHas)
{
    EXPECT_EQ(server->fingerprint().size(), 64U);
    EXPECT_NE(server->fingerprint(), client->fingerprint());
}

TEST_F(AStream, CarriesMoreThanARecord)
{
    auto ends = connect_ends(*server, *client, client->fingerprint());
    ASSERT_TRUE(ends.server) << ends.server.error().message;
    ASSERT_TRUE(ends.client) << ends.client.error().message;
    const std::string sent(100000, 'x');
    std::thread sender([&] { EXPECT_TRUE(ends.client->write(bytes_of(sent + "end"))); });
    std::vector<std::byte> got(sent.size() + 3);
    EXPECT_TRUE(ends.server->read_all(got));
    sender.join();
    EXPECT_EQ(text_of(got), sent + "end");
}

TEST_F(AStream, RefusesAnotherCertificateThanTheOneItExpects)
{
    const auto stranger = Identity::make();
    ASSERT_TRUE(stranger);
    const auto ends = connect_ends(*server, *stranger, client->fingerprint());
    ASSERT_FALSE(ends.server);
    EXPECT_EQ(ends.server.error().code, Errc::refused) << ends.server.error().message;
}

TEST_F(AStream, ExpectsSomebodyInAnyCase)
{
    EXPECT_FALSE(connect_ends(*server, *client, "").server);
}

TEST_F(AStream, TellsAnEndFromABreak)
{
    auto ends = connect_ends(*server, *client, client->fingerprint());
    ASSERT_TRUE(ends.server && ends.client);
    std::vector<std::byte> room(10);
    ends.client->close();
    const auto end = ends.server->read(room);
    ASSERT_TRUE(end) << end.error().message;
    EXPECT_EQ(*end, 0U);

    auto others = connect_ends(*server, *client, client->fingerprint());
    ASSERT_TRUE(others.server && others.client);
    others.client = Error{}; // its socket is closed without a word
    const auto broken = others.server->read(room);
    ASSERT_FALSE(broken);
    EXPECT_EQ(
        broken.error().message, "could not receive from the other host: the connection has ended");
}

TEST_F(AStream, EndsWhenItIsTold)
{
    auto sockets = connected_sockets();
    const auto stream = Stream::open(
        std::move(sockets.first),
        Side::server,
        *server,
        client->fingerprint(),
        {.stopped = [] { return true; }},
        Deadline::after(std::chrono::seconds(20)));
    ASSERT_FALSE(stream);
    EXPECT_EQ(stream.error().code, Errc::conflict);
}

TEST_F(AStream, GivesUpOnSomebodyWhoSaysNothing)
{
    auto sockets = connected_sockets();
    const auto stream = Stream::open(
        std::move(sockets.first),
        Side::server,
        *server,
        client->fingerprint(),
        {},
        Deadline::after(std::chrono::milliseconds(1)));
    ASSERT_FALSE(stream);
    EXPECT_EQ(stream.error().code, Errc::timeout);
}

} // namespace
} // namespace mmm::tls

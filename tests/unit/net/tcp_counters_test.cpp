// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/fd.h"
#include "lib/net/tcp_connections.h"
#include "lib/net/tcp_counters.h"

#include <gtest/gtest.h>

#include <netinet/in.h>
#include <sys/socket.h>

#include <string>

namespace mmm::net {
namespace {

TEST(AcceptedConnections, AreFoundByTheirNameWhereverTheyStand)
{
    EXPECT_EQ(
        parse_accepted_connections(
            "Ip: Forwarding PassiveOpens\nIp: 1 9\n"
            "Tcp: MaxConn ActiveOpens PassiveOpens AttemptFails\n"
            "Tcp: -1 400 75 29\nUdp: InDatagrams\nUdp: 3\n"),
        75);
}

TEST(AcceptedConnections, AreUnknownWhenTheTextIsCutShortOrDoesNotNameThem)
{
    for (const std::string text :
         {"",
          "Tcp: ActiveOpens PassiveOpens\n",
          "Tcp: ActiveOpens PassiveOpens\nTcp: 400\n",
          "Tcp: ActiveOpens PassiveOpens\nTcp: 400 many\n",
          "Tcp: ActiveOpens\nTcp: 400\n"}) {
        EXPECT_FALSE(parse_accepted_connections(text)) << text;
    }
}

/// On the loopback interface: a server that listens, and one client.
class AClientOfAServer : public ::testing::TestWithParam<int> {
protected:
    AClientOfAServer()
        : server_(::socket(GetParam(), SOCK_STREAM | SOCK_CLOEXEC, 0))
        , client_(::socket(GetParam(), SOCK_STREAM | SOCK_CLOEXEC, 0))
    {
        address_.ss_family = static_cast<sa_family_t>(GetParam());
        if (GetParam() == AF_INET6) {
            reinterpret_cast<sockaddr_in6&>(address_).sin6_addr = in6addr_loopback;
        } else {
            reinterpret_cast<sockaddr_in&>(address_).sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        }
    }

    bool listens()
    {
        socklen_t size = sizeof(address_);
        auto* address = reinterpret_cast<sockaddr*>(&address_);
        return ::bind(server_.get(), address, size) == 0 && ::listen(server_.get(), 1) == 0 &&
               ::getsockname(server_.get(), address, &size) == 0;
    }

    void connect()
    {
        ASSERT_EQ(
            ::connect(client_.get(), reinterpret_cast<sockaddr*>(&address_), sizeof(address_)), 0);
    }

    /// In both families at the same place.
    std::uint16_t port() const
    {
        return ntohs(reinterpret_cast<const sockaddr_in&>(address_).sin_port);
    }

private:
    sockaddr_storage address_{};
    Fd server_;
    Fd client_;
};

TEST_P(AClientOfAServer, IsCountedAndListedByThePortOfTheServer)
{
    if (!listens()) {
        GTEST_SKIP() << "this host has no such loopback address";
    }
    auto connections = TcpConnections::open();
    ASSERT_TRUE(connections);
    const auto none = connections->to_port(port());
    AcceptedConnections accepted;
    const auto before = accepted.count();
    ASSERT_TRUE(none) << none.error().message;
    ASSERT_TRUE(before);
    connect();

    const auto one = connections->to_port(port());
    ASSERT_TRUE(one);
    EXPECT_TRUE(none->empty());
    ASSERT_EQ(one->size(), 1U);
    EXPECT_EQ(one->front().local.port, port());
    EXPECT_TRUE(is_loopback(one->front().remote.address));
    EXPECT_GT(accepted.count(), before);
}

INSTANTIATE_TEST_SUITE_P(OfEachFamily, AClientOfAServer, ::testing::Values(AF_INET, AF_INET6));

} // namespace
} // namespace mmm::net

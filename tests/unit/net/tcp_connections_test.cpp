// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/fd.h"
#include "lib/net/tcp_connections.h"

#include <gtest/gtest.h>

#include <netinet/in.h>
#include <sys/socket.h>

#include <vector>

namespace mmm::net {
namespace {

TEST(ARealConnection, IsFoundAgainEachTimeUntilItHasEnded)
{
    const Fd listener(::socket(AF_INET, SOCK_STREAM, 0));
    ASSERT_GE(listener.get(), 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* generic = reinterpret_cast<sockaddr*>(&address);
    socklen_t size = sizeof(address);
    ASSERT_EQ(::bind(listener.get(), generic, size), 0);
    ASSERT_EQ(::listen(listener.get(), 2), 0);
    ASSERT_EQ(::getsockname(listener.get(), generic, &size), 0);
    std::vector<Fd> clients;
    for (int i = 0; i < 2; ++i) {
        const auto& client = clients.emplace_back(::socket(AF_INET, SOCK_STREAM, 0));
        ASSERT_GE(client.get(), 0);
        const linger reset_at_close{1, 0};
        ::setsockopt(client.get(), SOL_SOCKET, SO_LINGER, &reset_at_close, sizeof(reset_at_close));
        ASSERT_EQ(::connect(client.get(), generic, size), 0);
    }
    auto kernel = TcpConnections::open();
    ASSERT_TRUE(kernel);
    const auto listed = kernel->to_port(ntohs(address.sin_port));
    ASSERT_TRUE(listed);
    ASSERT_EQ(listed->size(), 2U);

    for (int round = 0; round < 3; ++round) {
        for (const auto& connection : *listed) {
            const auto found = kernel->find(connection);
            ASSERT_TRUE(found && *found);
            EXPECT_EQ((*found)->cookie, connection.cookie);
            EXPECT_FALSE((*found)->awaits_acknowledgement);
        }
    }
    clients.clear();
    const auto found = kernel->find(listed->front());
    ASSERT_TRUE(found);
    EXPECT_FALSE(*found);
}

} // namespace
} // namespace mmm::net

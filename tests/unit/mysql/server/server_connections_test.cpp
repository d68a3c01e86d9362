// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/fd.h"
#include "lib/node/server_connections.h"

#include <gtest/gtest.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <vector>

namespace mmm::mysql {
namespace {

constexpr int limit_ms = 20000;

/// On loopback, and greets nobody: with its queue full, the kernel answers no further attempt.
class SilentServer {
public:
    SilentServer()
        : listener_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0))
    {
        address_.sin_family = AF_INET;
        address_.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address_;
        auto* generic = reinterpret_cast<sockaddr*>(&address_);
        EXPECT_EQ(::bind(listener_.get(), generic, size), 0);
        EXPECT_EQ(::listen(listener_.get(), 0), 0);
        EXPECT_EQ(::getsockname(listener_.get(), generic, &size), 0);
        for (int i = 0; i < 4; ++i) {
            waiting_.push_back(attempt());
        }
    }

    [[nodiscard]] unsigned port() const { return ntohs(address_.sin_port); }

    [[nodiscard]] Fd attempt() const
    {
        Fd client(::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
        static_cast<void>(
            ::connect(client.get(), reinterpret_cast<const sockaddr*>(&address_), sizeof address_));
        return client;
    }

private:
    Fd listener_;
    sockaddr_in address_{};
    std::vector<Fd> waiting_;
};

TEST(AnAttemptToConnect, EndsWhereNobodyAnswers)
{
    if (::geteuid() != 0) {
        GTEST_SKIP() << "needs root, to end connections";
    }
    const SilentServer server;
    const auto client = server.attempt();
    pollfd wait{.fd = client.get(), .events = POLLOUT, .revents = 0};
    ASSERT_EQ(::poll(&wait, 1, 100), 0) << "somebody answers";

    const EndedAttempts ended("127.0.0.1", server.port());

    ASSERT_EQ(::poll(&wait, 1, limit_ms), 1);
    int error = 0;
    socklen_t size = sizeof error;
    ASSERT_EQ(::getsockopt(client.get(), SOL_SOCKET, SO_ERROR, &error, &size), 0);
    EXPECT_EQ(error, ECONNABORTED);
}

} // namespace
} // namespace mmm::mysql

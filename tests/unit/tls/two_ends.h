// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Both ends of one TLS connection within a test.
#pragma once

#include "lib/tools/adapters/tls/stream.h"

#include <sys/socket.h>

#include <array>
#include <future>
#include <span>
#include <string_view>
#include <utility>

namespace mmm::tls {

inline std::pair<Fd, Fd> connected_sockets()
{
    std::array<int, 2> ends{};
    static_cast<void>(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()));
    return {Fd(ends[0]), Fd(ends[1])};
}

struct TwoEnds {
    Result<Stream> server;
    Result<Stream> client;
};

/// The client has the certificate of `client`, and the server expects the one of that fingerprint.
inline TwoEnds
connect_ends(const Identity& server, const Identity& client, const std::string& expected)
{
    auto sockets = connected_sockets();
    const auto deadline = Deadline::after(std::chrono::seconds(20));
    auto accepted = std::async(std::launch::async, [&] {
        return Stream::open(std::move(sockets.first), Side::server, server, expected, {}, deadline);
    });
    auto connected = Stream::open(
        std::move(sockets.second), Side::client, client, server.fingerprint(), {}, deadline);
    return {accepted.get(), std::move(connected)};
}

inline std::span<const std::byte> bytes_of(std::string_view text)
{
    return std::as_bytes(std::span(text.data(), text.size()));
}

} // namespace mmm::tls

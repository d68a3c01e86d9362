// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A TLS 1.3 byte stream between two hosts that know each other's certificate.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/base/result.h"
#include "lib/tools/adapters/tls/identity.h"

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <span>
#include <string>

struct ssl_st;     // OpenSSL's own tag
struct ssl_ctx_st; // OpenSSL's own tag

namespace mmm::tls {

/// How long a call waits for the other end.
struct Patience {
    /// The connection counts as lost if no byte is sent or received for this long.
    std::chrono::milliseconds silence{300000};
    /// Called at least once a second while a call waits. Returning true cancels that call.
    std::function<bool()> stopped = [] { return false; };
    /// Asked every few seconds of a silence. True if the peer is known to be lost.
    std::function<bool()> is_peer_lost = [] { return false; };
};

enum class Side { server, client };

class Stream {
public:
    /// Starts TLS on a connected socket. Errors: refused when the peer has no certificate, or one
    /// with another fingerprint; timeout; unreachable when the peer is gone.
    static Result<Stream> open(
        Fd socket,
        Side side,
        const Identity& own,
        const std::string& peer_fingerprint,
        Patience patience,
        Deadline deadline);

    /// Sends all bytes. Errors: timeout, unreachable; conflict when Patience::stopped cancelled it.
    Result<> write(std::span<const std::byte> bytes);

    /// Like write(), but some or all bytes may stay buffered until the next write(). Same errors.
    Result<> queue(std::span<const std::byte> bytes);

    /// Waits for the next bytes and returns how many were read; 0 if the peer has closed cleanly.
    /// Errors: as write(); unreachable if the connection ends without a clean close.
    Result<std::size_t> read(std::span<std::byte> into);

    /// Reads until `into` is full. Errors: as read(); unreachable if the stream ends first.
    Result<> read_all(std::span<std::byte> into);

    /// Tells the peer that no more data follows.
    void close();

private:
    struct Parts;

    explicit Stream(std::shared_ptr<Parts> parts);
    Result<> flush();
    [[nodiscard]] Result<>
    keep_waiting(std::string_view what, Deadline deadline, Deadline& next_question) const;
    Result<std::size_t> again_until_done(
        const std::function<int()>& call, std::string_view what, Deadline deadline) const;

    std::shared_ptr<Parts> parts_;
};

} // namespace mmm::tls

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A small HTTP server for requests without a body: one thread, one request per connection.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/base/result.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::http {

/// One more connection closes the oldest, so lingering clients cannot lock out a new one.
constexpr std::size_t most_connections = 256;

/// Memory for the request line, the request headers and the response headers together. Browsers
/// send the cookies of localhost to all of its ports.
constexpr std::size_t request_bytes = 65536;

/// A client has this long to send its request, and as long again to read the response.
constexpr std::chrono::seconds client_patience{5};

struct Endpoint {
    /// Empty for all IPv4 and IPv6 addresses of the host.
    std::optional<net::IpAddress> address;
    std::uint16_t port = 0;
};

/// Accepts "8008", ":8008", "*:8008", "192.0.2.1:8008" or "[::1]:8008", but no host names.
std::optional<Endpoint> parse_endpoint(std::string_view text);

/// A GET, HEAD or OPTIONS; the server itself refuses all other methods.
struct Request {
    std::string path;
    std::vector<std::pair<std::string, std::string>> arguments; ///< after the "?", decoded
    std::string host = {}; ///< the header Host; empty when the client sent none
};

struct Response {
    unsigned status = 200;
    std::string content_type;
    std::string body;                                              ///< sent only for GET
    std::vector<std::pair<std::string, std::string>> headers = {}; ///< beside the usual ones
};

/// All clients wait while the handler runs.
using Handler = std::function<Response(const Request& request)>;

/// Serves until the process is ended. `when_ready` runs once, before the first client is accepted.
/// Errors: it could not listen, or those of `when_ready`.
Result<> serve(
    const Endpoint& endpoint,
    const Handler& handler,
    const std::function<Result<>()>& when_ready = {});

} // namespace mmm::http

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A small HTTP server for questions without a body: one thread, one request a connection.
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

/// One connection more ends the oldest. So clients that hang on cannot keep a new one out.
constexpr std::size_t most_connections = 256;

/// For the line and the headers of a request, together with the headers of its answer.
constexpr std::size_t request_bytes = 8192;

/// A client has so long to send its request, and as long again to take the answer.
constexpr std::chrono::seconds client_patience{5};

struct Endpoint {
    /// Nothing for all addresses of the host, of both families.
    std::optional<net::IpAddress> address;
    std::uint16_t port = 0;
};

/// "8008", ":8008", "*:8008", "192.0.2.1:8008" or "[::1]:8008". Names of hosts are none.
std::optional<Endpoint> parse_endpoint(std::string_view text);

/// A GET, HEAD or OPTIONS; the server itself refuses all other methods.
struct Request {
    std::string path;
    std::vector<std::pair<std::string, std::string>> arguments; ///< behind the "?", decoded
};

struct Response {
    unsigned status = 200;
    std::string content_type;
    std::string body; ///< only GET gets it
};

/// All clients wait while the handler runs.
using Handler = std::function<Response(const Request& request)>;

/// Serves until the process is ended. Errors: it could not listen.
Result<> serve(const Endpoint& endpoint, const Handler& handler);

} // namespace mmm::http

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One connection to a MySQL or MariaDB server. The only user of the client library.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/rows.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace mmm::db {

/// Whether network connections are encrypted. Connections over a unix socket never are.
enum class Tls {
    off,
    if_demanded, ///< only if the server or the account requires TLS
    preferred,   ///< if the server offers TLS; its identity is not verified
    required
};

/// Where a server listens: a unix socket of this host, or an address and port.
struct Endpoint {
    std::string socket;
    std::string address;
    unsigned port = 3306;
    Tls tls = Tls::off;
    /// CA file. With Tls::required the server's certificate must be signed by one of these
    /// authorities and must name the address. If empty, any certificate is accepted. With
    /// Tls::preferred it is only noted whether that is so (cluster_authority.h).
    std::string tls_ca = {};
    /// The client's certificate and key files, used whenever there is TLS. Empty for none.
    std::string tls_certificate = {};
    std::string tls_key = {};
    /// How long one attempt waits for the server's greeting, rounded up to seconds.
    std::chrono::milliseconds connect_limit{2000};

    [[nodiscard]] std::string to_text() const;
};

struct Account {
    std::string user;
    std::string password;
};

/// Loads the client library now instead of at the first connection. Exits the program if the
/// library is not installed.
void load_client_library();

/// The same for who can go on without. Errors: missing_software, with the package to install.
Result<> check_client_library();

class Connection {
public:
    /// Connects, within two seconds at most, and logs in. The deadline also limits every later
    /// statement on this connection (rounded up to whole seconds, the client library's unit). The
    /// session has autocommit, no time limit, and its own sql_mode, whatever the server's defaults.
    /// Errors: unreachable, access_denied, timeout; conflict for "too many connections" (the server
    /// is alive); refused when TLS is required and the server has no TLS or an unacceptable
    /// certificate. Each error has its number.
    static Result<Connection>
    open(const Endpoint& endpoint, const Account& account, Deadline deadline);

    Connection(Connection&& other) noexcept;
    Connection& operator=(Connection&& other) noexcept;
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;
    ~Connection();

    /// Runs one statement. Errors: query_failed with the server's number and text, access_denied
    /// when a privilege is missing, timeout when the connection was lost or no answer came.
    Result<Rows> query(const std::string& sql);

    /// Runs one statement whose rows, if any, do not matter.
    Result<> execute(const std::string& sql);

    /// Runs one statement, and hands its rows to `take` one by one, without keeping them. An error
    /// of `take` ends the connection. Errors: those of query() and of `take`.
    Result<>
    for_each_row(const std::string& sql, const std::function<Result<>(const Rows::Row&)>& take);

    /// The server's error number of the last failed statement; 0 after success.
    [[nodiscard]] unsigned last_error_number() const;

    /// The text as a quoted SQL string of this connection's character set.
    [[nodiscard]] std::string quoted(std::string_view text) const;

    /// The server's id for this session (CONNECTION_ID()).
    [[nodiscard]] std::uint64_t id() const;

    /// The version the server named in its greeting: "10.11.6-MariaDB-..."
    [[nodiscard]] const std::string& server_version() const;

    /// Asks for the binary log from this position on, as the replica `server_id`, and does not wait
    /// for the answer. The connection takes no statement afterwards.
    Result<>
    request_binary_log(const std::string& file, std::uint32_t position, std::uint32_t server_id);

    /// True if the connection uses TLS.
    [[nodiscard]] bool is_encrypted() const;

    /// The connection's socket, for callers that continue without the client library.
    [[nodiscard]] int socket() const;

private:
    struct Handle;
    explicit Connection(std::unique_ptr<Handle> handle);

    /// The error of the statement that has just failed.
    [[nodiscard]] Error failure() const;
    static Result<Connection>
    connect(const Endpoint& endpoint, const Account& account, Deadline deadline);

    static Result<Connection>
    connect_as_demanded(const Endpoint& endpoint, const Account& account, Deadline deadline);

    /// Returns a verified connection in place of this one, if the server allows that.
    Connection
    verified_if_possible(const Endpoint& endpoint, const Account& account, Deadline deadline) &&;

    std::unique_ptr<Handle> handle_;
};

} // namespace mmm::db

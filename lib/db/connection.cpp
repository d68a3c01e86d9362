// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/connection.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/errno_text.h"
#include "lib/base/state_file.h"
#include "lib/db/client_library.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/server/error_causes.h"
#include "lib/model/server/server_text.h"
#include "lib/model/stored/stored_state.h"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <utility>

namespace mmm::db {

namespace {

constexpr unsigned client_server_lost = 2013;
constexpr unsigned client_tls_failed = 2026;

/// MariaDB 10 greets with "5.5.5-" in front, for the sake of old replicas.
constexpr std::string_view replication_version_hack = "5.5.5-";

/// A site may give its sessions any defaults. MariaDB alone executes what is behind /*M!, and MySQL
/// from 5.7.8 on what is behind /*!50708. InnoDB gives its times in the system's zone.
constexpr const char* session_settings =
    "SET SESSION autocommit=1, completion_type=NO_CHAIN, sql_mode='NO_ENGINE_SUBSTITUTION',"
    " sql_select_limit=18446744073709551615, sql_big_selects=1, sql_safe_updates=0,"
    " sql_quote_show_create=1, wait_timeout=28800, time_zone='SYSTEM'"
    " /*M! , max_statement_time=0, idle_transaction_timeout=0, idle_readonly_transaction_timeout=0,"
    " idle_write_transaction_timeout=0 */ /*!50708 , max_execution_time=0 */";

/// A syntax error (1064), a duplicate entry (1062) and a string that is too long (1470) quote a
/// part of the statement, which may have a password.
std::string message_of_error(MYSQL* mysql)
{
    const auto number = static_cast<int>(client_library().number_of_error(mysql));
    const std::string_view message = client_library().error(mysql);
    return number == 1062 || number == 1064 || number == 1470
               ? model::error_without_values(number, message)
               : std::string(message);
}

/// MariaDB's library reports every failed read of an encrypted connection as an error of TLS, even
/// a time-out. Only in the handshake is that a refusal.
unsigned error_after_login(MYSQL* mysql)
{
    const unsigned number = client_library().number_of_error(mysql);
    return number == client_tls_failed ? client_server_lost : number;
}

/// MariaDB's library reports an error that comes before the TLS handshake, such as "too many
/// connections", as a failure to connect, and has the server's number only in its text.
std::pair<unsigned, std::string> error_of_login(MYSQL* mysql)
{
    constexpr std::string_view before_number = "error cannot be verified: ";
    const std::string message = client_library().error(mysql);
    const auto at = message.find(before_number);
    const auto rest = at == std::string::npos ? "" : message.substr(at + before_number.size());
    const auto dash = rest.find(" - ");
    const auto number = parse_number<unsigned>(rest.substr(0, dash));
    return number && dash != std::string::npos
               ? std::pair(*number, rest.substr(dash + 3))
               : std::pair(client_library().number_of_error(mysql), message);
}

unsigned whole_seconds(Deadline deadline)
{
    const auto milliseconds = deadline.remaining().count();
    return static_cast<unsigned>(std::max<long>((milliseconds + 999) / 1000, 1));
}

Errc kind_of(unsigned number)
{
    const auto cause = model::cause_of_error(number);
    if (model::is_of_account(cause)) {
        return Errc::access_denied;
    }
    if (cause == model::ErrorCause::connection_limit) {
        return Errc::conflict;
    }
    if (cause == model::ErrorCause::no_answer) {
        return Errc::timeout;
    }
    if (cause == model::ErrorCause::tls) {
        return Errc::refused;
    }
    return number >= 2000 && number < 3000 ? Errc::unreachable : Errc::query_failed;
}

struct ResultCloser {
    void operator()(MYSQL_RES* result) const { client_library().free_result(result); }
};

/// False behind the last row, and after an error.
bool fetch_values(MYSQL_RES* result, Rows::Row& values)
{
    MYSQL_ROW row = client_library().fetch_row(result);
    if (row == nullptr) {
        return false;
    }
    const unsigned long* lengths = client_library().fetch_lengths(result);
    values.resize(client_library().num_fields(result));
    for (std::size_t i = 0; i < values.size(); ++i) {
        values[i] = row[i] == nullptr
                        ? std::nullopt
                        : std::optional<std::string>(std::in_place, row[i], lengths[i]);
    }
    return true;
}

Rows read_rows(MYSQL_RES* result)
{
    const unsigned count = client_library().num_fields(result);
    std::vector<std::string> columns;
    for (unsigned i = 0; i < count; ++i) {
        columns.emplace_back(client_library().fetch_field_direct(result, i)->name);
    }
    std::vector<Rows::Row> rows;
    for (Rows::Row values; fetch_values(result, values);) {
        rows.push_back(std::exchange(values, {}));
    }
    return {std::move(columns), std::move(rows)};
}

std::string little_endian(std::uint64_t number, unsigned length)
{
    std::string bytes;
    for (unsigned byte = 0; byte < length; ++byte) {
        bytes += static_cast<char>(number >> (8 * byte) & 0xffU);
    }
    return bytes;
}

void set_tls_of_mysql(MYSQL* mysql, Tls tls, bool is_verified)
{
    constexpr int ssl_mode = 35;
    constexpr int get_server_public_key = 36;

    enum Mode : unsigned { disabled = 1, preferred = 2, required = 3, verify_identity = 5 };

    const Mode demanded = is_verified ? verify_identity : required;
    const Mode mode = tls == Tls::required ? demanded : (tls == Tls::off ? disabled : preferred);
    client_library().options(mysql, ssl_mode, &mode);
    const bool yes = true; // else caching_sha2_password lets nobody in without TLS
    client_library().options(mysql, get_server_public_key, &yes);
}

/// This library always asks for the server's public key.
void set_tls_of_mariadb(MYSQL* mysql, Tls tls, bool is_verified)
{
    constexpr int ssl_verify_server_cert = 21;
    constexpr int ssl_enforce = 38;
    const bool is_wanted = tls != Tls::off;
    client_library().options(mysql, ssl_enforce, &is_wanted);
    client_library().options(mysql, ssl_verify_server_cert, &is_verified);
}

void set_tls(MYSQL* mysql, Tls tls, const std::string& ca)
{
    const auto& library = client_library();
    const bool is_verified = tls == Tls::required && !ca.empty();
    if (is_verified) {
        library.options(mysql, library.tls.authority, ca.c_str());
    }
    (library.is_mariadb ? set_tls_of_mariadb : set_tls_of_mysql)(mysql, tls, is_verified);
}

Result<> told_of_dump_command(MYSQL* mysql, int status)
{
    if (status != 0) {
        return Error{
            Errc::unreachable, cat("could not ask for the binary log: ", message_of_error(mysql))};
    }
    return {};
}

/// Not by mariadb_rpl_open(), which also registers a replica and sets its own semi-sync variables.
/// A library that has no other way is passed by, which works only without TLS.
Result<> send_dump_command(MYSQL* mysql, const std::string& request)
{
#ifdef MARIADB_PACKAGE_VERSION_ID // only MariaDB's header knows where the methods are
    if (client_library().is_mariadb) {
        const my_bool skips_answer = 1;
        return told_of_dump_command(
            mysql,
            mysql->methods->db_command(
                mysql, COM_BINLOG_DUMP, request.data(), request.size(), skips_answer, nullptr));
    }
#endif
    if (client_library().get_ssl_cipher(mysql) != nullptr) {
        return Error{
            Errc::unsupported, "this host's client library cannot ask for the binary log over TLS"};
    }
    // The fourth byte of the length is the packet's number, 0.
    const auto packet =
        cat(little_endian(request.size() + 1, 4), little_endian(COM_BINLOG_DUMP, 1), request);
    const auto sent = ::send(mysql->net.fd, packet.data(), packet.size(), MSG_NOSIGNAL);
    return std::cmp_equal(sent, packet.size()) ? Result<>()
                                               : system_error("ask for the binary log");
}

} // namespace

struct Connection::Handle {
    Handle()
        : mysql(client_library().init(nullptr))
    {
        if (mysql == nullptr) {
            std::abort(); // out of memory
        }
    }

    Handle(const Handle&) = delete;
    Handle& operator=(const Handle&) = delete;
    Handle(Handle&&) = delete;
    Handle& operator=(Handle&&) = delete;

    ~Handle() { client_library().close(mysql); }

    MYSQL* mysql;
    std::string server_version;
};

Result<> check_client_library()
{
    RETURN_IF_ERROR(find_client_library());
    return {};
}

void load_client_library()
{
    client_library();
}

std::string Endpoint::to_text() const
{
    return socket.empty() ? cat(address, ":", port) : cat("socket \"", socket, "\"");
}

Connection::Connection(std::unique_ptr<Handle> handle)
    : handle_(std::move(handle))
{
}

Connection::Connection(Connection&& other) noexcept = default;
Connection& Connection::operator=(Connection&& other) noexcept = default;
Connection::~Connection() = default;

Result<Connection>
Connection::connect(const Endpoint& endpoint, const Account& account, Deadline deadline)
{
    auto handle = std::make_unique<Handle>();
    MYSQL* mysql = handle->mysql;
    const unsigned seconds = whole_seconds(deadline);
    const unsigned to_connect = whole_seconds(deadline.within(endpoint.connect_limit));
    client_library().options(mysql, MYSQL_OPT_CONNECT_TIMEOUT, &to_connect);
    client_library().options(mysql, MYSQL_OPT_READ_TIMEOUT, &seconds);
    client_library().options(mysql, MYSQL_OPT_WRITE_TIMEOUT, &seconds);
    const bool local = !endpoint.socket.empty();
    const bool plain = local || endpoint.tls == Tls::if_demanded;
    set_tls(mysql, plain ? Tls::off : endpoint.tls, endpoint.tls_ca);
    if (!plain && endpoint.tls != Tls::off && !endpoint.tls_certificate.empty()) {
        const auto& library = client_library();
        library.options(mysql, library.tls.certificate, endpoint.tls_certificate.c_str());
        library.options(mysql, library.tls.key, endpoint.tls_key.c_str());
    }
    const auto patience = Deadline::after(std::chrono::seconds(to_connect));
    const bool is_logged_in = client_library().real_connect(
                                  mysql,
                                  local ? "localhost" : endpoint.address.c_str(),
                                  account.user.c_str(),
                                  account.password.c_str(),
                                  nullptr,
                                  local ? 0 : endpoint.port,
                                  local ? endpoint.socket.c_str() : nullptr,
                                  0) != nullptr;
    if (!is_logged_in ||
        client_library().real_query(mysql, session_settings, std::strlen(session_settings)) != 0) {
        auto [number, words] = error_of_login(mysql);
        number = is_logged_in || patience.passed() ? error_after_login(mysql) : number;
        const bool was_verified_before = number == client_tls_failed &&
                                         endpoint.tls == Tls::required &&
                                         endpoint.tls_ca == trusted_authorities;
        return Error{
            kind_of(number),
            cat("could not connect to ",
                endpoint.to_text(),
                " as ",
                account.user,
                ": ",
                words,
                was_verified_before
                    ? "; that server has shown a certificate of the cluster before: run "
                      "\"mmm_config host\" on both hosts, and restart that server"
                    : ""),
            number};
    }
    std::string_view version = client_library().get_server_info(mysql);
    if (version.starts_with(replication_version_hack)) {
        version.remove_prefix(replication_version_hack.size());
    }
    handle->server_version = version;
    return Connection(std::move(handle));
}

/// The server logs each refused login, so its demand is noted for all programs of this host. The
/// error is that of the attempt in plain text: with TLS, MariaDB's library reports "too many
/// connections" as a failure of its own, which looks like a dead server.
Result<Connection>
Connection::connect_as_demanded(const Endpoint& endpoint, const Account& account, Deadline deadline)
{
    auto login = cat(account.user, "@", endpoint.to_text());
    std::ranges::replace(login, '/', '_');
    const auto note = model::stored_path("tls-R", login);
    auto secure = endpoint;
    secure.tls = Tls::required;
    const bool has_demanded = version_of(note).has_value();
    if (has_demanded) {
        const auto at_once = deadline.within(std::chrono::milliseconds(500));
        auto connection = connect(secure, account, deadline);
        if (connection || connection.error().code == Errc::access_denied || at_once.passed()) {
            return connection;
        }
    }
    auto plain = connect(endpoint, account, deadline);
    if (plain && has_demanded) {
        ::unlink(note.c_str());
    }
    if (plain ||
        (plain.error().code != Errc::refused && plain.error().code != Errc::access_denied)) {
        return plain;
    }
    auto again = connect(secure, account, deadline);
    if (again && again->is_encrypted()) {
        static_cast<void>(write_state_file(note, {})); // only root can, and others just try twice
    }
    return again ? std::move(again) : std::move(plain);
}

/// Servers log failed handshakes, and count them against a host. So only a certificate that ends in
/// the year 9999 is tried, as ours do, and one that has failed only once an hour.
Connection Connection::verified_if_possible(
    const Endpoint& endpoint, const Account& account, Deadline deadline) &&
{
    constexpr std::int64_t seconds_of_hour = 3600;
    const auto status = query("SHOW STATUS LIKE 'Ssl\\_server\\_not\\_after'");
    const auto end = status ? status->text(0, "Value") : "";
    const auto failure_note = model::stored_path("unverified-R", endpoint.address);
    const StateValues attempt{
        {"certificate", end},
        {"authorities", cat(version_of(endpoint.tls_ca).value_or(FileVersion()).written_ns)},
        {"hour", cat(wall_clock() / seconds_of_hour)}};
    if (!end.contains(" 9999 ") || read_state_file(failure_note) == attempt) {
        return std::move(*this);
    }
    auto strict = endpoint;
    strict.tls = Tls::required;
    auto verified = connect(strict, account, deadline);
    // Only root can write the notes.
    if (verified && verified->is_encrypted()) {
        static_cast<void>(write_public_state_file(
            model::stored_path("verified-R", endpoint.address),
            {{"since", cat(wall_clock())}},
            Lasting::durable));
        return *std::move(verified);
    }
    if (!verified && verified.error().number == client_tls_failed) {
        static_cast<void>(write_state_file(failure_note, attempt));
    }
    return std::move(*this);
}

Result<Connection>
Connection::open(const Endpoint& endpoint, const Account& account, Deadline deadline)
{
    const bool over_network = endpoint.socket.empty();
    if (over_network && endpoint.tls == Tls::if_demanded) {
        return connect_as_demanded(endpoint, account, deadline);
    }
    auto connection = connect(endpoint, account, deadline);
    if (!connection && over_network && endpoint.tls == Tls::preferred &&
        connection.error().code == Errc::refused) {
        // It offers TLS of a kind that this library does not speak any more (MySQL 5.6).
        auto plain = endpoint;
        plain.tls = Tls::off;
        return connect(plain, account, deadline);
    }
    if (connection && endpoint.tls == Tls::preferred && !endpoint.tls_ca.empty() &&
        connection->is_encrypted()) {
        return std::move(*connection).verified_if_possible(endpoint, account, deadline);
    }
    // MariaDB's library goes on in plain text when the server has no TLS, whatever it was told.
    if (connection && over_network && endpoint.tls == Tls::required &&
        !connection->is_encrypted()) {
        return Error{
            Errc::refused,
            cat("could not connect to ",
                endpoint.to_text(),
                " as ",
                account.user,
                ": TLS is required, but the server does not offer it; give the server a "
                "certificate")};
    }
    return connection;
}

Result<Rows> Connection::query(const std::string& sql)
{
    MYSQL* mysql = handle_->mysql;
    if (client_library().real_query(mysql, sql.data(), sql.size()) != 0) {
        return failure();
    }
    const std::unique_ptr<MYSQL_RES, ResultCloser> result(client_library().store_result(mysql));
    if (result == nullptr) {
        if (client_library().number_of_error(mysql) != 0) {
            const auto number = last_error_number();
            return Error{
                kind_of(number), cat("no answer: ", client_library().error(mysql)), number};
        }
        return Rows{};
    }
    return read_rows(result.get());
}

Result<> Connection::execute(const std::string& sql)
{
    auto rows = query(sql);
    RETURN_IF_ERROR(rows);
    return {};
}

Result<> Connection::for_each_row(
    const std::string& sql, const std::function<Result<>(const Rows::Row&)>& take)
{
    MYSQL* mysql = handle_->mysql;
    if (client_library().real_query(mysql, sql.data(), sql.size()) != 0) {
        return failure();
    }
    const std::unique_ptr<MYSQL_RES, ResultCloser> result(client_library().use_result(mysql));
    for (Rows::Row values; result != nullptr && fetch_values(result.get(), values);) {
        if (auto taken = take(values); !taken) {
            ::shutdown(socket(), SHUT_RDWR); // or the library would read all further rows
            return taken;
        }
    }
    return last_error_number() == 0 ? Result<>() : failure();
}

Result<> Connection::request_binary_log(
    const std::string& file, std::uint32_t position, std::uint32_t server_id)
{
    // MySQL Internals, "COM_BINLOG_DUMP". Without the flag BINLOG_DUMP_NON_BLOCK: MariaDB may wait
    // for ever for a replica to leave that is gone before its thread for acknowledgements has seen
    // it.
    if (const auto open = client_library().binlog_open) {
        BinlogRequest request{file.size(), file.c_str(), position, server_id};
        return told_of_dump_command(handle_->mysql, open(handle_->mysql, &request));
    }
    const auto flags = little_endian(0, 2);
    return send_dump_command(
        handle_->mysql, cat(little_endian(position, 4), flags, little_endian(server_id, 4), file));
}

Error Connection::failure() const
{
    const auto number = last_error_number();
    return Error{
        kind_of(number),
        cat("statement failed: ", message_of_error(handle_->mysql), " (error ", number, ")"),
        number};
}

unsigned Connection::last_error_number() const
{
    return error_after_login(handle_->mysql);
}

std::string Connection::quoted(std::string_view text) const
{
    std::string escaped(text.size() * 2 + 1, '\0');
    const auto length = client_library().real_escape_string(
        handle_->mysql, escaped.data(), text.data(), text.size());
    escaped.resize(length);
    return cat("'", escaped, "'");
}

std::uint64_t Connection::id() const
{
    return client_library().thread_id(handle_->mysql);
}

const std::string& Connection::server_version() const
{
    return handle_->server_version;
}

bool Connection::is_encrypted() const
{
    return client_library().get_ssl_cipher(handle_->mysql) != nullptr;
}

int Connection::socket() const
{
    return static_cast<int>(handle_->mysql->net.fd);
}

} // namespace mmm::db

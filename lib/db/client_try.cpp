// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/client_try.h"

#include "lib/base/cat.h"
#include "lib/db/error_codes.h"
#include "lib/db/mysql_answers.h"
#include "lib/db/sessions.h"
#include "lib/model/server/server_version.h"
#include "lib/model/server/sql_name.h"

#include <set>
#include <vector>

namespace mmm::db {

namespace {

using TryEnd = model::ClientTry::End;

/// Both families have this table in InnoDB, and no row is locked. The server refuses the statement
/// wherever it would refuse the beginning of a write.
constexpr const char* beginning_of_write =
    "SELECT 1 FROM mysql.innodb_table_stats WHERE table_name = '' AND 0 FOR UPDATE";

/// A try must not stay behind on the server when its connection has given up.
constexpr const char* short_lock_waits =
    "SET SESSION lock_wait_timeout=1, innodb_lock_wait_timeout=1";

constexpr const char* mariadb_open_accounts =
    "SELECT User, Host, 0 AS uses_key FROM mysql.global_priv"
    " WHERE IFNULL(JSON_VALUE(Priv, '$.account_locked'), 0) NOT IN ('1', 'true') ORDER BY 1, 2";
constexpr const char* mysql_open_accounts =
    "SELECT User, Host, plugin IN ('caching_sha2_password', 'sha256_password') AND ssl_type = ''"
    " /*!50708 AND NOT @@global.require_secure_transport */ AS uses_key FROM mysql.user"
    " /*!50706 WHERE account_locked = 'N' */ ORDER BY 1, 2";

model::ClientTry failed_try(model::ClientTry tried, const Error& error, unsigned number)
{
    tried.error_number = number;
    tried.error = error.message;
    if (error.code == Errc::unreachable) {
        tried.end = TryEnd::no_connection;
    } else if (error.code == Errc::access_denied || error.code == Errc::refused) {
        tried.end = TryEnd::denied;
    } else {
        tried.end = TryEnd::failed;
    }
    return tried;
}

std::vector<std::string> statements_of(const TryWork& work, const std::string& server_id)
{
    if (work.begins_write) {
        return {short_lock_waits, beginning_of_write};
    }
    std::vector<std::string> statements;
    if (!work.database.empty()) {
        statements.push_back(cat("USE ", model::sql_name(work.database)));
    }
    if (!work.statement.empty() && server_id == work.server_id) {
        statements.insert(statements.end(), {short_lock_waits, work.statement});
    }
    return statements;
}

} // namespace

model::ClientTry try_as_client(
    Endpoint endpoint, const Account& account, const TryWork& work, std::chrono::seconds patience)
{
    endpoint.connect_limit = patience;
    unsigned number = 0;
    auto connection = Connection::open(endpoint, account, Deadline::after(patience), number);
    if (!connection) {
        return failed_try({}, connection.error(), number);
    }
    const auto server = connection->query("SELECT @@global.server_id AS id, @@global.hostname AS "
                                          "name, @@global.read_only = 0 AS is_open");
    if (!server) {
        return failed_try({}, server.error(), connection->last_error_number());
    }
    model::ClientTry tried{
        .server_id = server->text(0, "id"),
        .server_name = server->text(0, "name"),
        .is_encrypted = connection->is_encrypted()};
    // The agent's account may write all the same.
    if (work.begins_write && server->text(0, "is_open") != "1") {
        return failed_try(tried, {Errc::query_failed, "the server has read_only=ON"}, 0);
    }
    for (const auto& statement : statements_of(work, tried.server_id)) {
        const auto done = connection->execute(statement);
        number = connection->last_error_number();
        // The manual allows taking SELECT and LOCK TABLES from the agent.
        if (!done && !(work.begins_write && number == table_access_denied)) {
            return failed_try(tried, done.error(), number);
        }
    }
    return tried;
}

Result<model::WaysIn> read_ways_in(Connection& connection)
{
    const auto accounts = connection.query(
        model::is_mariadb(connection.server_version()) ? mariadb_open_accounts
                                                       : mysql_open_accounts);
    RETURN_IF_ERROR(accounts);
    const auto keys = connection.query(
        "SHOW STATUS WHERE Variable_name IN ('Caching_sha2_password_rsa_public_key', "
        "'Rsa_public_key')");
    RETURN_IF_ERROR(keys);
    const auto sessions = list_processes(connection);
    RETURN_IF_ERROR(sessions);
    model::WaysIn ways;
    for (std::size_t row = 0; row < accounts->size(); ++row) {
        ways.accounts.push_back(
            {accounts->text(row, "User"),
             accounts->text(row, "Host"),
             accounts->text(row, "uses_key") == "1"});
    }
    std::set<std::string> users;
    for (std::size_t row = 0; row < sessions->size(); ++row) {
        if (is_client_session(*sessions, row)) {
            users.insert(sessions->text(row, "User"));
        }
    }
    ways.connected.assign(users.begin(), users.end());
    ways.public_key = variable_value(*keys, "Caching_sha2_password_rsa_public_key");
    if (ways.public_key.empty()) {
        ways.public_key = variable_value(*keys, "Rsa_public_key");
    }
    return ways;
}

} // namespace mmm::db

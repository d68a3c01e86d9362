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

/// Both families have this table in InnoDB, and no row is locked. With FOR UPDATE the server
/// refuses the statement wherever it would refuse the beginning of a write.
constexpr const char* read_of_no_row =
    "SELECT 1 FROM mysql.innodb_table_stats WHERE table_name = '' AND 0";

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

std::vector<std::string> statements_of(const TryWork& work, const std::string& server_id)
{
    if (work.begins_write) {
        return {short_lock_waits, cat(read_of_no_row, " FOR UPDATE")};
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

model::ClientTry try_as_client(Result<Connection> connection, const TryWork& work)
{
    if (!connection) {
        return {connection.error()};
    }
    const auto server = connection->query(
        "SELECT @@global.server_id AS id, @@global.hostname AS "
        "name, @@global.read_only IN ('0', 'OFF') AS is_open");
    if (!server) {
        return {server.error()};
    }
    model::ClientTry tried{
        .server_id = server->text(0, "id"),
        .server_name = server->text(0, "name"),
        .is_encrypted = connection->is_encrypted()};
    // The agent's account may write all the same.
    if (work.begins_write && server->text(0, "is_open") != "1") {
        tried.error = {Errc::query_failed, "the server has read_only=ON"};
        return tried;
    }
    for (const auto& statement : statements_of(work, tried.server_id)) {
        if (const auto done = connection->execute(statement); !done) {
            tried.error = done.error();
            break;
        }
    }
    // The table may be missing or locked, and the manual allows taking SELECT and LOCK TABLES from
    // the agent.
    if (work.begins_write && tried.error && tried.error->code != Errc::timeout) {
        const auto read = connection->execute(read_of_no_row);
        tried.is_own_fault = tried.error->number == table_access_denied ||
                             (!read && read.error().number == tried.error->number);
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

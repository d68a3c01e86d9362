// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/dump_questions.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/model/server/privileges.h"
#include "lib/model/server/server_version.h"

namespace mmm::db {

namespace {

constexpr std::string_view servers_own_schemas =
    "('mysql', 'sys', 'information_schema', 'performance_schema')";

Result<std::vector<std::string>> column_of(Connection& connection, const std::string& statement)
{
    const auto rows = connection.query(statement);
    RETURN_IF_ERROR(rows);
    std::vector<std::string> values;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        values.push_back(rows->first_text(row));
    }
    return values;
}

Result<SnapshotPosition> read_mariadb_snapshot(Connection& connection)
{
    const auto status =
        connection.query("SHOW STATUS LIKE 'binlog_snapshot_%'"); // file, then position
    RETURN_IF_ERROR(status);
    const model::LogPlace place{
        status->text(0, "Value"),
        parse_number<std::uint64_t>(status->text(1, "Value")).value_or(0)};
    const auto rows = connection.query(
        cat("SELECT BINLOG_GTID_POS(",
            connection.quoted(place.file),
            ", ",
            place.position,
            ") AS gtids"));
    RETURN_IF_ERROR(rows);
    const auto gtids = rows->value(0, "gtids");
    if (!gtids) {
        return Error{
            Errc::conflict,
            cat("the source has no GTID set for the dump's binlog position ",
                place.to_text(),
                "; check whether that binary log was purged; if so, keep binary logs longer on the "
                "source, and type the command again")};
    }
    return SnapshotPosition{place, *gtids};
}

/// Needs the global read lock.
Result<SnapshotPosition>
read_mysql_snapshot(Connection& connection, const model::ServerSeries& series)
{
    const bool has_new_words = series.has(model::Capability::binary_log_statements);
    const auto status =
        connection.query(has_new_words ? "SHOW BINARY LOG STATUS" : "SHOW MASTER STATUS");
    RETURN_IF_ERROR(status);
    return SnapshotPosition{
        {status->text(0, "File"),
         parse_number<std::uint64_t>(status->text(0, "Position")).value_or(0)},
        join(split(status->text(0, "Executed_Gtid_Set")), "")};
}

/// The hash of a password has any bytes.
Result<> show_hashes_as_hex(Connection& connection)
{
    return model::version_has(connection.server_version(), model::Capability::hexadecimal_hashes)
               ? connection.execute("SET SESSION print_identified_with_as_hex = ON")
               : Result<>();
}

/// MySQL 5.6 has no SHOW CREATE USER: there the first grant has the password.
Result<>
describe_account(Connection& connection, const model::ServerSeries& series, CopiedAccount& account)
{
    const auto user = connection.quoted(account.user);
    const auto name = account.is_role ? user : cat(user, "@", connection.quoted(account.host));
    const bool shows_creation = !account.is_role && series.has(model::Capability::alter_user);
    const auto creation =
        shows_creation ? column_of(connection, cat("SHOW CREATE USER ", name))
                       : std::vector{cat(account.is_role ? "CREATE ROLE " : "CREATE USER ", name)};
    auto grants = creation ? column_of(connection, cat("SHOW GRANTS FOR ", name)) : creation;
    if (!grants) {
        return std::move(grants).error().during(cat("reading the account ", name));
    }
    account.creation = join(*creation, "");
    account.grants = *std::move(grants);
    return {};
}

} // namespace

Result<std::vector<std::string>> read_schemas(Connection& connection)
{
    // The data directory of a file system of its own shows its lost+found as a schema.
    return column_of(
        connection,
        cat("SELECT SCHEMA_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME NOT IN ",
            servers_own_schemas,
            " AND SCHEMA_NAME NOT LIKE '#mysql50#%' ORDER BY 1"));
}

Result<std::vector<CopiedAccount>>
read_accounts_to_copy(Connection& connection, const std::vector<std::string>& left_out)
{
    const auto series =
        model::series_of_version(connection.server_version()).value_or(model::ServerSeries{});
    const bool is_mariadb = series.family == model::ServerFamily::mariadb;
    const bool has_mysql_roles = series.has(model::Capability::roles_as_accounts);
    RETURN_IF_ERROR(show_hashes_as_hex(connection));
    const auto rows = connection.query(cat(
        "SELECT User AS user, Host AS host, ",
        is_mariadb ? "is_role = 'Y'" : "0",
        " AS is_role FROM mysql.user WHERE User NOT IN ('', 'PUBLIC', 'debian-sys-maint', "
        "'mariadb.sys',"
        " 'mysql.sys', 'mysql.session', 'mysql.infoschema') AND NOT (User IN ('root', 'mysql') AND"
        " Host IN ('localhost', '127.0.0.1', '::1', LOWER(@@hostname))) ORDER BY 3 DESC, ",
        has_mysql_roles ? "account_locked DESC, " : "",
        "1, 2"));
    if (!rows) {
        return Error(rows.error()).during("listing the accounts");
    }
    std::vector<CopiedAccount> accounts;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        CopiedAccount account{
            rows->text(row, "user"),
            rows->text(row, "host"),
            {},
            {},
            rows->text(row, "is_role") == "1"};
        if (contains(left_out, account.user)) {
            continue;
        }
        RETURN_IF_ERROR(describe_account(connection, series, account));
        accounts.push_back(std::move(account));
    }
    if (series.has(model::Capability::public_role)) {
        auto grants = column_of(connection, "SHOW GRANTS FOR PUBLIC");
        RETURN_IF_ERROR(grants);
        if (!grants->empty()) {
            accounts.push_back({"PUBLIC", "", "", *std::move(grants), true});
        }
    }
    return accounts;
}

Result<std::vector<CopiedAccount>>
read_accounts_of_users(Connection& connection, const std::vector<std::string>& users)
{
    const auto series =
        model::series_of_version(connection.server_version()).value_or(model::ServerSeries{});
    RETURN_IF_ERROR(show_hashes_as_hex(connection));
    std::vector<CopiedAccount> accounts;
    for (const auto& user : users) {
        // MariaDB lists a role with an empty host.
        const auto hosts = column_of(
            connection,
            cat("SELECT Host FROM mysql.user WHERE Host <> '' AND User = ",
                connection.quoted(user)));
        RETURN_IF_ERROR(hosts);
        for (const auto& host : *hosts) {
            accounts.push_back({user, host, {}, {}});
            RETURN_IF_ERROR(describe_account(connection, series, accounts.back()));
        }
    }
    return accounts;
}

Result<std::multimap<std::string, std::string>> read_function_definers(Connection& connection)
{
    const auto rows = connection.query(
        cat("SELECT DISTINCT DEFINER AS definer, ROUTINE_SCHEMA AS name FROM "
            "information_schema.ROUTINES"
            " WHERE ROUTINE_TYPE = 'FUNCTION' AND ROUTINE_SCHEMA NOT IN ",
            servers_own_schemas));
    RETURN_IF_ERROR(rows);
    std::multimap<std::string, std::string> schemas;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        schemas.emplace(rows->text(row, "definer"), rows->text(row, "name"));
    }
    return schemas;
}

Result<> outlast_long_statements(Connection& connection)
{
    const auto running = ask_until(
        Deadline::after(std::chrono::seconds(10)),
        std::chrono::milliseconds(200),
        [&] {
            return connection.query(
                "SELECT ID, USER, TIME FROM information_schema.PROCESSLIST WHERE TIME >= 2 AND "
                "COMMAND IN ('Query', 'Execute', 'Connect') AND INFO IS NOT NULL AND USER <> "
                "'system user' AND IFNULL(STATE, '') <> 'User lock' ORDER BY TIME DESC");
        },
        [](const Result<Rows>& rows) { return !rows || rows->empty(); });
    RETURN_IF_ERROR(running);
    if (running->empty()) {
        return {};
    }
    return Error{
        Errc::refused,
        cat("could not lock the source for its snapshot: session ",
            running->text(0, "ID"),
            " of ",
            running->text(0, "USER"),
            " has run a statement for ",
            running->text(0, "TIME"),
            " s, and the lock would block other clients until it ends; wait for that statement or "
            "kill it")};
}

Result<SnapshotPosition> begin_snapshot(Connection& connection, bool keeps_lock)
{
    const auto series =
        model::series_of_version(connection.server_version()).value_or(model::ServerSeries{});
    const bool is_mariadb = series.family == model::ServerFamily::mariadb;
    RETURN_IF_ERROR(connection.execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));
    // Clients queue up behind a lock that waits for a long statement.
    RETURN_IF_ERROR(connection.execute("SET SESSION lock_wait_timeout = 10"));
    if (keeps_lock || !is_mariadb) {
        RETURN_IF_ERROR(outlast_long_statements(connection));
        if (auto locked = connection.execute("FLUSH TABLES WITH READ LOCK"); !locked) {
            return std::move(locked).error().during(
                "could not lock the source for its snapshot (does a long statement run there?)");
        }
    }
    RETURN_IF_ERROR(connection.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT"));
    auto position =
        is_mariadb ? read_mariadb_snapshot(connection) : read_mysql_snapshot(connection, series);
    if (!keeps_lock && !is_mariadb) {
        RETURN_IF_ERROR(connection.execute("UNLOCK TABLES"));
    }
    RETURN_IF_ERROR(connection.execute("SET SESSION lock_wait_timeout = 3600"));
    if (position && !position->place.known()) {
        return Error{Errc::refused, "the source has no binary log"};
    }
    return position;
}

} // namespace mmm::db

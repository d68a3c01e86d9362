// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// While a replica waits for its refill it applies in IDEMPOTENT mode, which also skips missing and
// duplicate rows of other tables.
#include "lib/db/memory_tables.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/server/filters.h"
#include "lib/model/server/server_version.h"
#include "lib/model/server/sql_name.h"

#include <vector>

namespace mmm::db {

namespace {

/// Returns the names as SQL.
Result<std::vector<std::string>> read_memory_tables(Connection& connection)
{
    const auto rows = connection.query(
        "SELECT CONCAT('`', REPLACE(TABLE_SCHEMA, '`', '``'), '`.`', REPLACE(TABLE_NAME, '`', "
        "'``'), '`') AS name"
        " FROM information_schema.TABLES WHERE ENGINE = 'MEMORY'"
        " AND TABLE_SCHEMA NOT IN ('information_schema', 'performance_schema', 'sys')");
    RETURN_IF_ERROR(rows);
    std::vector<std::string> names;
    names.reserve(rows->size());
    for (std::size_t row = 0; row < rows->size(); ++row) {
        names.push_back(rows->text(row, "name"));
    }
    return names;
}

Result<bool> is_filled(Connection& connection, const std::string& table)
{
    const auto first = connection.query(cat("SELECT 1 FROM ", table, " LIMIT 1"));
    RETURN_IF_ERROR(first);
    return !first->empty();
}

Result<std::vector<MemoryTable>> read_sizes(Connection& connection, const std::string& condition)
{
    RETURN_IF_ERROR(connection.execute(
        "SET @unused = 0 /*!80003 , SESSION information_schema_stats_expiry = 0 */"));
    const auto rows = connection.query(formatted(
        "SELECT TABLE_SCHEMA AS db, TABLE_NAME AS name, MAX_DATA_LENGTH AS room FROM "
        "information_schema.TABLES WHERE ENGINE = 'MEMORY' AND {}",
        condition));
    RETURN_IF_ERROR(rows);
    std::vector<MemoryTable> tables;
    tables.reserve(rows->size());
    for (std::size_t row = 0; row < rows->size(); ++row) {
        tables.push_back(
            {rows->text(row, "db"),
             rows->text(row, "name"),
             parse_number<std::uint64_t>(rows->text(row, "room")).value_or(0)});
    }
    return tables;
}

} // namespace

Result<bool> has_memory_rows(Connection& connection)
{
    const auto tables = read_memory_tables(connection);
    RETURN_IF_ERROR(tables);
    // The first use of such a table after a start would log that it was emptied.
    RETURN_IF_ERROR(connection.execute("SET SESSION sql_log_bin = 0"));
    Result<bool> found = false;
    for (auto table = tables->begin(); found && !*found && table != tables->end(); ++table) {
        found = is_filled(connection, *table);
    }
    RETURN_IF_ERROR(connection.execute("SET SESSION sql_log_bin = 1"));
    return found;
}

Result<> skip_missing_rows(Connection& connection, bool is_on)
{
    const std::string_view role =
        model::version_has(connection.server_version(), model::Capability::replica_variables)
            ? "replica"
            : "slave";
    const auto rows = connection.query(
        formatted("SELECT @@global.{0}_exec_mode AS mode, @@global.init_{0} AS statements", role));
    RETURN_IF_ERROR(rows);
    auto statements = rows->text(0, "statements");
    const auto mark = cat(model::refill_mark, ";");
    const bool is_marked = statements.starts_with(model::refill_mark);
    if (is_marked == is_on || (is_on && rows->text(0, "mode") != "STRICT")) {
        return {};
    }
    if (is_on) {
        statements = statements.empty() ? std::string(model::refill_mark) : mark + statements;
    } else {
        statements.erase(0, mark.size());
    }
    return connection.execute(formatted(
        "SET GLOBAL {0}_exec_mode = {1}, GLOBAL init_{0} = {2}",
        role,
        is_on ? "IDEMPOTENT" : "STRICT",
        connection.quoted(statements)));
}

Result<> truncate_memory_tables(
    Connection& connection, bool keeps_filled, const std::function<Result<>()>& when_locked)
{
    const auto tables = read_memory_tables(connection);
    RETURN_IF_ERROR(tables);
    if (!tables->empty()) {
        RETURN_IF_ERROR(connection.execute("SET SESSION lock_wait_timeout = 1"));
        RETURN_IF_ERROR(
            connection.execute(cat("LOCK TABLES ", join(*tables, " WRITE, "), " WRITE")));
        RETURN_IF_ERROR(connection.execute("SET SESSION lock_wait_timeout = DEFAULT"));
    }
    RETURN_IF_ERROR(when_locked());
    for (const auto& table : *tables) {
        const auto is_kept = keeps_filled ? is_filled(connection, table) : false;
        RETURN_IF_ERROR(is_kept);
        if (!*is_kept) {
            RETURN_IF_ERROR(connection.execute(cat("TRUNCATE TABLE ", table)));
        }
    }
    return connection.execute("UNLOCK TABLES");
}

Result<> despite_super_read_only(Connection& connection, const std::function<Result<>()>& write)
{
    if (!model::version_has(connection.server_version(), model::Capability::super_read_only)) {
        return write();
    }
    RETURN_IF_ERROR(connection.execute("SET GLOBAL super_read_only = 0"));
    auto written = write();
    // The host may have been promoted meanwhile.
    RETURN_IF_ERROR(connection.execute("SET GLOBAL super_read_only = @@GLOBAL.read_only"));
    return written;
}

Result<std::vector<MemoryTable>> read_memory_table_sizes(Connection& connection)
{
    return read_sizes(connection, "TABLE_SCHEMA <> 'information_schema'");
}

Result<MemoryTable>
read_memory_table_size(Connection& connection, std::string_view schema, std::string_view name)
{
    const auto tables = read_sizes(
        connection,
        formatted(
            "TABLE_SCHEMA = {} AND TABLE_NAME = {}",
            connection.quoted(schema),
            connection.quoted(name)));
    RETURN_IF_ERROR(tables);
    if (tables->empty()) {
        return Error{Errc::query_failed, formatted("{}.{} is no MEMORY table", schema, name)};
    }
    return tables->front();
}

Result<> truncate_with_room(Connection& connection, const MemoryTable& table)
{
    const auto truncate = formatted(
        "TRUNCATE TABLE {}.{}", model::sql_name(table.schema), model::sql_name(table.name));
    RETURN_IF_ERROR(connection.execute(truncate));
    const auto usual = read_memory_table_size(connection, table.schema, table.name);
    RETURN_IF_ERROR(usual);
    if (usual->room_bytes == 0 || usual->room_bytes >= table.room_bytes) {
        return {};
    }
    // The limit also covers the indexes, so only the ratio is known. The server rounds down.
    RETURN_IF_ERROR(connection.execute(formatted(
        "SET SESSION max_heap_table_size ="
        " CAST(@@session.max_heap_table_size / {} * {} * 1.01 AS UNSIGNED)",
        usual->room_bytes,
        table.room_bytes)));
    return connection.execute(truncate);
}

} // namespace mmm::db

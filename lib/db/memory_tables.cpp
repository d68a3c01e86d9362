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

} // namespace mmm::db

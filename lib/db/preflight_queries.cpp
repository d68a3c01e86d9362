// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/preflight_queries.h"

#include "lib/base/cat.h"
#include "lib/db/grants.h"
#include "lib/model/server/server_version.h"

#include <algorithm>
#include <charconv>
#include <string>

namespace mmm::db {

namespace {

/// InnoDB has names as files have them: "@0024" is the character $. Letters with marks have shorter
/// codes, and stay as they are.
std::string decoded(std::string_view name)
{
    constexpr std::size_t code_size = 4;
    constexpr int hexadecimal = 16;
    constexpr unsigned first_beyond_ascii = 0x80;
    std::string text;
    while (!name.empty()) {
        unsigned code = first_beyond_ascii;
        const auto* end = name.data() + std::min(name.size(), code_size + 1);
        if (name.front() == '@' &&
            std::from_chars(name.data() + 1, end, code, hexadecimal).ptr == end &&
            end == name.data() + code_size + 1 && code < first_beyond_ascii) {
            text += static_cast<char>(code);
            name.remove_prefix(code_size + 1);
        } else {
            text += name.front();
            name.remove_prefix(1);
        }
    }
    return text;
}

Result<> read_table_names(
    Connection& connection, std::string_view catalogue, model::ServerSettings& settings)
{
    // A partition is "schema/table#p#name"; what begins with #sql or FTS_ is InnoDB's own. MariaDB
    // makes an empty schema test, which a site may have removed from some hosts.
    const auto schemas = connection.query(
        "SELECT SCHEMA_NAME AS name FROM information_schema.SCHEMATA WHERE SCHEMA_NAME NOT IN"
        " ('mysql', 'sys', 'information_schema', 'performance_schema', 'test')");
    const auto tables = connection.query(
        cat("SELECT DISTINCT REPLACE(SUBSTRING_INDEX(SUBSTRING_INDEX(NAME, '#P#', 1), '#p#', 1),"
            " '/', '.') AS name FROM information_schema.",
            catalogue,
            " WHERE NAME LIKE '%/%' AND NAME NOT LIKE 'mysql/%' AND NAME NOT LIKE 'sys/%'"
            " AND NAME NOT LIKE '%/#sql%' AND NAME NOT LIKE '%/FTS\\_%'"));
    if (!schemas || !tables) {
        return Error(schemas ? tables.error() : schemas.error())
            .during("reading the names of tables");
    }
    auto& names = settings.tables.emplace();
    for (std::size_t row = 0; row < schemas->size(); ++row) {
        names.push_back(schemas->text(row, "name"));
    }
    for (std::size_t row = 0; row < tables->size(); ++row) {
        names.push_back(decoded(tables->text(row, "name")));
    }
    return {};
}

Result<> read_cascades_to_virtual(Connection& connection, model::ServerSettings& settings)
{
    if (!model::is_mariadb(connection.server_version())) {
        return {};
    }
    // InnoDB's flags: 15 is CASCADE or SET NULL of any kind, and 128 an index on a virtual column.
    const auto rows = connection.query(
        "SELECT DISTINCT REPLACE(t.NAME, '/', '.') AS name FROM "
        "information_schema.INNODB_SYS_INDEXES i"
        " JOIN information_schema.INNODB_SYS_TABLES t USING (TABLE_ID)"
        " JOIN information_schema.INNODB_SYS_FOREIGN f ON f.FOR_NAME = t.NAME"
        " WHERE i.TYPE & 128 AND f.TYPE & 15 ORDER BY 1");
    if (!rows) {
        return Error(rows.error()).during("looking for indexes on virtual columns");
    }
    for (std::size_t row = 0; row < rows->size(); ++row) {
        settings.cascades_to_virtual.push_back(decoded(rows->text(row, "name")));
    }
    return {};
}

} // namespace

Result<> read_log_filters(
    Connection& connection, std::string_view statement, model::ServerSettings& settings)
{
    const auto status = connection.query(std::string(statement));
    if (!status) {
        return Error(status.error()).during("reading the filters of the binary log");
    }
    settings.variables["binlog_do_db"] = status->text(0, "Binlog_Do_DB");
    settings.variables["binlog_ignore_db"] = status->text(0, "Binlog_Ignore_DB");
    return {};
}

Result<model::VolatileTables> read_volatile_tables(Connection& connection)
{
    const auto rows = connection.query(
        "SELECT CONCAT(TABLE_SCHEMA, '.', TABLE_NAME) AS name, TABLE_TYPE AS type"
        " FROM information_schema.TABLES WHERE (ENGINE = 'MEMORY' OR TABLE_TYPE = 'SEQUENCE')"
        " AND TABLE_SCHEMA NOT IN ('information_schema', 'performance_schema', 'sys')");
    if (!rows) {
        return Error(rows.error()).during("looking for MEMORY tables");
    }
    model::VolatileTables tables;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        if (rows->text(row, "type") == "SEQUENCE") {
            tables.has_sequences = true;
        } else {
            tables.in_memory.push_back(rows->text(row, "name"));
        }
    }
    return tables;
}

Result<std::vector<std::string>> read_tables_without_key(Connection& connection)
{
    const auto* catalogue =
        model::version_has(connection.server_version(), model::Capability::data_dictionary)
            ? "INNODB_"
            : "INNODB_SYS_";
    // InnoDB makes an index of this name for a table that has no key of its own.
    const auto rows = connection.query(
        cat("SELECT DISTINCT REPLACE(SUBSTRING_INDEX(SUBSTRING_INDEX(t.NAME, '#P#', 1), '#p#', 1),"
            " '/', '.') AS name FROM information_schema.",
            catalogue,
            "INDEXES i JOIN information_schema.",
            catalogue,
            "TABLES t USING (TABLE_ID) WHERE i.NAME = 'GEN_CLUST_INDEX' AND t.NAME LIKE '%/%'"
            " AND t.NAME NOT LIKE 'mysql/%' AND t.NAME NOT LIKE '%/#sql%' ORDER BY 1"));
    if (!rows) {
        return Error(rows.error()).during("looking for tables without a primary key");
    }
    std::vector<std::string> tables;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        tables.push_back(decoded(rows->text(row, "name")));
    }
    return tables;
}

Result<model::ServerSettings> with_accounts_and_tables(
    Result<model::ServerSettings> settings, Connection& connection, std::string_view catalogue)
{
    RETURN_IF_ERROR(settings);
    auto privileges = read_privileges(connection);
    RETURN_IF_ERROR(privileges);
    settings->privileges = std::move(*privileges);
    const auto tables = read_volatile_tables(connection);
    RETURN_IF_ERROR(tables);
    settings->memory_tables = tables->in_memory;
    RETURN_IF_ERROR(read_cascades_to_virtual(connection, *settings));
    RETURN_IF_ERROR(read_table_names(connection, catalogue, *settings));
    return settings;
}

} // namespace mmm::db

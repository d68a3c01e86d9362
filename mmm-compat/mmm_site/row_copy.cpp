// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/row_copy.h"

#include "lib/base/cat.h"
#include "lib/tools/adapters/catalog_queries.h"
#include "lib/tools/model/compare/exact_rows.h"

#include <utility>

namespace mmm::site {
namespace {

using Sender = std::function<Result<>(std::string_view)>;

/// The source has checked its rows already.
constexpr std::string_view loading_session =
    ";\nSET foreign_key_checks = 0 /*M! , check_constraint_checks = 0 */ /*M!101100 , "
    "system_versioning_insert_history = 1 */;\n";

} // namespace

Result<std::vector<model::StoredTable>> read_time_zone_tables(db::Connection& source)
{
    const auto catalog = db::read_catalog(source, "mysql");
    RETURN_IF_ERROR(catalog);
    const auto zones = source.query("SELECT 1 FROM mysql.time_zone LIMIT 1");
    RETURN_IF_ERROR(zones);
    std::vector<model::StoredTable> tables;
    for (const auto& [name, table] : catalog->tables) {
        // A host keeps its own zones if the source has none.
        if (name.name.starts_with("time_zone") && !zones->empty()) {
            tables.push_back(table);
        }
    }
    return tables;
}

Result<> check_json_values(db::Connection& source, const model::StoredTable& table)
{
    for (const auto& column : model::stored_columns(table)) {
        if (column.type != "json") {
            continue;
        }
        const auto inexact =
            cat(" WHERE NOT ", model::json_survives_text(column, db::has_json_sizes(source)));
        const auto rows =
            source.query(cat("SELECT 1 FROM ", model::sql_name(table.name), inexact, " LIMIT 1"));
        RETURN_IF_ERROR(rows);
        if (!rows->empty()) {
            // Two steps, because MySQL skips an update to a document that compares as equal.
            const auto name = model::sql_name(column.name);
            const auto update = cat("UPDATE ", model::sql_name(table.name), " SET ", name, " = ");
            return Error{
                Errc::refused,
                cat(model::SchemaObject{table.name}.to_text(),
                    " has JSON values in the column ",
                    column.name,
                    " that no SQL text can copy exactly, such as a DECIMAL or a date in a "
                    "document; if plain JSON numbers and strings will do, rewrite those documents "
                    "in the source's table; type on the source: BEGIN; ",
                    update,
                    "JSON_OBJECT('mmm_text', CAST(",
                    name,
                    " AS CHAR))",
                    inexact,
                    "; ",
                    update,
                    name,
                    "->>'$.mmm_text' WHERE ",
                    name,
                    "->'$.mmm_text' IS NOT NULL; COMMIT")};
        }
    }
    return {};
}

Result<>
copy_rows(db::Connection& source, const std::vector<model::StoredTable>& tables, const Sender& send)
{
    RETURN_IF_ERROR(send(cat(model::exact_session, loading_session)));
    // Going back to the savepoint releases a table, which DDL on the source would wait for.
    RETURN_IF_ERROR(source.execute("SAVEPOINT snapshot"));
    for (const auto& table : tables) {
        if (table.name.schema == "mysql") {
            RETURN_IF_ERROR(send(cat("TRUNCATE TABLE ", model::sql_name(table.name), ";\n")));
        }
        const auto send_insert = [&](std::string statement) {
            return send(std::move(statement) + ";\n");
        };
        if (auto copied = db::for_each_insert(source, table, send_insert); !copied) {
            return std::move(copied).error().during(
                cat("copying ", model::SchemaObject{table.name}.to_text()));
        }
        RETURN_IF_ERROR(source.execute("ROLLBACK TO SAVEPOINT snapshot"));
    }
    return {};
}

} // namespace mmm::site

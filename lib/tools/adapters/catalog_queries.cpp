// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/catalog_queries.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/privileges.h"
#include "lib/model/server/server_version.h"
#include "lib/tools/model/compare/exact_rows.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::db {
namespace {

enum class Servers { all, mariadb, mysql_8 };

/// A query whose rows are parts of definitions. "?" stands for the schema.
struct PartQuery {
    std::string_view kind;
    std::string_view name;
    std::string_view part;
    std::string_view text; ///< a list of values
    std::string_view from;
    bool is_printed = false;
    Servers servers = Servers::all;
};

// Left out, because they differ between healthy hosts: statistics, AUTO_INCREMENT, and the status
// of events.
constexpr std::array part_queries{
    PartQuery{
        "'schema'",
        "''",
        "'collation'",
        "DEFAULT_COLLATION_NAME",
        "SCHEMATA WHERE SCHEMA_NAME = ?"},
    PartQuery{
        "'table'",
        "TABLE_NAME",
        "'type, engine or collation'",
        "TABLE_TYPE, ENGINE, TABLE_COLLATION",
        "TABLES WHERE TABLE_SCHEMA = ?"},
    PartQuery{
        "'table'",
        "TABLE_NAME",
        "CONCAT('index ', INDEX_NAME)",
        "COLUMN_NAME, SUB_PART, NON_UNIQUE",
        "STATISTICS WHERE TABLE_SCHEMA = ? ORDER BY SEQ_IN_INDEX"},
    PartQuery{
        "'table'",
        "TABLE_NAME",
        "CONCAT('foreign key ', CONSTRAINT_NAME)",
        "COLUMN_NAME, REFERENCED_TABLE_SCHEMA, REFERENCED_TABLE_NAME, REFERENCED_COLUMN_NAME",
        "KEY_COLUMN_USAGE WHERE TABLE_SCHEMA = ? AND REFERENCED_TABLE_NAME IS NOT NULL ORDER BY "
        "ORDINAL_POSITION"},
    PartQuery{
        "'table'",
        "TABLE_NAME",
        "CONCAT('foreign key ', CONSTRAINT_NAME)",
        "REPLACE(UPDATE_RULE, 'NO ACTION', 'RESTRICT'), REPLACE(DELETE_RULE, 'NO ACTION', "
        "'RESTRICT')",
        "REFERENTIAL_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = ?"},
    PartQuery{
        "'table'",
        "TABLE_NAME",
        "'partitions'",
        "PARTITION_NAME, SUBPARTITION_NAME, PARTITION_METHOD, PARTITION_DESCRIPTION",
        "PARTITIONS WHERE TABLE_SCHEMA = ? AND PARTITION_NAME IS NOT NULL ORDER BY "
        "PARTITION_ORDINAL_POSITION, SUBPARTITION_ORDINAL_POSITION",
        true},
    PartQuery{
        "'table'",
        "TABLE_NAME",
        "CONCAT('check ', CONSTRAINT_NAME)",
        "CHECK_CLAUSE",
        "CHECK_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = ? ORDER BY CHECK_CLAUSE",
        true,
        Servers::mariadb},
    PartQuery{
        "'table'",
        "TABLE_NAME",
        "CONCAT('check ', CONSTRAINT_NAME)",
        "CHECK_CLAUSE",
        "CHECK_CONSTRAINTS JOIN information_schema.TABLE_CONSTRAINTS USING (CONSTRAINT_SCHEMA, "
        "CONSTRAINT_NAME)"
        " WHERE CONSTRAINT_SCHEMA = ? AND CONSTRAINT_TYPE = 'CHECK'",
        true,
        Servers::mysql_8},
    PartQuery{
        "'table'",
        "TABLE_NAME",
        "'view'",
        "VIEW_DEFINITION, DEFINER, SECURITY_TYPE, CHECK_OPTION",
        "VIEWS WHERE TABLE_SCHEMA = ?",
        true},
    PartQuery{
        "LOWER(ROUTINE_TYPE)",
        "ROUTINE_NAME",
        "'body or definer'",
        "ROUTINE_DEFINITION, DEFINER, SECURITY_TYPE, IS_DETERMINISTIC",
        "ROUTINES WHERE ROUTINE_SCHEMA = ?"},
    PartQuery{
        "LOWER(ROUTINE_TYPE)",
        "SPECIFIC_NAME",
        "'parameters'",
        "PARAMETER_MODE, PARAMETER_NAME, DTD_IDENTIFIER",
        "PARAMETERS WHERE SPECIFIC_SCHEMA = ? ORDER BY ORDINAL_POSITION",
        true},
    PartQuery{
        "'trigger'",
        "TRIGGER_NAME",
        "'body or definer'",
        "EVENT_OBJECT_TABLE, ACTION_TIMING, EVENT_MANIPULATION, DEFINER, ACTION_STATEMENT",
        "TRIGGERS WHERE EVENT_OBJECT_SCHEMA = ?"},
    PartQuery{
        "'event'",
        "EVENT_NAME",
        "'body, definer or interval'",
        "INTERVAL_VALUE, INTERVAL_FIELD, DEFINER, EVENT_DEFINITION",
        "EVENTS WHERE EVENT_SCHEMA = ?"},
    PartQuery{
        "'event'",
        "EVENT_NAME",
        "'time'",
        "CONVERT_TZ(IFNULL(EXECUTE_AT, STARTS), TIME_ZONE, '+00:00'), CONVERT_TZ(ENDS, TIME_ZONE, "
        "'+00:00'), ON_COMPLETION",
        "EVENTS WHERE EVENT_SCHEMA = ?"},
    PartQuery{
        "LOWER(ROUTINE_TYPE)",
        "ROUTINE_NAME",
        "'sql_mode'",
        "SQL_MODE",
        "ROUTINES WHERE ROUTINE_SCHEMA = ?",
        true},
    PartQuery{
        "'trigger'",
        "TRIGGER_NAME",
        "'sql_mode'",
        "SQL_MODE",
        "TRIGGERS WHERE EVENT_OBJECT_SCHEMA = ?",
        true},
};

class CatalogReader {
public:
    CatalogReader(
        Connection& connection, const std::string& schema, const std::vector<std::string>& tables)
        : connection_(connection)
        , schema_(schema)
        , series_(
              model::series_of_version(connection.server_version()).value_or(model::ServerSeries{}))
    {
        for (const auto& table : tables) {
            only_tables_ +=
                cat(only_tables_.empty() ? " AND TABLE_NAME IN (" : ",", connection.quoted(table));
        }
        only_tables_ += tables.empty() ? "" : ")";
    }

    Result<model::Catalog> read() &&
    {
        for (const auto& query : part_queries) {
            RETURN_IF_ERROR(read_parts(query));
        }
        RETURN_IF_ERROR(read_tables());
        RETURN_IF_ERROR(read_columns());
        RETURN_IF_ERROR(read_keys());
        return std::move(catalog_);
    }

private:
    Result<Rows> select(std::string_view fields, std::string_view from)
    {
        const auto at = from.find('?');
        return connection_.query(
            cat("SELECT ",
                fields,
                " FROM information_schema.",
                from.substr(0, at),
                connection_.quoted(schema_),
                only_tables_,
                from.substr(at + 1)));
    }

    [[nodiscard]] bool is_mariadb() const { return series_.family == model::ServerFamily::mariadb; }

    /// Null for a view.
    model::StoredTable* table_in(const Rows& rows, std::size_t row)
    {
        const auto found = catalog_.tables.find({schema_, rows.text(row, "owner")});
        return found == catalog_.tables.end() ? nullptr : &found->second;
    }

    Result<> read_parts(const PartQuery& query)
    {
        const auto servers =
            is_mariadb() ? Servers::mariadb
                         : (series_.has(model::Capability::data_dictionary) ? Servers::mysql_8
                                                                            : Servers::all);
        if ((query.servers != Servers::all && query.servers != servers) ||
            (!only_tables_.empty() && query.kind != "'table'")) {
            return {};
        }
        const auto rows = select(
            cat(query.kind, ", ", query.name, ", ", query.part, ", ", query.text), query.from);
        constexpr unsigned unknown_table = 1109; // MySQL before 8.0.16 has no checks
        if (!rows && query.servers != Servers::all &&
            connection_.last_error_number() == unknown_table) {
            return {};
        }
        RETURN_IF_ERROR(rows);
        for (std::size_t row = 0; row < rows->size(); ++row) {
            const auto& values = rows->at(row);
            auto& definition =
                catalog_.objects[{{schema_, values.at(1).value_or("")}, values.at(0).value_or("")}];
            auto& text =
                (query.is_printed ? definition.printed_parts
                                  : definition.parts)[values.at(2).value_or("")];
            for (auto value = values.begin() + 3; value != values.end(); ++value) {
                text += cat(model::comparable_text(value->value_or("")), "\n");
            }
        }
        return {};
    }

    Result<> read_tables()
    {
        const auto rows = select(
            "TABLE_NAME AS name, TABLE_TYPE AS type, ENGINE AS engine",
            "TABLES WHERE TABLE_SCHEMA = ? AND TABLE_TYPE <> 'VIEW'");
        RETURN_IF_ERROR(rows);
        for (std::size_t row = 0; row < rows->size(); ++row) {
            const model::TableName name{schema_, rows->text(row, "name")};
            catalog_.tables[name] = {
                .name = name,
                .engine = rows->text(row, "engine"),
                .versioning = rows->text(row, "type") == "SYSTEM VERSIONED"
                                  ? model::Versioning::by_time
                                  : model::Versioning::none,
                .is_sequence = rows->text(row, "type") == "SEQUENCE"};
        }
        return {};
    }

    Result<> read_columns()
    {
        const bool has_expressions = series_.has(model::Capability::generated_columns);
        const auto rows = select(
            cat(column_fields,
                ", TABLE_NAME AS owner, COLLATION_NAME AS sorting, COLUMN_DEFAULT AS usual, ",
                has_expressions ? "GENERATION_EXPRESSION" : "''",
                " AS formula"),
            "COLUMNS WHERE TABLE_SCHEMA = ? ORDER BY ORDINAL_POSITION");
        RETURN_IF_ERROR(rows);
        for (std::size_t row = 0; row < rows->size(); ++row) {
            if (auto* table = table_in(*rows, row)) {
                add_column(*table, *rows, row);
            }
        }
        for (auto& [name, table] : catalog_.tables) {
            if (table.versioning == model::Versioning::by_time &&
                row_ends_.emplace(name, "row_end").second) {
                for (const char* hidden : {"row_start", "row_end"}) {
                    table.columns.push_back({hidden, "timestamp"});
                }
            }
        }
        return {};
    }

    void add_column(model::StoredTable& table, const Rows& rows, std::size_t row)
    {
        auto column = column_in(rows, row);
        const auto& formula = rows.text(row, "formula");
        if (formula == "ROW START" || formula == "ROW END") {
            column.is_generated = column.type != "timestamp";
            table.versioning = column.is_generated ? model::Versioning::by_transaction
                                                   : model::Versioning::by_time;
            if (formula == "ROW END") {
                row_ends_[table.name] = column.name;
            }
        }
        auto& definition = catalog_.objects[{table.name}];
        const auto part = cat("column ", column.name);
        definition.parts[part] =
            cat(table.columns.size(),
                " ",
                column.full_type,
                " ",
                model::comparable_text(rows.text(row, "sorting")),
                " ",
                rows.text(row, "nullable"));
        definition.printed_parts[part] = model::comparable_text(cat(
            rows.value(row, "usual").value_or("NULL"), " ", rows.text(row, "extra"), " ", formula));
        table.columns.push_back(std::move(column));
    }

    /// The primary key, or else the first unique one that keeps all rows in order.
    Result<> read_keys()
    {
        const auto rows = select(
            "TABLE_NAME AS owner, INDEX_NAME AS title, COLUMN_NAME AS name, SUB_PART IS NULL AND "
            "INDEX_TYPE = 'BTREE' AS is_sorted",
            "STATISTICS WHERE TABLE_SCHEMA = ? AND NON_UNIQUE = 0 ORDER BY HEX(TABLE_NAME), "
            "INDEX_NAME <> 'PRIMARY', INDEX_NAME, SEQ_IN_INDEX");
        RETURN_IF_ERROR(rows);
        std::vector<std::string> names;
        for (std::size_t row = 0; row < rows->size(); ++row) {
            names.push_back(rows->text(row, "is_sorted") == "1" ? rows->text(row, "name") : "");
            const bool goes_on = rows->text(row + 1, "owner") == rows->text(row, "owner") &&
                                 rows->text(row + 1, "title") == rows->text(row, "title");
            if (goes_on) {
                continue;
            }
            if (auto* table = table_in(*rows, row); table != nullptr && table->key.empty()) {
                table->key = key_of(*table, names);
                table->is_key_primary =
                    !table->key.empty() && rows->text(row, "title") == "PRIMARY";
            }
            names.clear();
        }
        return {};
    }

    /// Empty if these columns do not find each row.
    [[nodiscard]] std::vector<model::TableColumn>
    key_of(const model::StoredTable& table, std::vector<std::string> names) const
    {
        if (table.versioning != model::Versioning::none) {
            const auto& row_end = row_ends_.at(table.name);
            std::erase(names, row_end);
            if (table.versioning == model::Versioning::by_time) {
                names.push_back(row_end);
            }
        }
        std::vector<model::TableColumn> key;
        for (const auto& name : names) {
            const auto column = std::ranges::find(table.columns, name, &model::TableColumn::name);
            if (column == table.columns.end() || column->is_nullable) {
                return {};
            }
            key.push_back(*column);
        }
        return key;
    }

    Connection& connection_;
    const std::string& schema_;
    model::ServerSeries series_;
    std::string only_tables_; ///< a condition; empty for the whole schema
    model::Catalog catalog_;
    std::map<model::TableName, std::string> row_ends_; ///< the column, of each versioned table
};

} // namespace

model::TableColumn column_in(const Rows& rows, std::size_t row)
{
    const auto& type = rows.text(row, "type");
    return {
        .name = rows.text(row, "name"),
        .type = type,
        .is_unsigned =
            type.ends_with("int") && contains(split(rows.text(row, "whole")), "unsigned"),
        .charset = model::comparable_text(rows.text(row, "charset")),
        .octets = parse_number<std::size_t>(rows.text(row, "octets")).value_or(0),
        .is_nullable = rows.text(row, "nullable") == "YES",
        // MySQL's DEFAULT_GENERATED is a column like any other.
        .is_generated = contains(split(rows.text(row, "extra"), " ,"), "GENERATED"),
        .full_type = model::comparable_type(rows.text(row, "whole"))};
}

Result<model::Catalog> read_catalog(
    Connection& connection, const std::string& schema, const std::vector<std::string>& tables)
{
    auto catalog = CatalogReader(connection, schema, tables).read();
    return catalog ? std::move(catalog)
                   : std::move(catalog).error().during(cat("reading the definitions of ", schema));
}

Result<> for_each_insert(
    Connection& connection,
    const model::StoredTable& table,
    const std::function<Result<>(std::string)>& take)
{
    constexpr std::size_t statement_size = 1U << 20U;
    const auto columns = model::stored_columns(table);
    std::vector<std::string> names;
    names.reserve(columns.size());
    for (const auto& column : columns) {
        names.push_back(model::sql_name(column.name));
    }
    const auto beginning =
        cat("INSERT INTO ", model::sql_name(table.name), " (", join(names, ","), ") VALUES ");
    std::string statement;
    const auto flush = [&] {
        return statement.empty() ? Result<>() : take(std::exchange(statement, {}));
    };
    RETURN_IF_ERROR(connection.for_each_row(
        cat("SELECT ", model::exact_values(columns), " FROM ", model::all_rows_of(table)),
        [&](const Rows::Row& row) {
            statement += statement.empty() ? beginning : ",";
            model::append_exact_row(statement, columns, row);
            return statement.size() < statement_size ? Result<>() : flush();
        }));
    return flush();
}

bool has_json_sizes(Connection& connection)
{
    return connection.query("SELECT JSON_STORAGE_SIZE('1')").has_value();
}

} // namespace mmm::db

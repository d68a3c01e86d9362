// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/table_queries.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/adapters/catalog_queries.h"

#include <algorithm>
#include <utility>

namespace mmm::control {

namespace {

class TableDescriber {
public:
    TableDescriber(db::Connection& connection, const model::TableName& name)
        : connection_(connection)
        , name_(name)
    {
    }

    Result<model::TableDefinition> describe() &&
    {
        for (const auto step :
             {&TableDescriber::read_columns,
              &TableDescriber::read_unique_keys,
              &TableDescriber::read_foreign_keys,
              &TableDescriber::read_referenced,
              &TableDescriber::read_peculiarity}) {
            RETURN_IF_ERROR((this->*step)());
        }
        return std::move(table_);
    }

private:
    /// `prefix` stands in front of the view's columns SCHEMA and NAME.
    [[nodiscard]] std::string is_ours(std::string_view prefix = "TABLE_") const
    {
        return cat(
            " WHERE ",
            prefix,
            "SCHEMA = ",
            connection_.quoted(name_.schema),
            " AND ",
            prefix,
            prefix == "EVENT_OBJECT_" ? "TABLE = " : "NAME = ",
            connection_.quoted(name_.name));
    }

    [[nodiscard]] std::optional<std::size_t> place_of(const std::string& column) const
    {
        const auto found = std::ranges::find_if(table_.columns, [&](const auto& each) {
            return to_lower(each.name) == to_lower(column);
        });
        return found == table_.columns.end()
                   ? std::nullopt
                   : std::optional(static_cast<std::size_t>(found - table_.columns.begin()));
    }

    Result<> read_columns()
    {
        const auto rows = connection_.query(
            cat("SELECT ",
                db::column_fields,
                " FROM information_schema.COLUMNS",
                is_ours(),
                " ORDER BY ORDINAL_POSITION"));
        if (!rows || rows->empty()) {
            RETURN_IF_ERROR(rows);
            return Error{
                Errc::access_denied,
                cat("the account sees no table ", name_.schema, ".", name_.name)};
        }
        for (std::size_t row = 0; row < rows->size(); ++row) {
            table_.columns.push_back(db::column_in(*rows, row));
        }
        return {};
    }

    Result<> read_unique_keys()
    {
        const auto rows = connection_.query(
            cat("SELECT SEQ_IN_INDEX AS place, COLUMN_NAME AS name, SUB_PART AS prefix"
                " FROM information_schema.STATISTICS",
                is_ours(),
                " AND NON_UNIQUE = 0 ORDER BY INDEX_NAME <> 'PRIMARY', INDEX_NAME, SEQ_IN_INDEX"));
        for (std::size_t row = 0; rows && row < rows->size(); ++row) {
            const auto column = place_of(rows->text(row, "name"));
            if (!column) {
                table_.peculiarity = "has a unique key on an expression";
                break;
            }
            if (rows->text(row, "place") == "1" || table_.unique_keys.empty()) {
                table_.unique_keys.emplace_back();
            }
            table_.unique_keys.back().push_back(
                {*column, parse_number<std::size_t>(rows->text(row, "prefix")).value_or(0)});
        }
        RETURN_IF_ERROR(rows);
        return {};
    }

    Result<> read_foreign_keys()
    {
        const auto rows = connection_.query(cat(
            "SELECT ORDINAL_POSITION AS place, COLUMN_NAME AS name,"
            " REFERENCED_TABLE_SCHEMA AS parent_schema, REFERENCED_TABLE_NAME AS parent,"
            " REFERENCED_COLUMN_NAME AS parent_column FROM information_schema.KEY_COLUMN_USAGE",
            is_ours(),
            " AND REFERENCED_TABLE_NAME IS NOT NULL ORDER BY CONSTRAINT_NAME, ORDINAL_POSITION"));
        auto& keys = table_.foreign_keys;
        for (std::size_t row = 0; rows && row < rows->size(); ++row) {
            if (rows->text(row, "place") == "1" || keys.empty()) {
                keys.push_back(
                    {{}, {rows->text(row, "parent_schema"), rows->text(row, "parent")}, {}});
            }
            if (const auto column = place_of(rows->text(row, "name"))) {
                keys.back().columns.push_back(*column);
                keys.back().parent_columns.push_back(rows->text(row, "parent_column"));
            }
        }
        RETURN_IF_ERROR(rows);
        return {};
    }

    Result<> read_referenced()
    {
        const auto rows = connection_.query(
            cat("SELECT DISTINCT REFERENCED_COLUMN_NAME AS name"
                " FROM information_schema.KEY_COLUMN_USAGE",
                is_ours("REFERENCED_TABLE_")));
        for (std::size_t row = 0; rows && row < rows->size(); ++row) {
            if (const auto column = place_of(rows->text(row, "name"))) {
                table_.referenced.push_back(*column);
            }
        }
        RETURN_IF_ERROR(rows);
        return {};
    }

    /// The log has the rows that a trigger wrote, and a statement would write them again.
    Result<> read_peculiarity()
    {
        const auto rows = connection_.query(
            cat("SELECT TABLE_TYPE AS type, ENGINE AS engine,"
                " (SELECT COUNT(*) FROM information_schema.TRIGGERS",
                is_ours("EVENT_OBJECT_"),
                ") AS triggers FROM information_schema.TABLES",
                is_ours()));
        RETURN_IF_ERROR(rows);
        if (rows->text(0, "triggers") != "0") {
            table_.peculiarity = "has triggers";
        } else if (rows->text(0, "type") != "BASE TABLE") {
            table_.peculiarity = cat("is of the type ", rows->text(0, "type"));
        } else if (rows->text(0, "engine") != "InnoDB") {
            table_.peculiarity = cat("has the engine ", rows->text(0, "engine"));
        }
        return {};
    }

    db::Connection& connection_;
    const model::TableName& name_;
    model::TableDefinition table_;
};

} // namespace

Result<> prepare_row_session(db::Connection& connection)
{
    RETURN_IF_ERROR(connection.execute(std::string(model::row_session)));
    return connection.execute("SET SESSION TRANSACTION READ ONLY");
}

Result<model::TableDefinition>
describe_table(db::Connection& connection, const model::TableName& table)
{
    return TableDescriber(connection, table).describe();
}

Result<bool>
has_row(db::Connection& connection, const model::TableName& table, const std::string& condition)
{
    const auto rows =
        connection.query(cat("SELECT 1 FROM ", sql_name(table), " WHERE ", condition, " LIMIT 1"));
    RETURN_IF_ERROR(rows);
    return !rows->empty();
}

} // namespace mmm::control

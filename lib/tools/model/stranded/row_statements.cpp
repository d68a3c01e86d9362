// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/stranded/row_statements.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

/// MariaDB's UUID and INET6 are logged as strings too, but are no strings to SQL.
bool is_string_type(const std::string& type)
{
    static const std::vector<std::string> shapes{
        "geometry",
        "point",
        "linestring",
        "polygon",
        "multipoint",
        "multilinestring",
        "multipolygon",
        "geomcollection",
        "geometrycollection"};
    return type.ends_with("char") || type.ends_with("text") || type.ends_with("binary") ||
           type.ends_with("blob") || contains(shapes, type);
}

/// The members in "enum('new','it''s')".
std::vector<std::string> members_in(std::string_view full_type)
{
    std::vector<std::string> members;
    bool is_inside = false;
    for (std::size_t i = 0; i < full_type.size(); ++i) {
        if (is_inside && (full_type[i] != '\'' || full_type.substr(i).starts_with("''"))) {
            members.back() += full_type[i];
            i += full_type[i] == '\'' ? 1U : 0U;
        } else if (full_type[i] == '\'' && !std::exchange(is_inside, !is_inside)) {
            members.emplace_back();
        }
    }
    return members;
}

/// The number of an ENUM or SET as its members' names. Empty where only the number is exact:
/// information_schema shows some characters as '?', and a name of digits may be taken for a number.
std::optional<std::string> named_members(const TableColumn& column, std::uint64_t number)
{
    const auto members = members_in(column.full_type);
    std::vector<std::string> names;
    for (std::size_t i = 0; i < members.size(); ++i) {
        if (column.type == "enum" ? number == i + 1 : i < 64 && (number >> i & 1U) != 0) {
            names.push_back(members[i]);
        }
    }
    const bool are_exact = std::ranges::all_of(names, [](const std::string& name) {
        return is_readable_text(name) && !name.contains('?') &&
               name.find_first_not_of("0123456789") != std::string::npos;
    });
    return names.empty() || !are_exact ? std::nullopt
                                       : std::optional(string_literal(join(names, ","), "utf8mb4"));
}

std::string value_at(const TableDefinition& table, const RowImage& row, std::size_t column)
{
    return sql_value(table.columns.at(column), row.at(column)).value_or("NULL");
}

template<typename Part>
std::vector<std::string> of_stored_columns(const TableDefinition& table, const Part& part)
{
    std::vector<std::string> parts;
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        if (!table.columns[i].is_generated) {
            parts.push_back(part(sql_name(table.columns[i].name), i));
        }
    }
    return parts;
}

} // namespace

const UniqueKey* TableDefinition::row_key() const
{
    const auto found = std::ranges::find_if(unique_keys, [&](const UniqueKey& key) {
        return std::ranges::none_of(
            key, [&](const KeyPart& part) { return columns.at(part.column).is_nullable; });
    });
    return found == unique_keys.end() ? nullptr : &*found;
}

std::string comparable_type(std::string column_type)
{
    const auto open = column_type.find('(');
    const auto name = column_type.substr(0, open);
    if (name == "enum" || name == "set") {
        return column_type;
    }
    if (open != std::string::npos && (name.ends_with("int") || name == "year")) {
        column_type.erase(open, column_type.find(')') + 1 - open);
    }
    column_type.erase(std::min(column_type.find(" /* "), column_type.size())); // the storage format
    return column_type == "geometrycollection" ? "geomcollection" : column_type;
}

std::string sql_name(const TableName& table)
{
    return cat(sql_name(table.schema), ".", sql_name(table.name));
}

std::optional<std::string> sql_value(const TableColumn& column, const Cell& cell)
{
    switch (cell.kind) {
    case Cell::Kind::absent:
        break;
    case Cell::Kind::null:
        return "NULL";
    case Cell::Kind::integer: {
        const auto bits = ByteCursor(cell.text).little(cell.text.size());
        return column.is_unsigned ? cat(bits) : cat(signed_number(bits, cell.text.size()));
    }
    case Cell::Kind::literal:
        return column.type == "enum" || column.type == "set"
                   ? named_members(column, parse_number<std::uint64_t>(cell.text).value_or(0))
                         .value_or(cell.text)
                   : cell.text;
    case Cell::Kind::json:
        return cat("CAST(", string_literal(cell.text, "utf8mb4"), " AS JSON)");
    case Cell::Kind::bytes:
        if (is_string_type(column.type)) {
            auto bytes = cell.text; // the log leaves out the zeros that fill a BINARY
            bytes.resize(std::max(bytes.size(), column.type == "binary" ? column.octets : 0));
            return string_literal(bytes, column.charset);
        }
    }
    return std::nullopt;
}

std::string key_condition(const TableDefinition& table, const UniqueKey& key, const RowImage& row)
{
    std::vector<std::string> parts;
    for (const auto& [column, prefix] : key) {
        const auto name = sql_name(table.columns.at(column).name);
        const auto value = value_at(table, row, column);
        parts.push_back(
            prefix == 0 ? cat(name, " = ", value)
                        : cat("LEFT(", name, ", ", prefix, ") = LEFT(", value, ", ", prefix, ")"));
    }
    return join(parts, " AND ");
}

std::string image_condition(const TableDefinition& table, const RowImage& row)
{
    return join(
        of_stored_columns(
            table,
            [&](const std::string& name, std::size_t i) {
                // To a collation 'a' is the same as 'A'.
                return cat(
                    row.at(i).kind == Cell::Kind::bytes ? cat("CAST(", name, " AS BINARY)") : name,
                    " <=> ",
                    value_at(table, row, i));
            }),
        " AND ");
}

std::string change_statement(const TableDefinition& table, const RowChange& change)
{
    const auto target = sql_name(change.table);
    const auto assignments = [&] {
        return join(
            of_stored_columns(
                table,
                [&](const std::string& name, std::size_t i) {
                    return cat(name, " = ", value_at(table, change.after, i));
                }),
            ", ");
    };
    if (change.before.empty()) {
        return cat("INSERT INTO ", target, " SET ", assignments());
    }
    // Every column is set, or one with ON UPDATE would get the time of today.
    return cat(
        change.after.empty() ? cat("DELETE FROM ", target)
                             : cat("UPDATE ", target, " SET ", assignments()),
        "\n  WHERE ",
        key_condition(table, *table.row_key(), change.before),
        " AND ",
        image_condition(table, change.before));
}

bool needs_lax_session(const TableDefinition& table, const RowChange& change)
{
    for (std::size_t i = 0; i < change.after.size(); ++i) {
        if (table.columns.at(i).type == "enum" &&
            change.after[i] == Cell{Cell::Kind::literal, "0"}) {
            return true;
        }
    }
    return false;
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/stranded/row_statements.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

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

std::string hexadecimal_literal(std::string_view bytes)
{
    constexpr std::string_view digits = "0123456789ABCDEF";
    std::string text = "X'";
    for (const char each : bytes) {
        const auto byte = static_cast<unsigned char>(each);
        text += {digits[byte >> 4U], digits[byte & 0xfU]};
    }
    return text + "'";
}

/// Readable where that is the same in every character set and sql_mode.
std::string string_literal(std::string_view bytes, const std::string& charset)
{
    const bool is_plain =
        (charset.empty() || charset.starts_with("utf8") || charset == "latin1" ||
         charset == "ascii") &&
        std::ranges::all_of(bytes, [](char c) { return c >= ' ' && c <= '~' && c != '\\'; });
    if (!is_plain) {
        return cat(charset.empty() ? "" : cat("_", charset, " "), hexadecimal_literal(bytes));
    }
    std::string text = "'";
    for (const char c : bytes) {
        text.append(c == '\'' ? 2 : 1, c);
    }
    return text + "'";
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

std::string sql_name(std::string_view name)
{
    std::string text = "`";
    for (const char c : name) {
        text.append(c == '`' ? 2 : 1, c);
    }
    return text + "`";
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
        return cell.text;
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

} // namespace mmm::model

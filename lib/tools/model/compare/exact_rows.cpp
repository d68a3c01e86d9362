// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/compare/exact_rows.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace mmm::model {
namespace {

enum class ValueForm {
    number,
    floating,
    numbered, ///< stored as a number, and shown as something else
    quoted,   ///< exact as ASCII text
    json,
    bytes
};

ValueForm form_of(const TableColumn& column)
{
    constexpr std::array numbers{
        "int", "bigint", "tinyint", "smallint", "mediumint", "decimal", "year"};
    constexpr std::array quoted{"datetime", "timestamp", "date", "time", "uuid", "inet4", "inet6"};
    const std::string_view type = column.type;
    if (std::ranges::contains(numbers, type)) {
        return ValueForm::number;
    }
    if (std::ranges::contains(quoted, type)) {
        return ValueForm::quoted;
    }
    if (type == "float" || type == "double") {
        return ValueForm::floating;
    }
    if (type == "enum" || type == "set" || type == "bit") {
        return ValueForm::numbered;
    }
    return type == "json" ? ValueForm::json : ValueForm::bytes;
}

std::string exact_value(const TableColumn& column)
{
    const auto form = form_of(column);
    auto name = sql_name(column.name);
    if (form == ValueForm::floating) {
        return cat(name, " * 1e0"); // printed with all digits; a sum would lose the sign of -0
    }
    return form == ValueForm::numbered ? cat("CAST(", name, " AS UNSIGNED)") : name;
}

/// For the forms whose text is ASCII.
std::string plain_literal(ValueForm form, const std::string& text)
{
    if (form == ValueForm::quoted) {
        return string_literal(text, "");
    }
    return form == ValueForm::floating && !text.contains('e') ? text + "e0" : text;
}

/// Half the size of a hexadecimal literal. The server's client would change line ends.
void append_escaped(std::string& statement, std::string_view bytes)
{
    constexpr std::string_view special{"\\'\0\n\r", 5};
    constexpr std::string_view escaped = "\\'0nr";
    statement += '\'';
    for (const char byte : bytes) {
        const auto at = byte > '\\' ? std::string_view::npos : special.find(byte);
        if (at != std::string_view::npos) {
            statement += '\\';
        }
        statement += at == std::string_view::npos ? byte : escaped[at];
    }
    statement += '\'';
}

/// A string counts by its own checksum: CONCAT would convert it, and has a limit of size.
std::string checksum_part(const TableColumn& column, JsonChecksum json)
{
    const auto name = sql_name(column.name);
    auto part = exact_value(column);
    if (form_of(column) == ValueForm::bytes) {
        part = column.type == "vector" ? cat("CRC32(HEX(", name, "))") : cat("CRC32(", name, ")");
    } else if (form_of(column) == ValueForm::json) {
        part = json == JsonChecksum::typed
                   ? cat("CONCAT(CRC32(", name, "), ", json_survives_text(column, true), ")")
                   : cat("CRC32(REPLACE(", name, ", '.0', ''))");
    }
    return column.is_nullable ? cat("IFNULL(CONCAT(", part, "), 'N')") : part;
}

/// MariaDB uses no index for < and > on an ENUM, so the numbers of its values are listed.
std::string
compared_with(const TableColumn& column, std::string_view sign, const std::string& value)
{
    const auto number = parse_number<std::int64_t>(value);
    if (column.type != "enum" || !number || column.full_type.empty()) {
        return cat(sql_name(column.name), sign, value);
    }
    // A comma in a value adds a number that no row has.
    const std::int64_t highest = std::ranges::count(column.full_type, ',') + 1;
    const auto first = sign == " > " ? *number + 1 : 0;
    const auto last = sign == " > " ? highest : *number - (sign == " < " ? 1 : 0);
    std::vector<std::string> numbers;
    for (auto each = first; each <= last; ++each) {
        numbers.push_back(cat(each));
    }
    return numbers.empty() ? "FALSE" : cat(sql_name(column.name), " IN (", join(numbers, ","), ")");
}

/// Spelled out, because servers use no index for (a, b) > (1, 2).
std::string beyond_key(
    const StoredTable& table, const RowKey& key, std::string_view sign, std::string_view last_sign)
{
    std::vector<std::string> cases;
    std::string equal_so_far;
    for (std::size_t i = 0; i < key.size(); ++i) {
        const auto name = sql_name(table.key.at(i).name);
        cases.push_back(
            cat(equal_so_far,
                compared_with(table.key[i], i + 1 == key.size() ? last_sign : sign, key[i])));
        equal_so_far += cat(name, " = ", key[i], " AND ");
    }
    return key.empty() ? "TRUE" : cat("(", join(cases, " OR "), ")");
}

template<typename Part>
std::string list_of_columns(
    const std::vector<TableColumn>& columns, std::string_view separator, const Part& part)
{
    std::vector<std::string> parts;
    parts.reserve(columns.size());
    for (std::size_t i = 0; i < columns.size(); ++i) {
        parts.push_back(part(columns[i], i));
    }
    return join(parts, separator);
}

} // namespace

std::vector<TableColumn> stored_columns(const StoredTable& table)
{
    std::vector<TableColumn> stored;
    std::ranges::remove_copy_if(
        table.columns, std::back_inserter(stored), &TableColumn::is_generated);
    return stored;
}

std::string exact_values(const std::vector<TableColumn>& columns)
{
    return list_of_columns(
        columns, ", ", [](const TableColumn& column, std::size_t) { return exact_value(column); });
}

std::string all_rows_of(const StoredTable& table)
{
    return cat(
        sql_name(table.name),
        table.versioning == Versioning::by_time ? " FOR SYSTEM_TIME ALL" : "",
        table.is_key_primary ? " FORCE INDEX (PRIMARY)" : "");
}

void append_exact_row(
    std::string& statement, const std::vector<TableColumn>& columns, const ExactRow& row)
{
    for (std::size_t i = 0; i < columns.size(); ++i) {
        const auto form = form_of(columns[i]);
        const auto& value = row.at(i);
        statement += i == 0 ? '(' : ',';
        if (!value) {
            statement += "NULL";
        } else if (form == ValueForm::bytes || form == ValueForm::json) {
            statement += form == ValueForm::json ? "_utf8mb4" : "_binary";
            append_escaped(statement, *value);
        } else {
            statement += plain_literal(form, *value);
        }
    }
    statement += ')';
}

std::string json_survives_text(const TableColumn& column, bool has_sizes)
{
    const auto name = sql_name(column.name);
    const auto again = cat("CAST(CAST(", name, " AS CHAR) AS JSON)");
    // JSON_ARRAY stores the document anew, without the free space that an update in place has left.
    return cat(
        "(",
        name,
        " = ",
        again,
        has_sizes ? cat(" AND JSON_STORAGE_SIZE(JSON_ARRAY(",
                        name,
                        ")) = JSON_STORAGE_SIZE(JSON_ARRAY(",
                        again,
                        "))")
                  : "",
        ")");
}

std::string row_checksum(const StoredTable& table, JsonChecksum json)
{
    // Between two CRC32 the number becomes decimal text. Without that step the sum of the rows'
    // checksums would often miss two rows that have swapped a value.
    const auto columns = stored_columns(table);
    return columns.empty() ? "0"
                           : cat("CRC32(CRC32(CONCAT_WS(',', ",
                                 list_of_columns(
                                     columns,
                                     ", ",
                                     [json](const TableColumn& column, std::size_t) {
                                         return checksum_part(column, json);
                                     }),
                                 ")))");
}

RowKey key_in(const StoredTable& table, const ExactRow& row)
{
    RowKey key;
    for (std::size_t i = 0; i < table.key.size(); ++i) {
        const auto& column = table.key[i];
        const auto value = row.at(i).value_or("");
        key.push_back(
            form_of(column) == ValueForm::bytes ? string_literal(value, column.charset)
                                                : plain_literal(form_of(column), value));
    }
    return key;
}

std::string key_label(const StoredTable& table, const RowKey& key)
{
    return list_of_columns(table.key, ",", [&](const TableColumn& column, std::size_t i) {
        return cat(column.name, "=", key.at(i));
    });
}

std::string range_condition(const StoredTable& table, const KeyRange& range)
{
    return cat(
        beyond_key(table, range.after, " > ", " > "),
        " AND ",
        beyond_key(table, range.up_to, " < ", " <= "));
}

std::string row_condition(const StoredTable& table, const RowKey& key)
{
    return list_of_columns(table.key, " AND ", [&](const TableColumn& column, std::size_t i) {
        return cat(sql_name(column.name), " = ", key.at(i));
    });
}

std::string key_order(const StoredTable& table)
{
    return list_of_columns(table.key, ", ", [](const TableColumn& column, std::size_t) {
        return sql_name(column.name);
    });
}

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// SQL that reads a table's values exactly as they are stored: to copy them, or for a checksum. A
// plain SELECT does not: it rounds a FLOAT to six digits, and converts text. Pure.
#pragma once

#include "lib/tools/model/compare/catalog.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// The statements below are meant for a session that has run this one.
constexpr std::string_view exact_session =
    "SET NAMES utf8mb4, character_set_results = binary, time_zone = '+00:00',"
    " sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES,NO_ENGINE_SUBSTITUTION'";

/// The values of a row as exact_values() has selected them; nothing for NULL.
using ExactRow = std::vector<std::optional<std::string>>;

/// The columns that are not generated.
std::vector<TableColumn> stored_columns(const StoredTable& table);

/// The list of a SELECT.
std::string exact_values(const std::vector<TableColumn>& columns);

/// What follows FROM. It includes the table's history, where servers share that history.
std::string all_rows_of(const StoredTable& table);

/// Appends "(1,_binary'a')" to an INSERT, which then stores the same bits.
void append_exact_row(
    std::string& statement, const std::vector<TableColumn>& columns, const ExactRow& row);

/// A condition: MySQL makes the same document of this JSON value's text. That is not so for a date
/// or a DECIMAL in the document. `has_sizes`: the server has JSON_STORAGE_SIZE.
std::string json_survives_text(const TableColumn& column, bool has_sizes);

enum class JsonChecksum {
    typed, ///< MySQL 5.7.22 and later, in the same major version on all hosts
    text   ///< without what MySQL 5.7 and 8.0 print differently
};

/// An expression: the checksum of one row.
std::string row_checksum(const StoredTable& table, JsonChecksum json);

/// The values of a table's key as SQL.
using RowKey = std::vector<std::string>;

/// `row` begins with exact_values() of the key.
RowKey key_in(const StoredTable& table, const ExactRow& row);

/// "id=42,part='a'", for people.
std::string key_label(const StoredTable& table, const RowKey& key);

/// The rows behind one key, up to and with another. An empty key is no limit.
struct KeyRange {
    RowKey after = {};
    RowKey up_to = {};
};

std::string range_condition(const StoredTable& table, const KeyRange& range);
std::string row_condition(const StoredTable& table, const RowKey& key);
/// What follows ORDER BY.
std::string key_order(const StoredTable& table);

} // namespace mmm::model

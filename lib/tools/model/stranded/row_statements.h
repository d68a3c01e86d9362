// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A table as information_schema describes it, and SQL for the rows that a log has of it. Pure.
#pragma once

#include "lib/tools/model/stranded/row_events.h"
#include "lib/tools/model/stranded/sql_text.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

struct TableColumn {
    std::string name;
    std::string type;         ///< "int"
    bool is_unsigned = false; ///< of an integer
    std::string charset = {}; ///< empty for bytes, and for what is no text
    std::size_t octets = 0;   ///< the most that a string can have
    bool is_nullable = false;
    bool is_generated = false;
    std::string full_type = {}; ///< "enum('new','paid')"; as comparable_type() gives it

    bool operator==(const TableColumn&) const = default;
};

struct KeyPart {
    std::size_t column = 0;
    std::size_t prefix = 0; ///< so many characters count; 0: all

    bool operator==(const KeyPart&) const = default;
};

using UniqueKey = std::vector<KeyPart>;

struct ForeignKey {
    std::vector<std::size_t> columns;
    TableName parent;
    std::vector<std::string> parent_columns;
};

struct TableDefinition {
    std::vector<TableColumn> columns = {};
    std::vector<UniqueKey> unique_keys = {}; ///< the primary key first
    std::vector<ForeignKey> foreign_keys = {};
    std::vector<std::size_t> referenced = {}; ///< columns that foreign keys point at
    /// Why a statement would not do just what the log's row did: "has triggers".
    std::string peculiarity = {};

    /// The first unique key without NULL. Null when there is none.
    [[nodiscard]] const UniqueKey* row_key() const;
};

using TableDefinitions = std::map<TableName, TableDefinition>;

/// Every statement below is meant for a session that has run this one. No statement has a backslash
/// of its own.
constexpr std::string_view row_session =
    "SET NAMES utf8mb4, time_zone = '+00:00', sql_mode = "
    "'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'";

/// The session for a change that needs_lax_session().
constexpr std::string_view lax_row_session =
    "SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'";

/// Fails unless the statement before has changed one row, so that the client ends without a commit.
constexpr std::string_view one_row_guard =
    "SET @one_row = (SELECT 1 UNION ALL SELECT 2 FROM DUAL WHERE ROW_COUNT() <> 1)";

/// COLUMN_TYPE without what differs between versions of a server: "int(11)" is "int".
std::string comparable_type(std::string column_type);

std::string sql_name(const TableName& table);

/// Nothing for a value that the log lacks, or whose type is not known well enough.
std::optional<std::string> sql_value(const TableColumn& column, const Cell& cell);

// These need an image with a cell for each column, and a sql_value() of each that is not generated.

/// The row has these values of the key, as the key compares them.
std::string key_condition(const TableDefinition& table, const UniqueKey& key, const RowImage& row);

/// The row has just these values, byte by byte.
std::string image_condition(const TableDefinition& table, const RowImage& row);

/// Changes a row only if that is still as the log had it before. The table has a row_key().
std::string change_statement(const TableDefinition& table, const RowChange& change);

/// True if the change writes the empty value of an ENUM, which a strict sql_mode refuses.
bool needs_lax_session(const TableDefinition& table, const RowChange& change);

} // namespace mmm::model

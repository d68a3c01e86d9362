// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Matches tables with the names of their files in a data directory. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace mmm::model {

/// "schema.table", with both parts spelled as in the data directory: "my@002ddb.orders".
using TableFileNames = std::set<std::string, std::less<>>;

/// The entry of TableFileNames for a file. `stem` lacks the extension, and may name a partition.
std::string table_file_of(std::string_view directory, std::string_view stem);

/// The entry of TableFileNames for a table. Empty for a name with other characters than ASCII,
/// because only the server has their codes.
std::optional<std::string> table_file_named(std::string_view schema, std::string_view table);

/// False only if the table is certainly not among the files.
bool may_have_table(const TableFileNames& files, std::string_view schema, std::string_view table);

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the files in a data directory are, by their names. Pure.
#pragma once

#include "lib/base/result.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// "binlog.000001"
bool is_numbered_log(std::string_view name);

/// A directory of that name in the data directory may have tables that a copy needs.
bool may_be_schema(std::string_view name);

/// "app/orders.ibd": a file of a table of any engine, or the file of a schema.
bool is_table_file(std::string_view path);

/// Such a file of an engine that MySQL's CLONE leaves empty.
bool is_left_out_by_clone(std::string_view path);

/// A file at the top of the data directory that no server makes for its data: a key, a
/// certificate, what SET PERSIST has written, what an operator has left there.
bool belongs_to_host(std::string_view name);

/// One of these without which a server may not start, or not read its tables.
bool is_needed_to_start(std::string_view name);

/// Paths for which is_table_file() holds.
using TableFiles = std::set<std::string>;

/// "app.a, app.b and 3 more"
std::string tables_text(const TableFiles& files);

/// Errors: tool_failed, with the tables of the source that the copy lacks.
Result<> compare_tables(const TableFiles& source, const TableFiles& copy);

/// Returns the tables ("app.log") that mariadb-backup may have copied wrongly, by the file ddl.log
/// in which the server lists the DDL during the copy. The tool repeats the rename or
/// removal of a table that is not InnoDB on its copy, even if the files there are newer ones.
std::vector<std::string> tables_replaced_during_copy(std::string_view ddl_log);

} // namespace mmm::model

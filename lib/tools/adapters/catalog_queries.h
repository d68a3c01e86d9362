// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads definitions from information_schema, as far as the connection's account sees them.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/tools/model/compare/catalog.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::db {

/// What to select from information_schema.COLUMNS for column_in().
constexpr std::string_view column_fields =
    "COLUMN_NAME AS name, DATA_TYPE AS type, COLUMN_TYPE AS whole, CHARACTER_SET_NAME AS charset,"
    " CHARACTER_OCTET_LENGTH AS octets, IS_NULLABLE AS nullable, EXTRA AS extra";

model::TableColumn column_in(const Rows& rows, std::size_t row);

/// Empty for a schema that does not exist. With `tables`, only those are read. Errors: those of a
/// query.
Result<model::Catalog> read_catalog(
    Connection& connection, const std::string& schema, const std::vector<std::string>& tables = {});

/// Reads the table, and passes on INSERT statements of about 1 MB that store the same rows. The
/// session must have run model::exact_session.
Result<> for_each_insert(
    Connection& connection,
    const model::StoredTable& table,
    const std::function<Result<>(std::string)>& take);

/// True for MySQL 5.7.22 and later, which have JSON_STORAGE_SIZE.
bool has_json_sizes(Connection& connection);

} // namespace mmm::db

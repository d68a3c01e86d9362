// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Turns the rows of the source into INSERT statements that store the same bits. The servers' dump
// programs do not: they round FLOAT values, convert text, and leave out a table's history.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/tools/model/compare/catalog.h"

#include <functional>
#include <string_view>
#include <vector>

namespace mmm::site {

/// The tables of the schema mysql that define time zones.
Result<std::vector<model::StoredTable>> read_time_zone_tables(db::Connection& source);

/// Reads all JSON values. Errors: refused, naming the table, if one cannot be copied exactly.
Result<> check_json_values(db::Connection& source, const model::StoredTable& table);

/// Hands statements to `send` that replace the rows of these tables. `source` has run
/// model::exact_session, and is in a transaction. Errors: those of a query and of `send`.
Result<> copy_rows(
    db::Connection& source,
    const std::vector<model::StoredTable>& tables,
    const std::function<Result<>(std::string_view)>& send);

} // namespace mmm::site

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The statements for MEMORY tables, whose rows end with the server.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::db {

// The methods of Server with these names.

Result<bool> has_memory_rows(Connection& connection);
Result<> skip_missing_rows(Connection& connection, bool is_on);
Result<> truncate_memory_tables(
    Connection& connection, bool keeps_filled, const std::function<Result<>()>& when_locked);

/// Runs `write` while MySQL's super_read_only is off. read_only keeps the application out.
Result<> despite_super_read_only(Connection& connection, const std::function<Result<>()>& write);

struct MemoryTable {
    std::string schema;
    std::string name;
    /// For rows. It follows from max_heap_table_size of the session that made or last truncated the
    /// table, and that value is not replicated.
    std::uint64_t room_bytes = 0;
};

Result<std::vector<MemoryTable>> read_memory_table_sizes(Connection& connection);

/// Errors: query_failed if there is no such MEMORY table.
Result<MemoryTable>
read_memory_table_size(Connection& connection, std::string_view schema, std::string_view name);

/// Empties the table, and gives it at least `room_bytes`.
Result<> truncate_with_room(Connection& connection, const MemoryTable& table);

} // namespace mmm::db

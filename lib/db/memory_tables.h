// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The statements for MEMORY tables, whose rows end with the server.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"

#include <functional>

namespace mmm::db {

// The methods of Server with these names.

Result<bool> has_memory_rows(Connection& connection);
Result<> skip_missing_rows(Connection& connection, bool is_on);
Result<> truncate_memory_tables(
    Connection& connection, bool keeps_filled, const std::function<Result<>()>& when_locked);

} // namespace mmm::db

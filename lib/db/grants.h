// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The privileges of the logged-in account.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/rows.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::db {

/// Parses the result of SHOW GRANTS, whose only column is named after the account. Returns
/// "PROCESS" for "GRANT PROCESS ON *.* TO ...", and "SELECT ON performance_schema.*" for a
/// privilege that is not global. Pure.
std::vector<std::string> parse_privileges(const Rows& grants, std::string_view column);

/// Returns the privileges of the connection's account.
Result<std::vector<std::string>> read_privileges(Connection& connection);

} // namespace mmm::db

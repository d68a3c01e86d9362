// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MySQL can log OPTIMIZE TABLE between the XA PREPARE and the XA COMMIT of a transaction on that
// table. A replica then waits forever for the table's metadata lock.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/rows.h"

#include <optional>
#include <string>
#include <string_view>

namespace mmm::db {

struct BlockedOptimize {
    std::string session; ///< of the applier thread
    std::string gtid;

    bool operator==(const BlockedOptimize&) const = default;
};

/// Finds an applier thread whose OPTIMIZE TABLE waits for a metadata lock. `owned` is the value of
/// gtid_owned. Pure.
std::optional<BlockedOptimize> blocked_optimize_in(const Rows& sessions, std::string_view owned);

/// Empty unless the lock is that of a prepared XA transaction.
Result<std::optional<BlockedOptimize>> find_blocked_optimize(Connection& connection);

/// Commits an empty transaction in place of the statement, which changes no rows anyway.
Result<> skip_optimize(Connection& connection, const BlockedOptimize& blocked);

} // namespace mmm::db

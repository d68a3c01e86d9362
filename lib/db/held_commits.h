// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Holds commits for a moment, using the server's group commit delay, and finds the transactions
// that have not reached their commit yet. A held commit has already passed the read_only check, so
// it succeeds even if the server becomes read-only meanwhile.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/server_activity.h"

#include <chrono>
#include <string_view>
#include <vector>

namespace mmm::db {

/// Parses the output of SHOW ENGINE INNODB STATUS. Pure.
model::ShortTransactions short_transactions_in(std::string_view status);
std::vector<model::UnfinishedTransaction> unfinished_transactions_in(std::string_view status);

/// These implement the methods of Server with the same names.
Result<model::ShortTransactions> read_short_transactions(Connection& connection);
Result<std::vector<model::UnfinishedTransaction>>
read_unfinished_transactions(Connection& connection);
Result<> hold_commits(Connection& connection, std::chrono::milliseconds time);
Result<> refuse_new_writers(Connection& connection);
Result<> release_commits(Connection& connection);

} // namespace mmm::db

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Holding commits for a moment, by the servers' own delay for group commits, and seeing which
// transactions have not reached theirs. A held commit has passed the check of read_only, so it
// succeeds although the server is closed meanwhile.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/server_activity.h"

#include <chrono>
#include <string_view>

namespace mmm::db {

/// By the text of SHOW ENGINE INNODB STATUS. Pure.
model::ShortTransactions short_transactions_in(std::string_view status);

/// These do what the functions of Server say.
Result<model::ShortTransactions> read_short_transactions(Connection& connection);
Result<> hold_commits(Connection& connection, std::chrono::milliseconds time);
Result<> refuse_new_writers(Connection& connection);
Result<> release_commits(Connection& connection);

} // namespace mmm::db

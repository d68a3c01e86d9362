// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Handles a transaction that arrived incomplete because the source was lost while sending it. If
// the applier has workers (the default from MySQL 8.0.27 on), STOP REPLICA waits a minute for the
// rest.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/mysql_dialect.h"

namespace mmm::db {

/// Kills the threads of an applier that waits inside such a transaction. This rolls the transaction
/// back; no client was told that it committed. Does nothing to any other applier. Also does nothing
/// without GTIDs or with a second channel, where killing a worker could do harm.
Result<> give_up_cut_transaction(Connection& connection, const MysqlDialect& dialect);

} // namespace mmm::db

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A transaction whose end never came, because its source was lost while it was sent. When the
// applier has workers, as it has by default from MySQL 8.0.27 on, STOP REPLICA waits a minute for
// that end.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/mysql_dialect.h"

namespace mmm::db {

/// Ends the threads of an applier that waits within such a transaction, which rolls that
/// transaction back; no client was told of it. Does nothing to any other applier, nor without GTID
/// or with a second channel, where an ended worker could do harm.
Result<> give_up_cut_transaction(Connection& connection, const MysqlDialect& dialect);

} // namespace mmm::db

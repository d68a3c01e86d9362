// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads how MariaDB's commits have ended their wait for a replica.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/server/server_activity.h"

namespace mmm::db {

/// Takes the same time with any number of sessions. Errors: unsupported on MySQL.
Result<model::CommitCounters> read_commit_counters(Connection& connection);

/// MariaDB's second port for clients; 0 if it has none.
Result<unsigned> read_extra_port(Connection& connection);

} // namespace mmm::db

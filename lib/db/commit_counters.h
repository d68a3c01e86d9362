// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads how many replicas acknowledge, and how MariaDB's commits have ended their wait for one.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/server/server_activity.h"

namespace mmm::db {

/// On MariaDB this takes the same time with any number of sessions.
Result<model::CommitCounters> read_commit_counters(Connection& connection);

/// MariaDB's second port for clients; 0 if it has none, and on MySQL.
Result<unsigned> read_extra_port(Connection& connection);

} // namespace mmm::db

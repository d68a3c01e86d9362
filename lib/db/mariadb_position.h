// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The GTID position from which a MariaDB replica resumes replication.
#pragma once

#include "lib/db/connection.h"
#include "lib/db/server.h"

#include <string>
#include <vector>

namespace mmm::db {

/// Sets gtid_slave_pos for that source. Replication must be stopped.
Result<> set_position(Connection& connection, const Source& source);

/// Call right after a server start. Crash recovery may have rolled back the server's own
/// transactions after they had come back over the replication ring. This stops counting them as
/// applied, so that replication fetches them again, whoever starts it.
Result<> forget_taken_back(Connection& connection, const std::vector<std::string>& gtids);

/// Server::count_logged_as_applied().
Result<> count_logged_as_applied(Connection& connection);

} // namespace mmm::db

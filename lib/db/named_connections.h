// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps a site's named replication connections working on MariaDB, where the settings that the
// agent's own link needs are global.
#pragma once

#include "lib/db/connection.h"

#include <string>

namespace mmm::db {

/// Runs a statement that the server refuses while any replication runs. Named connections are
/// stopped for the statement, and then resume where they were.
Result<> execute_without_replication(Connection& connection, const std::string& statement);

/// Turns gtid_ignore_duplicates on if a named connection has received anything. Its transactions go
/// round the replication ring and come back over the default link. With gtid_strict_mode that link
/// would stop at the second copy.
Result<> pass_over_copies_of_feeds(Connection& connection);

/// Sets whether receivers send semi-sync acknowledgements. They never do while a named connection
/// receives (SemiSync::has_other_receivers). A receiver that runs during the change misreads the
/// next event.
Result<> set_receipts(Connection& connection, bool is_on);

/// Server::read_named_appliers() and Server::start_named_applier().
Result<std::vector<std::string>> read_named_appliers(Connection& connection);
Result<> start_named_applier(Connection& connection, const std::string& name);

} // namespace mmm::db

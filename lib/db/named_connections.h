// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps the named replication connections of a site going on MariaDB, where the settings that the
// agent's own link needs are those of the whole server.
#pragma once

#include "lib/db/connection.h"

#include <string>

namespace mmm::db {

/// For statements that the server refuses while any replication runs. Named connections are stopped
/// for the statement, and go on where they stood.
Result<> execute_without_replication(Connection& connection, const std::string& statement);

/// What a named connection feeds in goes round the ring, and comes back by the default link. With
/// gtid_strict_mode that link would stop at the second copy.
Result<> pass_over_copies_of_feeds(Connection& connection);

/// Sets whether receivers acknowledge: never while a named connection receives, see
/// SemiSync::has_other_receivers. A receiver that runs during the change misreads the next event.
Result<> set_receipts(Connection& connection, bool is_on);

} // namespace mmm::db

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Does what a new client does, and reads how clients log in.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/host/client_tries.h"
#include "lib/model/host/ways_in.h"

#include <string>

namespace mmm::db {

/// What a try does after its login.
struct TryWork {
    /// Asks for the lock of a write, and changes nothing. For an account that may not write.
    bool begins_write = false;
    std::string database = {};
    /// Runs with autocommit, and only on the server `server_id`.
    std::string statement = {};
    std::string server_id = {};
};

model::ClientTry try_as_client(Result<Connection> connection, const TryWork& work);

Result<model::WaysIn> read_ways_in(Connection& connection);

} // namespace mmm::db

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When the passwords of some accounts, and the server's certificate, expire.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/host/expiry.h"

#include <string>
#include <vector>

namespace mmm::db {

struct ServerExpiries {
    std::vector<model::Expiry> expiries;
    /// Another text after each change of these accounts, or of the certificate. No secret is in it.
    std::string digest;
    /// Why the dates of passwords are unknown on a server that lets passwords expire; else empty.
    std::string unread;
};

Result<ServerExpiries> read_expiries(Connection& connection, const std::vector<std::string>& users);

} // namespace mmm::db

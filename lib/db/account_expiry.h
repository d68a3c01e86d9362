// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Expiry dates of account passwords and of the server's certificate.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/host/expiry.h"

#include <string>
#include <vector>

namespace mmm::db {

struct ServerExpiries {
    std::vector<model::Expiry> expiries;
    /// Changes whenever these accounts or the certificate change. Contains no secret.
    std::string digest;
    /// Why the passwords' dates could not be read on a server that expires passwords; else empty.
    std::string unread;
    /// Changes with each statement about any account.
    std::string statements = {};
};

Result<ServerExpiries> read_expiries(Connection& connection, const std::vector<std::string>& users);

} // namespace mmm::db

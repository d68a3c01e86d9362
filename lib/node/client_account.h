// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// An ordinary account like the application's, from the group [client] of an option file.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"

#include <string>

namespace mmm::mysql {

struct ClientAccount {
    db::Account account;
    std::string database;
    /// Only its TLS settings, as the file has them.
    db::Endpoint endpoint;
    std::string host;
    std::string port;
    std::string statement;
    std::string public_key_file;
};

/// A group [client-RESOURCE] wins. Errors: those of config::read_secret_option_file().
Result<ClientAccount>
read_client_account(const std::string& file, const std::string& resource = {});

} // namespace mmm::mysql

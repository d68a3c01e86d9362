// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The command-line client and the reader of binary logs, of the local server's own version.
#pragma once

#include "lib/base/result.h"
#include "lib/copies/local_server.h"

#include <string>
#include <vector>

namespace mmm::copies {

struct ClientPrograms {
    std::string client;     ///< mariadb, mysql
    std::string log_reader; ///< mariadb-binlog, mysqlbinlog
};

/// Errors: missing_software.
Result<ClientPrograms> find_client_programs(const LocalServer& server);

/// The first of these programs that is installed, beside the server's own program first: several
/// series may be on one host. Empty when none is.
std::string find_program(const LocalServer& server, const std::vector<std::string>& names);

} // namespace mmm::copies

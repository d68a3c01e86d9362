// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pointing a MySQL replica at its source.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/mysql_dialect.h"
#include "lib/db/server.h"

#include <string>

namespace mmm::db {

/// The options that point a replica at its source. Strings are already quoted for SQL.
struct SourceOptions {
    std::string address;
    unsigned port = 3306;
    std::string user;
    std::string password;
    bool tls = false;
    bool at_once = false; ///< true removes a replication delay; false keeps it
    /// The source's binlog file and position to resume from. Without a file, GTIDs are used.
    std::string log_file = "";
    std::uint64_t log_position = 0;
    std::string tls_files = ""; ///< tls_file_options()
    /// If true, options that the server refuses while the applier runs are left out.
    bool is_for_receiver = false;
};

/// The server keeps every option that the statement does not name (manual, "CHANGE REPLICATION
/// SOURCE TO Statement"), so a site's delay, bind address and ciphers stay. The receiver retries
/// the connection every second, for ever. Pure.
std::string change_source_statement(const MysqlDialect& dialect, const SourceOptions& options);

/// Server::set_source(). Errors: refused when GTIDs are off and Source::place is empty.
Result<> point_at_source(Connection& connection, const MysqlDialect& dialect, const Source& source);

} // namespace mmm::db

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads and writes a site's own settings of a replication link, for both MySQL and MariaDB.
#pragma once

#include "lib/db/connection.h"
#include "lib/db/rows.h"
#include "lib/db/server.h"
#include "lib/model/server/server_facts.h"

#include <string>
#include <string_view>

namespace mmm::db {

/// Builds ServerFacts::skips_missing_rows from the server's variables.
bool skips_missing_rows(const Rows& variables);

/// Builds ReplicationLink::filter from a row of the replica status and the server's variables.
std::string parse_filter(const Rows& status, std::size_t row, const Rows& variables);

/// Builds ReplicationLink::tls. `source` is the prefix of the column names: "Master" or "Source".
model::TlsFiles parse_tls(const Rows& status, std::size_t row, std::string_view source);

/// Returns the files for a link to this source: those that it names, else the cluster's authority
/// if the source has shown a certificate of it. Empty files are to replace those of an earlier
/// link. Nothing if this host has no TLS files at all. A replica outside the cluster gets only the
/// files that `source` names.
std::optional<model::TlsFiles> tls_files_for(const Source& source);

/// Returns the options with which the server's present link gets tls_files_for() its source; empty
/// if it has files of the site's.
std::string renewed_tls_options(
    Server& server, const Connection& connection, std::string_view prefix, const Account& account);

/// Returns the TLS file options for CHANGE MASTER or CHANGE REPLICATION SOURCE, each with ", " in
/// front. `prefix` is "MASTER_" or "SOURCE_".
std::string tls_file_options(
    const Connection& connection, std::string_view prefix, const model::TlsFiles& files);

} // namespace mmm::db

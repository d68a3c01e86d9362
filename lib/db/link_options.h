// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What both families show and take of a site's own settings of a replication link.
#pragma once

#include "lib/db/connection.h"
#include "lib/db/rows.h"
#include "lib/model/server/server_facts.h"

#include <string>
#include <string_view>

namespace mmm::db {

/// ReplicationLink::filter of a row of a replica's status, and of the server's variables.
std::string parse_filter(const Rows& status, std::size_t row, const Rows& variables);

/// ReplicationLink::tls. `source` begins the names of the columns: "Master" or "Source".
model::TlsFiles parse_tls(const Rows& status, std::size_t row, std::string_view source);

/// Options of a statement that changes the source, each with ", " in front. `prefix` is "MASTER_"
/// or "SOURCE_".
std::string tls_file_options(
    const Connection& connection, std::string_view prefix, const model::TlsFiles& files);

} // namespace mmm::db

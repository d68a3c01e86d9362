// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The statements and names that differ between MySQL versions. Pure.
// Between 8.0.22 and 8.4 the words master and slave gave way to source and replica. Each version
// accepts only some of the forms, and a removed statement is never tried (MySQL Reference Manual of
// each major version, "SQL Statements" and "Features Removed").
#pragma once

#include "lib/model/server/server_version.h"

#include <compare>
#include <optional>
#include <string_view>

namespace mmm::db {

/// The statements and names of one version.
struct MysqlDialect {
    std::string_view show_replica_status;
    std::string_view show_binlog_status;
    std::string_view replica;         ///< in START, STOP and RESET: "REPLICA"
    std::string_view variable_prefix; ///< of the applier's variables: "replica_"
    /// Suffix of replication statements, which otherwise affect all channels: " FOR CHANNEL ''"
    std::string_view own_channel;
    std::string_view change_source; ///< "CHANGE REPLICATION SOURCE TO"
    std::string_view source_option; ///< prefix of its options: "SOURCE_"

    std::string_view source_column;  ///< prefix of status columns: "Source"
    std::string_view replica_column; ///< "Replica"

    /// SQL function that takes a GTID set and seconds. In every version 0 means success.
    std::string_view wait_for_gtids;
    /// SQL function that takes a binlog file, a position and seconds.
    std::string_view wait_for_place;
    /// True if both functions accept fractional seconds. Otherwise a fraction becomes 0, which
    /// means for ever.
    bool waits_for_fractions = false;

    std::string_view log_updates;       ///< variable: replicated transactions are logged
    bool has_super_read_only = false;   ///< blocks writes of administrators too
    bool has_public_key_option = false; ///< a replica can request the source's public key to log in
    bool has_filter_table = false;      ///< performance_schema.replication_applier_global_filters
    /// True if the thread that reads acknowledgements holds its lock while it waits, and retakes it
    /// at once (MySQL bug 89370). Switching semi-sync off needs that lock, and blocks all logins
    /// meanwhile, for one or many seconds.
    bool stalls_at_end_of_semi_sync = false;

    /// The statements that load semi-synchronous replication.
    std::string_view load_semi_sync;
};

/// Supports 5.6 and later. Unknown newer versions are treated like the newest known one.
MysqlDialect mysql_dialect(const model::ServerVersion& version);

/// Returns MysqlDialect::own_channel for a MySQL or MariaDB version string.
std::string_view own_channel_of(std::string_view version);

} // namespace mmm::db

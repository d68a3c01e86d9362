// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Parses MySQL's query results, with the names that each version uses. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/db/mysql_dialect.h"
#include "lib/db/rows.h"
#include "lib/model/server/server_facts.h"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::db {

/// The query results that ServerFacts is built from, one per statement.
struct MysqlAnswers {
    Rows variables;      ///< one row: server_id, server_uuid, read_only, gtid_mode, gtid_executed
    Rows replica_status; ///< SHOW REPLICA STATUS; no row when nothing is set up
    Rows binlog_status;  ///< SHOW BINARY LOG STATUS; no row without a binary log
    Rows semi_sync;      ///< SHOW GLOBAL VARIABLES LIKE 'rpl_semi_sync%'; no row without plugins
};

/// Errors: malformed_input for a GTID set that cannot be read.
Result<model::ServerFacts> parse_mysql_facts(
    const std::string& version, const MysqlDialect& dialect, const MysqlAnswers& answers);

/// The names of a server's semi-sync variables. From 8.0.26 until 8.4 both generations of plugins
/// exist, and the names depend on which one is loaded.
struct SemiSyncNames {
    std::string source;  ///< name prefix: "rpl_semi_sync_source"; empty if the plugin is not loaded
    std::string replica; ///< "rpl_semi_sync_replica"

    /// The variable that makes commits wait even while no replica is connected.
    [[nodiscard]] std::string wait_without_replica() const;
};

/// Parses the result of SHOW GLOBAL VARIABLES LIKE 'rpl_semi_sync%'.
SemiSyncNames semi_sync_names(const Rows& variables);

/// Parses the same result. Fills in only the settings, not the current status.
model::SemiSync parse_mysql_semi_sync(const Rows& variables);

/// Parses the result of SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync%'.
void parse_mysql_semi_sync_status(const Rows& status, model::SemiSync& semi_sync);

/// The row of the replication channel without a name, the only one the agent uses.
std::optional<std::size_t> default_channel(const Rows& replica_status);

/// Adds the filters in a replica's status to `settings`, under the names of their server options.
void add_filters(
    const Rows& replica_status, std::map<std::string, std::string, std::less<>>& settings);

/// Returns one value from the result of SHOW VARIABLES or SHOW STATUS. Empty if it is not there.
std::string variable_value(const Rows& variables, std::string_view name);

/// The named channels whose receivers run.
std::vector<std::string>
receiving_channels(const Rows& replica_status, const MysqlDialect& dialect);

} // namespace mmm::db

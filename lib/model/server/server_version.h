// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The version of a server, and what it can do. Code asks for a capability by its name; only the
// table in server_version.cpp knows the numbers. Pure.
#pragma once

#include "lib/model/server/server_facts.h"

#include <compare>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

enum class Capability {
    supported, ///< mmm-ha can manage the server

    // Replication
    acknowledgement_thread,      ///< a thread of its own reads the acknowledgements of semi-sync
    fair_acknowledgement_thread, ///< that thread lets others have its lock (bug 89370)
    receiver_changes_alone,      ///< the source can be changed while the applier runs
    wait_for_executed_gtids,     ///< WAIT_FOR_EXECUTED_GTID_SET()
    group_commit_delay,          ///< commits can be made to wait for each other
    gtids_without_binary_log,    ///< the server starts with GTIDs and no binary log
    channels,                    ///< FOR CHANNEL
    online_filters,              ///< replication filters can be changed without a restart
    crash_safe_workers,          ///< parallel appliers go on after a crash
    workers_for_mixed_engines,   ///< no error 1950 when a transaction mixes engines
    crash_safe_xa,               ///< crash recovery finishes XA statements as the log has them
    write_sets,             ///< the binary log can tell which transactions change the same rows
    write_sets_by_default,  ///< it always does, and workers keep the order of commits
    aborts_at_binlog_error, ///< binlog_error_action is ABORT_SERVER by default
    places_in_tables,       ///< a replica keeps its positions in tables by default
    filter_table,           ///< performance_schema.replication_applier_global_filters
    source_public_key,      ///< a replica can ask for its source's public key
    gtids_stored_with_data, ///< InnoDB knows which transactions it has committed
    fractional_waits,       ///< waits take fractions of seconds; not tried on older MySQL
    certificate_proved_by_password, ///< a replica verifies a self-made certificate
    purge_waits_for_replicas,       ///< slave_connections_needed_for_purge

    // The words that have replaced master and slave in MySQL
    replica_statements,        ///< START REPLICA, SHOW REPLICA STATUS, SHOW REPLICAS
    change_replication_source, ///< CHANGE REPLICATION SOURCE TO
    replica_variables,         ///< log_replica_updates, SOURCE_POS_WAIT(), semisync_source.so
    binary_log_statements,     ///< SHOW BINARY LOG STATUS, RESET BINARY LOGS AND GTIDS

    // Accounts
    super_read_only,       ///< administrators can be kept from writing
    long_user_names,       ///< more than 16 characters
    alter_user,            ///< ALTER USER ... IDENTIFIED BY, SHOW CREATE USER
    password_expiry,       ///< PASSWORD EXPIRE NEVER
    dynamic_privileges,    ///< the privileges into which MySQL has split SUPER
    roles_as_accounts,     ///< roles are rows of mysql.user like any account
    caching_sha2_password, ///< the default plugin for passwords
    grant_needs_account,   ///< GRANT neither creates an account nor sets a password
    any_definer_privilege, ///< SET_ANY_DEFINER in place of SET_USER_ID
    native_password_off,   ///< mysql_native_password is not loaded by default
    hexadecimal_hashes,    ///< print_identified_with_as_hex
    public_role,           ///< GRANT ... TO PUBLIC
    narrow_super,          ///< SUPER no longer includes the privileges with names of their own

    // Tables and copies
    generated_columns,     ///< GENERATION_EXPRESSION in information_schema
    data_dictionary,       ///< MySQL's catalogue is in InnoDB, and its DDL is atomic
    unicode_9_collations,  ///< utf8mb4 has a new default collation
    column_statistics,     ///< mysqldump asks for histograms
    clone,                 ///< the plugin CLONE
    data_of_later_patches, ///< the server starts on the data of a later patch release
    clone_between_patches, ///< CLONE works between the releases of a major version
    history_inserts,       ///< the history of a system-versioned table can be loaded
    timestamps_until_2106, ///< current rows of such a table have a later end

    count ///< the number of capabilities
};

/// The major version of a ServerVersion: "mariadb-10.11".
struct ServerSeries {
    ServerFamily family = ServerFamily::mariadb;
    int major = 0;
    int minor = 0;

    /// True if every stable release of the series has it, so that the answer is safe for any of
    /// them.
    [[nodiscard]] bool has(Capability capability) const;

    /// True if the last releases of the series have it.
    [[nodiscard]] bool gains(Capability capability) const;

    /// "mysql-9.7"
    [[nodiscard]] std::string to_text() const;

    auto operator<=>(const ServerSeries&) const = default;
};

struct ServerVersion {
    ServerFamily family = ServerFamily::mariadb;
    int major = 0;
    int minor = 0;
    int patch = 0;

    /// Parses what a server reports: "10.11.6-MariaDB", "8.0.36-28". Empty for other text.
    static std::optional<ServerVersion> parse(std::string_view text);

    /// Versions that are newer than the table can do what its newest can.
    [[nodiscard]] bool has(Capability capability) const;

    [[nodiscard]] ServerSeries series() const { return {family, major, minor}; }

    auto operator<=>(const ServerVersion&) const = default;
};

/// These three take the text that a server reports. Other text has no series and no capability.
bool is_mariadb(std::string_view version);
bool version_has(std::string_view version, Capability capability);
std::optional<ServerSeries> series_of_version(std::string_view version);

} // namespace mmm::model

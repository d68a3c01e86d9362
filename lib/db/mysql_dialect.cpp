// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mysql_dialect.h"

namespace mmm::db {

MysqlDialect mysql_dialect(const model::ServerVersion& version)
{
    using model::Capability;
    const bool says_replica = version.has(Capability::replica_statements);
    const bool changes_source = version.has(Capability::change_replication_source);
    const bool has_replica_variables = version.has(Capability::replica_variables);
    MysqlDialect dialect;
    dialect.show_replica_status = says_replica ? "SHOW REPLICA STATUS" : "SHOW SLAVE STATUS";
    dialect.source_column = says_replica ? "Source" : "Master";
    dialect.replica_column = says_replica ? "Replica" : "Slave";
    dialect.replica = says_replica ? "REPLICA" : "SLAVE";
    dialect.show_binlog_status = version.has(Capability::binary_log_statements)
                                     ? "SHOW BINARY LOG STATUS"
                                     : "SHOW MASTER STATUS";
    dialect.own_channel = version.has(Capability::channels) ? " FOR CHANNEL ''" : "";
    dialect.change_source = changes_source ? "CHANGE REPLICATION SOURCE TO" : "CHANGE MASTER TO";
    dialect.source_option = changes_source ? "SOURCE_" : "MASTER_";
    dialect.wait_for_gtids = version.has(Capability::wait_for_executed_gtids)
                                 ? "WAIT_FOR_EXECUTED_GTID_SET"
                                 : "WAIT_UNTIL_SQL_THREAD_AFTER_GTIDS";
    dialect.wait_for_place = has_replica_variables ? "SOURCE_POS_WAIT" : "MASTER_POS_WAIT";
    dialect.waits_for_fractions = version.has(Capability::fractional_waits);
    dialect.log_updates = has_replica_variables ? "log_replica_updates" : "log_slave_updates";
    dialect.variable_prefix = has_replica_variables ? "replica_" : "slave_";
    dialect.has_super_read_only = version.has(Capability::super_read_only);
    dialect.has_public_key_option = version.has(Capability::source_public_key);
    dialect.has_filter_table = version.has(Capability::filter_table);
    dialect.stalls_at_end_of_semi_sync = version.has(Capability::acknowledgement_thread) &&
                                         !version.has(Capability::fair_acknowledgement_thread);
    dialect.load_semi_sync =
        has_replica_variables ? "INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so'; "
                                "INSTALL PLUGIN rpl_semi_sync_replica SONAME 'semisync_replica.so'"
                              : "INSTALL PLUGIN rpl_semi_sync_master SONAME 'semisync_master.so'; "
                                "INSTALL PLUGIN rpl_semi_sync_slave SONAME 'semisync_slave.so'";
    return dialect;
}

std::string_view own_channel_of(std::string_view version)
{
    const auto parsed = model::ServerVersion::parse(version);
    return parsed ? mysql_dialect(*parsed).own_channel : std::string_view();
}

} // namespace mmm::db

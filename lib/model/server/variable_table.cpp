// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/variable_table.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/filters.h"
#include "lib/model/server/server_version.h"

#include <array>
#include <utility>

namespace mmm::model {

namespace {

using enum Treatment;

constexpr bool watched = true;

bool is_known_to_lack(const SeenVariable& seen, Capability capability)
{
    return seen.series && !seen.series->has(capability);
}

bool is_on(const SeenVariable& seen)
{
    return parse_boolean(seen.value).value_or(false);
}

bool is_off(const SeenVariable& seen)
{
    return !is_on(seen);
}

bool is_set(const SeenVariable& seen)
{
    return !seen.value.empty();
}

/// Also of a number with a fraction: "0.000000".
bool is_not_zero(const SeenVariable& seen)
{
    return seen.value.find_first_not_of("0.") != std::string_view::npos;
}

bool is_zero(const SeenVariable& seen)
{
    return seen.value == "0";
}

std::uint64_t whole_number(std::string_view text)
{
    return parse_number<std::uint64_t>(text).value_or(0);
}

std::string_view other_variable(const SeenVariable& seen, std::string_view name)
{
    const auto found = seen.all.find(name);
    return found == seen.all.end() ? std::string_view() : found->second;
}

bool has_parallel_workers(const SeenVariable& seen)
{
    return whole_number(other_variable(seen, "slave_parallel_workers")) > 1 ||
           whole_number(other_variable(seen, "replica_parallel_workers")) > 1;
}

bool is_mysql_server(const SeenVariable& seen)
{
    return seen.series && seen.series->family == ServerFamily::mysql;
}

bool skips_rows(const SeenVariable& seen)
{
    const bool is_for_refill = seen.name.ends_with("_exec_mode") &&
                               (other_variable(seen, "init_slave").starts_with(refill_mark) ||
                                other_variable(seen, "init_replica").starts_with(refill_mark));
    return !is_for_refill && !skipping_of_rows(seen.name, seen.value).empty();
}

constexpr std::string_view set_on = "set {}=ON in my.cnf";
constexpr std::string_view remove_it = "remove it from my.cnf";
constexpr std::string_view remove_filter = "remove the filter from my.cnf";
constexpr std::string_view replication_filters =
    "replicate_do_db replicate_ignore_db replicate_do_table replicate_ignore_table "
    "replicate_wild_do_table replicate_wild_ignore_table replicate_rewrite_db";
constexpr std::string_view skipping_settings =
    "slave_skip_errors slave_exec_mode replicate_events_marked_for_skip";
constexpr std::string_view remove_and_clone =
    "remove {} from my.cnf, restart the server, and rebuild the host with mmm_clone unless you "
    "have compared its data";

// clang-format off
constexpr auto variable_rules = std::to_array<VariableRule>({
    {"log_bin", refused, "without a binary log no other host can replicate from this one",
     is_off, "OFF", "set {} in my.cnf", watched},
    {"log_slave_updates", refused, "replicated transactions must be in the binary log to be passed on",
     is_off, "OFF", set_on, watched},
    {"gtid_strict_mode", refused, "diverging transactions would go unnoticed",
     [](const SeenVariable& seen) { return is_off(seen) && !is_mysql_server(seen); }, "OFF", set_on, watched},
    {"gtid_mode", refused, "transactions with and without GTID mix",
     [](const SeenVariable& seen) { return is_mysql_server(seen) && seen.value != "ON" && seen.value != "OFF"; },
     "neither ON nor OFF", "set it to ON on all hosts", watched},
    {"slave_parallel_workers", refused, "MySQL 5.6 may not be able to replicate any more after a crash",
     [](const SeenVariable& seen) { return is_known_to_lack(seen, Capability::crash_safe_workers) && is_not_zero(seen); },
     "above 0 on 5.6", "set {}=0 in my.cnf", watched},
    {"enforce_gtid_consistency", refused, "statements that are unsafe with GTIDs would be accepted",
     [](const SeenVariable& seen) { return is_off(seen) && other_variable(seen, "gtid_mode") == "ON"; },
     "not ON, with GTIDs", set_on, watched},
    {"server_id", refused, "replication needs a non-zero server_id",
     is_zero, "0, or that of another host", "give each host its own server_id", watched},
    {"server_uuid", refused, "two hosts would take each other's transactions for their own",
     nullptr, "that of another host"},
    {"binlog_format", refused, "statements may give different results on replicas",
     [](const SeenVariable& seen) { return to_lower(seen.value) == "statement"; },
     "STATEMENT", "set {}=ROW (or MIXED) in my.cnf", watched},
    {"sync_binlog innodb_flush_log_at_trx_commit", refused, "a crash of the host can lose committed transactions",
     [](const SeenVariable& seen) { return seen.value != "1"; }, "not 1", "set {}=1 in my.cnf", watched},
    {"innodb_flush_method", refused, "InnoDB does not sync its files, so a crash of the host loses commits",
     [](const SeenVariable& seen) { return seen.value == "nosync" || seen.value == "littlesync"; },
     "nosync, littlesync", remove_it, watched},
    {"innodb_support_xa", refused, "after a crash InnoDB and the binary log may have different transactions",
     is_off, "OFF", set_on, watched},
    {"innodb_read_only", refused, "the server can neither replicate nor take writes", is_on, "ON", remove_it, watched},
    {"innodb_force_recovery", refused, "the server is in InnoDB's emergency mode, and may refuse writes",
     is_not_zero, "above 0", remove_it, watched},
    {"transaction_read_only tx_read_only", refused, "as the writer this server would refuse the application's writes",
     [](const SeenVariable& seen) { // a switchover sets it on the writer for a moment
         return is_on(seen) && seen.is_master && other_variable(seen, "read_only") != "OFF" &&
                (seen.name != "tx_read_only" || !seen.all.contains("transaction_read_only")); },
     "ON on a master", "remove it from my.cnf, and SET GLOBAL {}=OFF"},
    {replication_filters, refused, "a host with replication filters cannot become the writer",
     [](const SeenVariable& seen) { return seen.is_master && is_set(seen); }, "set on a master", remove_filter},
    {replication_filters, warned, "a slave with replication filters sends no semi-sync acknowledgements, and no host fetches missing transactions from it",
     [](const SeenVariable& seen) { return !seen.is_master && !filter_of_data(seen.name, seen.value).empty(); },
     "set on a slave"},
    {skipping_settings, refused, "the replication SQL thread skips rows without an error, so this host cannot become the writer without data loss",
     [](const SeenVariable& seen) { return seen.is_master && skips_rows(seen); },
     "able to skip a row, on a master", remove_and_clone},
    {skipping_settings, warned, "the replication SQL thread skips rows without an error, so this slave sends no semi-sync acknowledgements, and no host fetches missing transactions from it",
     [](const SeenVariable& seen) { return !seen.is_master && skips_rows(seen); },
     "able to skip a row, on a slave", remove_and_clone},
    {"binlog_do_db binlog_ignore_db", refused,
     "changes that the binary log leaves out are missing on all replicas, and replication stops when a later change needs them",
     is_set, "set", remove_filter},
    {"binlog_storage_engine", refused, "a binary log in InnoDB supports neither binlog positions for replicas nor semi-synchronous replication",
     [](const SeenVariable& seen) { return to_lower(seen.value) == "innodb"; }, "innodb", remove_it},
    {"slave_connections_needed_for_purge", refused,
     "nobody replicates from this host, so its binary log never expires, and fills the disk",
     [](const SeenVariable& seen) { return (!seen.is_master || seen.may_lack_replica) && is_not_zero(seen); },
     "above 0 on a slave, in a standby, or with three masters", "set {}=0 in my.cnf"},
    {"relay_log_info_repository", refused, "without GTID this replica executes transactions a second time after a crash",
     [](const SeenVariable& seen) { return seen.value == "FILE" && other_variable(seen, "gtid_mode") == "OFF"; },
     "FILE, without GTIDs", "set {}=TABLE and master_info_repository=TABLE in my.cnf", watched},
    {"relay_log_recovery", refused, "without GTID this replica stops at a relay log that a crash has damaged (error 1594)",
     [](const SeenVariable& seen) { return is_off(seen) && other_variable(seen, "gtid_mode") == "OFF"; },
     "OFF, without GTIDs", set_on, watched},
    {"auto_increment_increment auto_increment_offset", refused, "generated keys could collide after a failover",
     nullptr, "such that two masters generate the same keys"},
    {"skip_networking port", refused, "no replica reaches the server", nullptr, "such that a login at the host's address fails"},

    {"slave_net_timeout", warned, "a replica needs this many seconds to notice that its source is gone",
     [](const SeenVariable& seen) { return whole_number(seen.value) > 10; }, "above 10", "set {}=4 in my.cnf"},
    {"slave_preserve_commit_order", warned,
     "the hosts log transactions in different orders, so without GTID a slave may need mmm_clone after a move of the writer",
     [](const SeenVariable& seen) { return is_off(seen) && other_variable(seen, "gtid_mode") == "OFF" && has_parallel_workers(seen); },
     "OFF, with parallel workers and without GTIDs", "set slave_parallel_workers=0 in my.cnf"},
    {"bind_address", warned, "the server does not answer at the writer and reader addresses that this host gets",
     [](const SeenVariable& seen) { return is_set(seen) && seen.value != "*" && seen.value != "0.0.0.0" && seen.value != "::"; },
     "one address", "set {}=* in my.cnf"},
    {"rpl_semi_sync_master_wait_for_slave_count", warned,
     "commits wait while fewer replicas than this are connected, for example after a failover; the agent sets 1 at a promotion",
     [](const SeenVariable& seen) { return seen.is_master && seen.value != "1"; },
     "above 1", "remove it from my.cnf, and SET GLOBAL {}=1", watched},
    {"binlog_error_action", refused, "after an error of its disk the server commits without a binary log, and no replica gets the writes",
     [](const SeenVariable& seen) { return seen.value == "IGNORE_ERROR" && !is_known_to_lack(seen, Capability::aborts_at_binlog_error); },
     "IGNORE_ERROR, from 5.7 on", "set {}=ABORT_SERVER in my.cnf", watched},
    {"slave_type_conversions", refused, "the replication SQL thread truncates values that do not fit a column, without an error",
     [](const SeenVariable& seen) { return seen.value.contains("ALL_LOSSY"); },
     "ALL_LOSSY", "remove ALL_LOSSY when the tables are the same on all hosts", watched},
    {"slave_run_triggers_for_rbr", refused, "triggers of this replica can change rows that the writer has not changed",
     [](const SeenVariable& seen) { return seen.is_master && seen.value != "NO"; }, "not NO on a master", remove_it, watched},
    {"relay_log_space_limit", warned, "when the replication SQL thread lags, the I/O thread pauses at this limit and sends no semi-sync acknowledgements",
     is_not_zero, "above 0", remove_it, watched},
    {"read_binlog_speed_limit", warned, "this limit also slows down commits that wait for this replica",
     is_not_zero, "above 0", remove_it, watched},
    {"slave_max_statement_time", warned, "replication stops at a statement that takes longer",
     is_not_zero, "above 0", remove_it, watched},
    {"slave_max_allowed_packet", warned, "replication stops at a row that the writer's max_allowed_packet allows",
     [](const SeenVariable& seen) { return whole_number(seen.value) < whole_number(other_variable(seen, "max_allowed_packet")); },
     "below max_allowed_packet", remove_it, watched},
    {"slave_transaction_retries", warned, "replication stops at the first deadlock or lock wait time-out", is_zero, "0", remove_it},
    {"sql_slave_skip_counter", warned, "the replication SQL thread will skip the next events", is_not_zero, "above 0", "SET GLOBAL {}=0, unless this is intended"},
    {"relay_log_purge", warned, "relay logs fill the disk, and a failover needs no old ones",
     [](const SeenVariable& seen) { return is_off(seen) && is_mysql_server(seen); }, "OFF on MySQL", remove_it},
    {"binlog_expire_logs_seconds", warned, "a host that is down for longer than this must be rebuilt with mmm_clone",
     [](const SeenVariable& seen) { return is_not_zero(seen) && whole_number(seen.value) < 3600; },
     "below an hour", "keep the binary log for days"},
    {"binlog_order_commits", warned, "a backup tool can record a binlog position that does not match its data", is_off, "OFF", set_on},
    {"binlog_encryption encrypt_binlog", warned,
     "the agent cannot read the binary log, so a crashed writer may be quarantined, and mmm_backup archives no logs",
     is_on, "ON", "encrypt the file system instead, or accept the risk"},
    {"binlog_transaction_compression", warned, "the agent cannot roll back a compressed transaction, so a crashed writer may be quarantined",
     is_on, "ON", "remove it from my.cnf, or accept the risk"},
    {"innodb_api_enable_binlog", refused, "what the plugin memcached writes is missing on all replicas",
     [](const SeenVariable& seen) { return is_off(seen) && seen.all.contains("daemon_memcached_option"); },
     "OFF, with the plugin memcached", set_on, watched},
    {"skip_grant_tables", refused, "everybody can log in, and write in spite of read_only", is_on, "ON", remove_it, watched},

    {"autocommit completion_type sql_mode sql_select_limit sql_big_selects max_join_size sql_safe_updates "
     "sql_quote_show_create wait_timeout max_statement_time max_execution_time idle_transaction_timeout "
     "idle_readonly_transaction_timeout idle_write_transaction_timeout",
     compared, "the sessions of mmm-ha set their own"},
    {"transaction_isolation tx_isolation time_zone character_set_server collation_server lower_case_table_names "
     "default_storage_engine enforce_storage_engine disabled_storage_engines explicit_defaults_for_timestamp "
     "sql_require_primary_key sql_generate_invisible_primary_key innodb_force_primary_key innodb_strict_mode "
     "log_bin_trust_function_creators max_allowed_packet max_connections max_user_connections init_connect "
     "skip_name_resolve require_secure_transport mandatory_roles activate_mandatory_roles activate_all_roles_on_login partial_revokes "
     "local_infile old_mode",
     compared, "the application depends on them"},

    {"read_only super_read_only offline_mode event_scheduler", set_by_agent, "only the writer is writable, and runs events"},
    {"rpl_semi_sync_master_enabled rpl_semi_sync_master_timeout rpl_semi_sync_master_wait_no_slave "
     "rpl_semi_sync_master_wait_point rpl_semi_sync_slave_enabled",
     set_by_agent, "by the host's role, and the parameter durability"},
    {"skip_slave_start init_file persisted_globals_load", set_by_agent,
     "at the server's start; your own init_file runs too, and the monitor reports a SET PERSIST that is in the way"},
    {"gtid_domain_id gtid_slave_pos", set_by_agent, "a read-only MariaDB has a GTID domain of its own"},
    {"binlog_commit_wait_count binlog_commit_wait_usec binlog_group_commit_sync_delay binlog_group_commit_sync_no_delay_count",
     set_by_agent, "for a moment in a switchover; your own values are restored afterwards"},
    {"init_slave", set_by_agent, "MariaDB's replication SQL thread gets autocommit=1, and then runs your own statements"},
    {"max_connect_errors", set_by_agent, "raised on a server that resolves names, so that no host is blocked"},
    {"lock_wait_timeout sql_log_bin", set_by_agent, "in its own session, where a statement needs that"},

    {"gtid_binlog_pos gtid_binlog_state gtid_current_pos gtid_executed gtid_owned gtid_purged server_uid",
     harmless, "they show the server's state"},
    {"log_bin_basename log_bin_index relay_log relay_log_basename relay_log_index relay_log_info_file slave_load_tmpdir",
     harmless, "names of files, which the agent asks the server for"},
    {"expire_logs_days binlog_expire_logs_auto_purge binlog_space_limit max_binlog_total_size max_binlog_size max_relay_log_size",
     harmless, "the writer reports a replica that needs a purged log; a large file slows a failover"},
    {"binlog_row_image binlog_row_metadata binlog_row_value_options binlog_annotate_row_events binlog_rows_query_log_events "
     "replicate_annotate_row_events binlog_row_event_max_size log_bin_compress log_bin_compress_min_len "
     "log_bin_use_v1_row_events binlog_transaction_compression_level_zstd binlog_checksum master_verify_checksum "
     "slave_sql_verify_checksum binlog_legacy_event_pos binlog_alter_two_phase binlog_direct_non_transactional_updates "
     "binlog_rotate_encryption_master_key_at_startup log_builtin_as_identified_by_password log_statements_unsafe_for_binlog",
     harmless, "the form of events; mmm_control quarantine names the rows that it cannot show"},
    {"binlogging_impossible_mode", harmless, "the older name of binlog_error_action on 5.6"},
    {"binlog_cache_size binlog_stmt_cache_size binlog_file_cache_size max_binlog_cache_size max_binlog_stmt_cache_size "
     "binlog_large_commit_threshold binlog_max_flush_queue_time binlog_optimize_thread_scheduling binlog_gtid_index "
     "binlog_gtid_index_page_size binlog_gtid_index_span_min binlog_gtid_simple_recovery simplified_binlog_gtid_recovery "
     "binlog_transaction_dependency_history_size binlog_transaction_dependency_tracking transaction_write_set_extraction "
     "gtid_cleanup_batch_size gtid_executed_compression_period gtid_pos_auto_engines rpl_read_size "
     "replication_optimize_for_static_plugin_config replication_sender_observe_commit_only",
     harmless, "speed and memory of the binary log"},
    {"slave_parallel_threads slave_parallel_mode slave_parallel_type slave_parallel_max_queued slave_domain_parallel_threads "
     "slave_pending_jobs_size_max slave_checkpoint_group slave_checkpoint_period "
     "slave_allow_batching slave_rows_search_algorithms slave_transaction_retry_errors slave_transaction_retry_interval "
     "slave_abort_blocking_timeout slave_compressed_protocol innodb_replication_delay rpl_stop_slave_timeout "
     "replica_allow_higher_version_source",
     harmless, "how replication goes about its work; a replica that lags or stops is reported"},
    {"slave_ddl_exec_mode rbr_exec_mode gtid_ignore_duplicates", harmless, "they skip no row that replication brings for the first time"},
    {"master_info_repository sync_master_info sync_relay_log_info", harmless, "a replica resumes by its GTIDs, or by relay_log_info_repository"},
    {"sync_relay_log", harmless, "the agent knows whether a power cut can have cost a relay log"},
    {"rpl_semi_sync_master_trace_level rpl_semi_sync_slave_trace_level rpl_semi_sync_slave_delay_master "
     "rpl_semi_sync_slave_kill_conn_timeout report_host report_port report_user report_password server_id_bits "
     "session_track_gtids",
     harmless, "they do not affect semi-sync acknowledgements"},
    {"innodb_doublewrite innodb_doublewrite_batch_size innodb_doublewrite_dir innodb_doublewrite_files innodb_doublewrite_pages "
     "innodb_fast_shutdown innodb_flush_log_at_timeout innodb_flush_neighbors innodb_flush_sync innodb_flushing_avg_loops "
     "innodb_use_fdatasync innodb_locks_unsafe_for_binlog sync_frm xa_detach_on_prepare",
     harmless, "commits are synced all the same; a host that does not recover is rebuilt"},
    {"authentication_policy default_authentication_plugin caching_sha2_password_auto_generate_rsa_keys "
     "caching_sha2_password_digest_rounds caching_sha2_password_private_key_path caching_sha2_password_public_key_path "
     "caching_sha2_password_proxy_users caching_sha2_password_enforce_storage_format caching_sha2_password_storage_format "
     "sha256_password_auto_generate_rsa_keys sha256_password_private_key_path sha256_password_proxy_users "
     "sha256_password_public_key_path mysql_native_password_proxy_users check_proxy_users old_passwords secure_auth "
     "connect_timeout host_cache_size max_password_errors disconnect_on_expired_password proxy_protocol_networks "
     "ssl_ca ssl_capath ssl_cert ssl_cipher ssl_crl ssl_crlpath ssl_fips_mode ssl_key ssl_session_cache_mode "
     "ssl_session_cache_timeout tls_certificates_enforced_validation tls_ciphersuites tls_version",
     harmless, "each host tries the logins that a failover needs"},
    {"default_password_lifetime password_history password_require_current password_reuse_interval "
     "strict_password_validation generated_random_password_length",
     harmless, "the accounts of mmm-ha never expire, and mmm_config tries a password before it changes one"},
    {"character_set_client character_set_collations character_set_connection character_set_database "
     "character_set_filesystem character_set_results character_set_system collation_connection collation_database "
     "interactive_timeout net_read_timeout net_write_timeout net_retry_count net_buffer_length lc_messages "
     "lc_messages_dir lc_time_names terminology_use_previous sql_auto_is_null sql_buffer_result sql_if_exists sql_log_off "
     "sql_notes sql_warnings transaction_alloc_block_size transaction_prealloc_size foreign_key_checks unique_checks",
     harmless, "defaults of a session that the agent does not depend on"},
});

// clang-format on

std::string rows_of_manual(Treatment treatment)
{
    std::string text;
    for (const auto& rule : variable_rules) {
        if (rule.treatment == treatment) {
            text +=
                cat("| `",
                    join(split(rule.names), "`, `"),
                    "` | ",
                    rule.bad_values.empty() ? "" : cat(rule.bad_values, " | "),
                    rule.reason,
                    " |",
                    rule.bad_values.empty() ? "" : (rule.is_watched ? " yes |" : " |"),
                    "\n");
        }
    }
    return text;
}

} // namespace

std::span<const VariableRule> variable_table()
{
    return variable_rules;
}

std::string modern_name(std::string_view name)
{
    auto words = split(name, "_");
    for (auto& word : words) {
        if (word == "slave" || word == "master") {
            word = word == "slave" ? "replica" : "source";
        }
    }
    return join(words, "_");
}

std::vector<std::string> judged_variables()
{
    std::vector<std::string> names{"read_only", "daemon_memcached_option"};
    for (const auto& rule : variable_rules) {
        if (rule.treatment == set_by_agent || rule.treatment == harmless) {
            continue;
        }
        for (const auto& name : split(rule.names)) {
            for (auto spelling : {name, modern_name(name)}) {
                if (!contains(names, spelling)) {
                    names.push_back(std::move(spelling));
                }
            }
        }
    }
    return names;
}

std::vector<std::string> compared_variables()
{
    std::vector<std::string> names;
    for (const auto& rule : variable_rules) {
        for (auto& name : split(rule.treatment == compared ? rule.names : "")) {
            names.push_back(std::move(name));
        }
    }
    return names;
}

std::vector<std::string>
differing_variables(const ServerVariables& one, const ServerVariables& other)
{
    auto names = compared_variables();
    std::erase_if(names, [&](const std::string& name) {
        return !one.contains(name) || !other.contains(name) || one.at(name) == other.at(name);
    });
    return names;
}

std::string variable_table_text()
{
    constexpr std::string_view judged =
        "\n\n| variable | when it is | harm | watched |\n|---|---|---|---|\n";
    constexpr std::string_view plain = "\n\n| variable | why |\n|---|---|\n";
    return cat(
        "## Refused",
        judged,
        rows_of_manual(refused),
        "\n## Warned of",
        judged,
        rows_of_manual(warned),
        "\n## Warned of when the hosts differ",
        plain,
        rows_of_manual(compared),
        "\n## Set by the agent",
        plain,
        rows_of_manual(set_by_agent),
        "\n## Harmless",
        plain,
        rows_of_manual(harmless));
}

} // namespace mmm::model

# SPDX-License-Identifier: GPL-2.0-or-later
# What the commands and the monitoring need beside the core. The core includes nothing of this folder.
mmm_tool_code()

mmm_library(mmm_tools_model
    model/compare/catalog.cpp model/compare/comparison_report.cpp model/compare/exact_rows.cpp model/compare/row_differences.cpp
    model/copies/archive_index.cpp model/copies/archive_line.cpp model/copies/backup_set.cpp model/copies/cluster_restore_plan.cpp
    model/copies/copy_position.cpp model/copies/copy_way.cpp model/copies/data_files.cpp model/copies/log_sorter.cpp
    model/copies/logged_transaction.cpp model/copies/replay_course.cpp model/copies/restore_plan.cpp
    model/copies/transfer_look.cpp model/copies/transfer_state.cpp model/copies/clone_plan.cpp model/copies/rebuild_plan.cpp
    model/configuration/cluster_commands.cpp model/configuration/cluster_difference.cpp model/configuration/cluster_elements.cpp
    model/control/admin_plan.cpp model/control/cut_over.cpp model/control/forced_promotion.cpp model/control/left_behind.cpp
    model/control/mode_plan.cpp model/control/move_plan.cpp model/control/move_preview.cpp model/control/prospects.cpp
    model/control/quarantine_end.cpp model/control/remembered_rules.cpp model/control/restart_plan.cpp
    model/control/running_transfers.cpp model/control/warm_plan.cpp model/control/site_differences.cpp model/control/wrapped_text.cpp
    model/findings/address_rules.cpp model/findings/cluster_rules.cpp model/findings/data_rules.cpp model/findings/disk_rules.cpp model/findings/finding.cpp
    model/findings/client_rules.cpp model/findings/host_rules.cpp model/findings/silent_writer.cpp model/findings/writer_rules.cpp
    model/forecast/commit_forecast.cpp model/forecast/drill_plan.cpp model/forecast/loss_forecast.cpp
    model/forecast/promotion_forecast.cpp model/forecast/takeover_time.cpp model/forecast/votes.cpp
    model/mmm_files/haproxy_text.cpp model/mmm_files/mmm_accounts.cpp model/mmm_files/mmm_cluster_plan.cpp
    model/mmm_files/mmm_cluster_warnings.cpp model/mmm_files/mmm_config.cpp model/mmm_files/mmm_directives.cpp
    model/mmm_files/mmm_faults.cpp model/mmm_files/mmm_merge.cpp model/mmm_files/mmm_refusals.cpp
    model/mmm_files/typed_value.cpp model/mmm_files/votes_and_fencing.cpp
    model/monitoring/alert_event.cpp model/monitoring/cluster_snapshot.cpp model/monitoring/hook_event.cpp
    model/monitoring/metric_text.cpp model/monitoring/mib_values.cpp model/monitoring/status_formats.cpp
    model/monitoring/recent_failover.cpp model/monitoring/status_text.cpp model/monitoring/status_view.cpp
    model/report/log_hours.cpp model/report/redaction.cpp
    model/stranded/binary_json.cpp model/stranded/cell_values.cpp model/stranded/row_conflicts.cpp model/stranded/row_events.cpp
    model/stranded/row_statements.cpp model/stranded/sql_text.cpp model/stranded/stranded_text.cpp
    model/findings/holdbacks.cpp model/findings/tried_addresses.cpp model/findings/ordered_work.cpp model/findings/same_error.cpp
    model/findings/drift_rules.cpp model/findings/possible_steps.cpp
    model/copies/archive_outline.cpp model/copies/copy_effort.cpp model/copies/kept_copy.cpp model/copies/work_progress.cpp
    model/mmm_files/reduced_description.cpp model/report/report_filter.cpp
    model/copies/restored_accounts.cpp model/copies/split_marks.cpp model/copies/host_credentials.cpp)
target_link_libraries(mmm_tools_model PUBLIC mmm_model PRIVATE ZLIB::ZLIB)

mmm_library(mmm_tool_adapters
    adapters/backup_times_file.cpp adapters/catalog_queries.cpp adapters/corosync_tools.cpp adapters/dump_questions.cpp adapters/fencer.cpp
    adapters/mmm_config_file.cpp adapters/mmm_config_grammar.cpp adapters/scheduler.cpp
    adapters/cib_change.cpp adapters/cib_tools.cpp adapters/temporary_resources.cpp adapters/corosync_file.cpp)
target_link_libraries(mmm_tool_adapters PUBLIC mmm_tools_model mmm_cluster_view mmm_config mmm_db PRIVATE LibXml2::LibXml2)

mmm_library(mmm_tls
    adapters/tls/authority.cpp adapters/tls/digest.cpp adapters/tls/identity.cpp adapters/tls/openssl_error.cpp adapters/tls/stream.cpp)
target_link_libraries(mmm_tls PUBLIC mmm_base PRIVATE PkgConfig::OPENSSL)

mmm_library(mmm_setup
    setup/account_change.cpp setup/application_effects.cpp setup/credentials_file.cpp setup/host_plan.cpp setup/machine_look.cpp
    setup/server_settings.cpp setup/this_host.cpp setup/installation.cpp setup/leave_plan.cpp
    setup/host_hand_over.cpp setup/interim_settings.cpp setup/server_in_use.cpp setup/server_survey.cpp setup/take_over_plan.cpp
    setup/account_look.cpp setup/member_accounts.cpp setup/server_certificate.cpp
    setup/brought_files.cpp setup/described_settings.cpp setup/host_survey.cpp setup/running_server.cpp setup/server_places.cpp setup/site_settings.cpp
    setup/settings_files.cpp setup/inherited_settings.cpp setup/needed_ports.cpp setup/file_commands.cpp setup/audit_warning.cpp)
target_link_libraries(mmm_setup PUBLIC mmm_tool_adapters PRIVATE mmm_tls PkgConfig::CRYPT)

mmm_library(mmm_observe observe/observer.cpp observe/snapshot_reader.cpp)
target_link_libraries(mmm_observe PUBLIC mmm_node mmm_tool_adapters Threads::Threads)

mmm_library(mmm_compare compare/compared_server.cpp compare/schema_comparison.cpp compare/table_comparison.cpp
    compare/gentle_read.cpp compare/memory_refill.cpp compare/xa_comparison.cpp)
target_link_libraries(mmm_compare PUBLIC mmm_node mmm_tool_adapters)

mmm_library(mmm_copies
    copies/archive_files.cpp copies/archive_logs.cpp copies/backup_folder.cpp copies/backup_mount.cpp copies/backup_settings.cpp
    copies/backup_tool.cpp copies/check_tables.cpp copies/child_program.cpp copies/cluster_marks.cpp copies/copy.cpp
    copies/data_mounts.cpp copies/data_places.cpp copies/early_writing.cpp copies/file_moves.cpp copies/finish_copy.cpp
    copies/host_files.cpp copies/local_server.cpp copies/local_time.cpp copies/log_places.cpp copies/log_spool.cpp
    copies/mmm_tools_file.cpp copies/mysql_clone.cpp copies/observe_source.cpp copies/own_binary_log.cpp copies/own_database.cpp
    copies/packed_clone.cpp copies/piped_program.cpp copies/replay.cpp copies/restored_data.cpp copies/sandbox.cpp
    copies/scratch_server.cpp copies/secret_options.cpp copies/server_files.cpp copies/store.cpp copies/stored_stream.cpp
    copies/table_inventory.cpp copies/take_backup.cpp copies/transaction_reader.cpp
    replace/data_replacement.cpp replace/journal.cpp replace/rebuild_look.cpp replace/server_ban.cpp replace/server_there.cpp
    copies/disk_space.cpp copies/machine_share.cpp copies/pace.cpp copies/process_watch.cpp replace/foreign_data.cpp copies/store_marks.cpp)
target_link_libraries(mmm_copies PUBLIC mmm_node mmm_tool_adapters PRIVATE mmm_tls)

# A library of its own, so that mmm_backup and mmm_clone do not link the setup.
mmm_library(mmm_account_renewal replace/account_renewal.cpp replace/current_accounts.cpp)
target_link_libraries(mmm_account_renewal PUBLIC mmm_copies PRIVATE mmm_setup mmm_tls)

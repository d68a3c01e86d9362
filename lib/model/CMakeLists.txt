# SPDX-License-Identifier: GPL-2.0-or-later
# The core's decisions: no I/O, no clock, no log. ARCHITECTURE.md says which folder may include which.
mmm_library(mmm_model
    gtid/closed_domain.cpp gtid/mariadb_gtid.cpp gtid/mysql_gtid.cpp gtid/transactions.cpp
    server/account_statements.cpp server/error_log.cpp server/filters.cpp server/local_changes.cpp server/log_place.cpp
    server/outside_source.cpp server/preflight.cpp server/preflight_data.cpp server/privileges.cpp server/server_text.cpp
    server/variable_table.cpp server/version_rule.cpp server/waiting_settings.cpp server/event_record.cpp server/cached_pages.cpp
    history/incident.cpp history/move_history.cpp history/move_history_text.cpp
    host/admin_order.cpp host/commit_wait.cpp host/data_standing.cpp host/job_record.cpp server/table_files.cpp following/peer_catch_up.cpp
    host/doubts.cpp host/expiry.cpp host/failed_logins.cpp
    host/health.cpp host/host_checks.cpp host/host_progress.cpp host/host_reason.cpp host/host_report.cpp host/host_state.cpp
    host/disk_usage.cpp host/host_verdict.cpp host/operator_request.cpp host/unreached_server.cpp host/version_standing.cpp
    host/client_tries.cpp host/ways_in.cpp host/client_troubles.cpp host/replica_lag.cpp host/slow_work.cpp host/backlog_watch.cpp server/applier_settings.cpp
    log/event_groups.cpp log/log_relocation.cpp log/own_writes.cpp log/placed_events.cpp
    binlog/binlog_event.cpp binlog/binlog_file.cpp
    term/record_epoch.cpp term/site_terms.cpp term/term_mark.cpp term/terms.cpp term/writer_record.cpp
    notes/host_notes.cpp notes/own_data.cpp notes/power_loss.cpp
    recovery/crashed_start.cpp binlog/xa_recovery.cpp
    writer/alone.cpp writer/backlog.cpp writer/host_facts.cpp writer/plan.cpp writer/survey.cpp writer/writer_lease.cpp
    writer/writer_plans.cpp writer/killed_commits.cpp writer/replica_silence.cpp promotion/former_writer.cpp
    following/worker_watch.cpp
    following/chores.cpp following/follow_by_gtid.cpp following/follow_source.cpp following/following.cpp following/hold_up.cpp
    following/place_links.cpp following/place_plans.cpp following/repair.cpp following/ring_limit.cpp following/stopped_replicas.cpp
    promotion/catch_up_by_gtid.cpp promotion/catch_up_by_place.cpp promotion/change_to_lossless.cpp promotion/decide.cpp promotion/late_records.cpp
    promotion/last_term.cpp promotion/obstacles.cpp promotion/proof.cpp promotion/verdict.cpp promotion/witnesses.cpp
    cluster/cluster_fencing.cpp cluster/cluster_timing.cpp cluster/fence_devices.cpp
    cluster/host_list.cpp cluster/mmm_view.cpp cluster/setting_advice.cpp cluster/watchdog.cpp
    cluster/without_replica.cpp
    configuration/cluster_description.cpp configuration/configuration_in_effect.cpp
    server/server_version.cpp writer/transaction_drain.cpp host/commit_hang.cpp cluster/failure_expiry.cpp
    promotion/stored_inputs.cpp term/final_position.cpp writer/semi_sync_change.cpp following/lost_by_writer.cpp
    server/shown_value.cpp server/server_options.cpp server/data_directory.cpp server/error_causes.cpp host/check_schedule.cpp
    server/restart_changes.cpp host/known_backups.cpp host/reported_settings.cpp writer/host_lease.cpp cluster/lease_fencing.cpp
    server/secret_settings.cpp server/advice.cpp writer/packet_loss.cpp)
target_link_libraries(mmm_model PUBLIC mmm_base)

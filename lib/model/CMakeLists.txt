# SPDX-License-Identifier: GPL-2.0-or-later
# Decisions: no I/O, no clock, no log. Tested without anything around them. docs/architecture.md says which room knows which.
mmm_library(mmm_model
    gtid/closed_domain.cpp gtid/mariadb_gtid.cpp gtid/mysql_gtid.cpp gtid/transactions.cpp
    server/account_statements.cpp server/local_changes.cpp server/log_place.cpp server/preflight.cpp server/preflight_data.cpp
    server/error_log.cpp server/filters.cpp server/outside_source.cpp server/privileges.cpp server/version_rule.cpp
    history/move_history.cpp history/move_history_text.cpp
    host/admin_order.cpp host/commit_wait.cpp host/doubts.cpp host/health.cpp host/host_checks.cpp host/host_progress.cpp host/host_reason.cpp host/host_report.cpp host/host_state.cpp
    host/host_verdict.cpp host/operator_request.cpp host/unreached_server.cpp host/version_standing.cpp
    log/event_groups.cpp log/log_relocation.cpp log/own_writes.cpp log/placed_events.cpp
    term/site_terms.cpp term/terms.cpp term/writer_record.cpp notes/host_notes.cpp notes/power_loss.cpp recovery/crashed_start.cpp
    writer/alone.cpp writer/backlog.cpp writer/host_facts.cpp writer/plan.cpp writer/survey.cpp writer/writer_lease.cpp writer/writer_plans.cpp
    following/follow_by_gtid.cpp following/following.cpp following/place_links.cpp following/place_plans.cpp following/chores.cpp
    following/follow_source.cpp following/hold_up.cpp
    promotion/catch_up_by_gtid.cpp promotion/catch_up_by_place.cpp promotion/decide.cpp promotion/late_records.cpp
    promotion/obstacles.cpp promotion/proof.cpp promotion/verdict.cpp promotion/witnesses.cpp
    cluster/cluster_fencing.cpp cluster/host_list.cpp cluster/mmm_view.cpp cluster/setting_advice.cpp cluster/watchdog.cpp
    cluster/without_replica.cpp
    configuration/cluster_commands.cpp configuration/cluster_description.cpp configuration/cluster_difference.cpp
    configuration/cluster_elements.cpp configuration/configuration_in_effect.cpp
    mmm_files/mmm_accounts.cpp mmm_files/mmm_cluster_plan.cpp
    mmm_files/mmm_cluster_warnings.cpp mmm_files/mmm_config.cpp mmm_files/mmm_directives.cpp
    mmm_files/mmm_faults.cpp mmm_files/mmm_merge.cpp mmm_files/mmm_refusals.cpp mmm_files/haproxy_text.cpp mmm_files/votes_and_fencing.cpp
    control/admin_plan.cpp control/cluster_findings.cpp control/explanation.cpp control/forced_promotion.cpp
    control/mode_plan.cpp control/move_plan.cpp control/move_preview.cpp control/prospects.cpp
    control/reader_findings.cpp control/transfer_findings.cpp control/version_findings.cpp
    control/left_behind.cpp control/promise_findings.cpp
    control/cut_over.cpp control/site_findings.cpp
    copies/backup_set.cpp copies/copy_position.cpp copies/copy_way.cpp copies/transfer_look.cpp
    copies/transfer_state.cpp copies/archive_index.cpp copies/archive_line.cpp copies/cluster_restore_plan.cpp
    copies/data_files.cpp copies/log_sorter.cpp copies/logged_transaction.cpp copies/replay_course.cpp copies/restore_plan.cpp
    monitoring/alert_event.cpp monitoring/cluster_snapshot.cpp monitoring/hook_event.cpp monitoring/metric_text.cpp monitoring/mib_values.cpp
    control/remembered_rules.cpp forecast/commit_forecast.cpp forecast/drill_plan.cpp forecast/loss_forecast.cpp
    forecast/promotion_forecast.cpp forecast/takeover_time.cpp forecast/votes.cpp
    control/quarantine_end.cpp control/restart_plan.cpp server/waiting_settings.cpp server/server_text.cpp server/variable_table.cpp
    host/expiry.cpp host/failed_logins.cpp)
target_link_libraries(mmm_model PUBLIC mmm_base)

# Apart: only mmm_control needs them.
mmm_library(mmm_stranded
    stranded/binary_json.cpp stranded/cell_values.cpp stranded/row_conflicts.cpp stranded/row_events.cpp stranded/row_statements.cpp
    stranded/stranded_text.cpp)
target_link_libraries(mmm_stranded PUBLIC mmm_model)
mmm_library(mmm_report report/log_hours.cpp report/redaction.cpp)
target_link_libraries(mmm_report PUBLIC mmm_base)

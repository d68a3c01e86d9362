# SPDX-License-Identifier: GPL-2.0-or-later
# One program for the tests of each room of lib/model.
mmm_unit_test(model_gtid_test
    SOURCES gtid/mariadb_gtid_test.cpp gtid/mysql_gtid_test.cpp
    ALONE gtid/transactions_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_server_test
    SOURCES server/filters_test.cpp server/preflight_data_test.cpp server/preflight_test.cpp
        server/local_changes_test.cpp server/privileges_test.cpp server/server_text_test.cpp server/waiting_settings_test.cpp
        server/server_version_test.cpp server/stop_hazard_test.cpp server/applier_settings_test.cpp server/cached_pages_test.cpp server/table_files_test.cpp
    ALONE server/error_log_test.cpp server/event_record_test.cpp server/version_rule_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_history_test
    SOURCES history/incident_test.cpp history/move_history_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_host_test
    SOURCES host/admin_order_test.cpp host/commit_wait_test.cpp host/disk_usage_test.cpp host/host_checks_test.cpp host/host_progress_test.cpp
        host/host_reason_test.cpp host/host_report_test.cpp host/host_state_property_test.cpp
        host/beforehand_test.cpp host/check_schedule_test.cpp host/operator_request_test.cpp host/unreached_server_test.cpp
        host/client_tries_test.cpp host/client_troubles_test.cpp host/replica_lag_test.cpp host/backlog_watch_test.cpp host/slow_work_test.cpp
        host/data_standing_test.cpp host/known_backups_test.cpp host/reported_settings_test.cpp host/job_record_test.cpp
    ALONE host/host_state_test.cpp host/host_transitions_test.cpp host/host_verdict_test.cpp
        host/version_standing_test.cpp host/health_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_log_test
    SOURCES log/captured_log_test.cpp log/event_groups_test.cpp log/log_relocation_test.cpp
    ALONE log/own_writes_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_binlog_test
    SOURCES binlog/binlog_file_test.cpp binlog/xa_recovery_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_term_test
    SOURCES term/record_epoch_test.cpp term/terms_test.cpp term/writer_record_test.cpp
    ALONE term/site_terms_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_notes_test
    SOURCES notes/host_notes_test.cpp notes/power_loss_test.cpp notes/own_data_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_writer_test
    SOURCES writer/backlog_test.cpp writer/host_lease_test.cpp writer/killed_commits_test.cpp writer/survey_test.cpp writer/writer_lease_test.cpp writer/writer_plans_test.cpp
        writer/transaction_drain_test.cpp writer/cut_off_writer_test.cpp
        writer/alone_test.cpp writer/replica_silence_test.cpp writer/semi_sync_change_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_following_test
    SOURCES following/chores_test.cpp following/following_test.cpp following/hold_up_test.cpp following/ring_limit_test.cpp
        following/peer_catch_up_test.cpp following/worker_watch_test.cpp
    ALONE following/place_plans_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_promotion_test
    SOURCES promotion/promotion_plan_test.cpp promotion/witnesses_test.cpp promotion/last_term_test.cpp
        promotion/stored_inputs_test.cpp promotion/change_to_lossless_test.cpp promotion/former_writer_test.cpp
    ALONE promotion/place_promotion_test.cpp promotion/promotion_refusal_test.cpp
        promotion/proof_test.cpp
    LIBRARIES mmm_model)
mmm_unit_test(model_cluster_test
    SOURCES cluster/cluster_fencing_test.cpp cluster/host_list_test.cpp cluster/lease_fencing_test.cpp cluster/mmm_view_test.cpp cluster/setting_advice_test.cpp
    LIBRARIES mmm_model)

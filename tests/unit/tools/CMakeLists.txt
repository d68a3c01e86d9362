# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(model_mmm_files_test
    SOURCES model/mmm_files/mmm_cluster_plan_test.cpp
    ALONE model/mmm_files/mmm_config_test.cpp
    LIBRARIES mmm_tools_model)
mmm_unit_test(model_configuration_test
    SOURCES model/configuration/cluster_description_test.cpp model/configuration/cluster_difference_test.cpp
    LIBRARIES mmm_tools_model)
mmm_unit_test(model_control_test
    SOURCES model/control/admin_plan_test.cpp model/findings/explanation_test.cpp model/control/forced_move_test.cpp
        model/control/forced_promotion_test.cpp model/control/mode_plan_test.cpp model/control/move_preview_test.cpp
        model/findings/reader_findings_test.cpp model/findings/transfer_findings_test.cpp
    ALONE model/findings/one_copy_test.cpp model/control/left_behind_test.cpp model/control/move_plan_test.cpp model/control/writer_without_address_test.cpp
    LIBRARIES mmm_tools_model)
mmm_unit_test(model_findings_test
    SOURCES model/findings/agreement_test.cpp model/findings/manual_test.cpp
    LIBRARIES mmm_tools_model)
target_compile_definitions(model_findings_test PRIVATE MMM_SOURCES="${PROJECT_SOURCE_DIR}")
mmm_unit_test(model_cut_over_test
    SOURCES model/control/cut_over_test.cpp
    LIBRARIES mmm_tools_model)
mmm_unit_test(model_forecast_test
    SOURCES model/forecast/loss_forecast_test.cpp
    LIBRARIES mmm_tools_model)
mmm_unit_test(model_copies_test
    SOURCES model/copies/backup_set_test.cpp model/copies/copy_position_test.cpp model/copies/copy_way_test.cpp
        model/copies/restore_plan_test.cpp model/copies/transfer_state_test.cpp
        model/copies/archive_outline_test.cpp model/copies/long_work_test.cpp model/copies/restored_accounts_test.cpp
        model/copies/host_credentials_test.cpp
    LIBRARIES mmm_tools_model)
mmm_unit_test(model_chores_test
    SOURCES model/compare/comparison_test.cpp model/control/quarantine_end_test.cpp model/report/redaction_test.cpp model/stranded/stranded_test.cpp
    ALONE model/report/report_filter_test.cpp
    LIBRARIES mmm_tools_model)
mmm_unit_test(model_monitoring_test
    SOURCES model/monitoring/alert_event_test.cpp model/monitoring/metric_text_test.cpp
    ALONE model/monitoring/cluster_snapshot_test.cpp model/monitoring/mib_values_test.cpp model/monitoring/status_view_test.cpp
    LIBRARIES mmm_tools_model)
mmm_unit_test(tool_adapters_test
    SOURCES adapters/mmm_config_file_test.cpp adapters/scheduler_test.cpp adapters/cib_tools_test.cpp
        adapters/temporary_resources_test.cpp adapters/tls/stream_test.cpp adapters/corosync_file_test.cpp
    LIBRARIES mmm_tool_adapters mmm_tls Threads::Threads)
target_compile_definitions(tool_adapters_test PRIVATE MMM_TEST_DATA="${PROJECT_SOURCE_DIR}/tests/data")
mmm_unit_test(copies_test
    SOURCES copies/backup_settings_test.cpp copies/half_exchange_test.cpp copies/mmm_arguments_test.cpp copies/server_files_test.cpp
        copies/tools_test.cpp replace/server_there_test.cpp replace/server_ban_test.cpp
    LIBRARIES mmm_copies mmm_backup_commands mmm_restore_commands)

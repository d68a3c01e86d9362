# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(mmm_config_test
    SOURCES agent_parameters_test.cpp config_command_line_test.cpp host_plan_test.cpp make_cluster_test.cpp
        new_description_test.cpp prepare_host_test.cpp privilege_table_test.cpp run_command_test.cpp
        each_setting_test.cpp typed_description_test.cpp leave_test.cpp reference_test.cpp take_over_test.cpp inherited_settings_test.cpp
    ALONE all_hosts_test.cpp beside_packages_test.cpp secrets_test.cpp host_changes_test.cpp votes_and_balancers_test.cpp
        stored_formats_test.cpp secret_places_test.cpp
    LIBRARIES mmm_config_commands mmm_cluster_view mmm_config mmm_copies
        ocf_mysql_actions ocf_vip_actions fence_mmm_actions)
target_compile_definitions(mmm_config_test PRIVATE
    MMM_SOURCES="${PROJECT_SOURCE_DIR}" MMM_DOCS="${PROJECT_SOURCE_DIR}/docs" MMM_TEST_DATA="${PROJECT_SOURCE_DIR}/tests/data")

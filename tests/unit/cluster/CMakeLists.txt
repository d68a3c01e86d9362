# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(cluster_tools_test
    SOURCES broker_message_test.cpp pacemaker_tools_test.cpp
    LIBRARIES mmm_cluster_tools)

mmm_unit_test(cluster_view_test
    SOURCES captured_explanation_test.cpp cib_description_test.cpp cib_in_effect_test.cpp constraint_xml_test.cpp crm_mon_xml_test.cpp role_preference_test.cpp tool_time_test.cpp xml_document_test.cpp
    LIBRARIES mmm_tool_adapters)
target_compile_definitions(cluster_view_test PRIVATE
    MMM_TEST_DATA="${PROJECT_SOURCE_DIR}/tests/data")

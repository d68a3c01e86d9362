# SPDX-License-Identifier: GPL-2.0-or-later
# Agents link this one and nothing of libxml2.
mmm_library(mmm_cluster_tools
    attribute_tools.cpp broker_client.cpp broker_message.cpp corosync_times.cpp epoch_tools.cpp pacemaker_tools.cpp
    resource_tools.cpp tool_answers.cpp)
target_link_libraries(mmm_cluster_tools PUBLIC mmm_model)

mmm_library(mmm_cluster_view
    cib_description.cpp constraint_xml.cpp crm_mon_xml.cpp read_cluster_view.cpp role_preference.cpp tool_time.cpp xml_document.cpp)
target_link_libraries(mmm_cluster_view PUBLIC mmm_cluster_tools mmm_model PRIVATE LibXml2::LibXml2)

# For mmm_mond and fence_mmm_lease alone.
mmm_library(mmm_corosync corosync_nodes.cpp membership.cpp process_group.cpp quorum.cpp)
target_link_libraries(mmm_corosync PUBLIC mmm_base PRIVATE PkgConfig::CPG PkgConfig::QUORUM)

# For mmm_broker alone.
mmm_library(mmm_pacemaker_daemons pacemaker_daemons.cpp)
set_source_files_properties(pacemaker_daemons.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(mmm_pacemaker_daemons PUBLIC mmm_cluster_view PRIVATE PkgConfig::PACEMAKER LibXml2::LibXml2)

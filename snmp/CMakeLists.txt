# SPDX-License-Identifier: GPL-2.0-or-later
# The programs that report a cluster to monitoring systems.
mmm_tool_code()

mmm_library(mmm_listener listener/listener_process.cpp listener/seal.cpp)
target_link_libraries(mmm_listener PUBLIC mmm_base PRIVATE PkgConfig::SECCOMP)

# The status page is part of the program, so a package has no files for it, and page and JSON are of one version.
set(page_folder ${CMAKE_CURRENT_SOURCE_DIR}/metrics/status_page)
file(READ ${page_folder}/index.html page_html)
file(READ ${page_folder}/status.css page_css)
file(READ ${page_folder}/status.js page_js)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
    ${page_folder}/index.html ${page_folder}/status.css ${page_folder}/status.js)
configure_file(${page_folder}/files.cpp.in ${CMAKE_CURRENT_BINARY_DIR}/status_page_files.cpp @ONLY)

mmm_library(mmm_metrics_parts metrics/loss_outlook.cpp metrics/metrics_command_line.cpp metrics/status_site.cpp
    ${CMAKE_CURRENT_BINARY_DIR}/status_page_files.cpp)
target_link_libraries(mmm_metrics_parts PUBLIC mmm_command mmm_observe mmm_http mmm_listener)
mmm_program(mmm_metrics metrics/mmm_metrics.cpp)
target_link_libraries(mmm_metrics PRIVATE mmm_metrics_parts)
install(TARGETS mmm_metrics DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(FILES alert/mmm_alert.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/mmm-ha)
install(FILES metrics/mmm-ha.rules.yml metrics/mmm-ha-findings.rules.yml DESTINATION ${CMAKE_INSTALL_DATADIR}/mmm-ha/prometheus)
install(FILES metrics/grafana.json DESTINATION ${CMAKE_INSTALL_DATADIR}/mmm-ha/grafana RENAME mmm-ha.json)

mmm_library(mmm_agentx_parts agentx/agentx_agent.cpp agentx/agentx_command_line.cpp agentx/mib_document.cpp)
target_link_libraries(mmm_agentx_parts PUBLIC mmm_command mmm_observe mmm_listener PRIVATE mmm_netsnmp_agent)
mmm_program(mmm_agentx agentx/mmm_agentx.cpp)
target_link_libraries(mmm_agentx PRIVATE mmm_agentx_parts)
install(TARGETS mmm_agentx DESTINATION ${CMAKE_INSTALL_SBINDIR})

mmm_library(mmm_alert_parts alert/alert_hook.cpp alert/alert_run.cpp alert/alert_settings.cpp alert/finding_watch.cpp alert/trap_sender.cpp)
target_link_libraries(mmm_alert_parts PUBLIC mmm_command mmm_observe PRIVATE PkgConfig::NETSNMP)
mmm_program(mmm_alert alert/mmm_alert.cpp)
target_link_libraries(mmm_alert PRIVATE mmm_alert_parts)
install(TARGETS mmm_alert DESTINATION ${MMM_LIBEXEC_DIR})
install(PROGRAMS alert/hooks/mail alert/hooks/webhook DESTINATION ${CMAKE_INSTALL_DATADIR}/mmm-ha/hooks)

install(FILES agentx/mmm-agentx.service metrics/mmm-metrics.service metrics/mmm-metrics.timer metrics/mmm-metrics-listener.service
    alert/mmm-alert.service DESTINATION ${MMM_SYSTEMD_DIR})
install(FILES metrics/mmm-ha-metrics.conf alert/mmm-ha-alert.conf DESTINATION /usr/lib/tmpfiles.d)
install(FILES metrics/mmm-ha-metrics.sysusers DESTINATION /usr/lib/sysusers.d RENAME mmm-ha-metrics.conf)
install(FILES agentx/mmm-ha-snmp.sysusers DESTINATION /usr/lib/sysusers.d RENAME mmm-ha-snmp.conf)
install(FILES MMM-HA-MIB.txt DESTINATION ${CMAKE_INSTALL_DATADIR}/snmp/mibs)

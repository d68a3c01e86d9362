# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_control_commands
    accept_loss.cpp admin.cpp command_line.cpp commands.cpp control_declaration.cpp history.cpp json_replies.cpp modes.cpp move_role.cpp switchover.cpp
    pacemaker_cluster.cpp preview.cpp replies.cpp watch.cpp why.cpp
    drill.cpp plan_lose.cpp rehearsal_replies.cpp restart.cpp status.cpp early_flush.cpp warm_up.cpp
    bug_report.cpp compare.cpp quarantine.cpp report_sources.cpp stranded_log.cpp table_queries.cpp)
target_link_libraries(mmm_control_commands PUBLIC mmm_command mmm_compare mmm_copies mmm_observe)
target_compile_definitions(mmm_control_commands PRIVATE MMM_VERSION="${PROJECT_VERSION}")

mmm_program(mmm_control main.cpp agent_servers.cpp live_rehearsal.cpp table_probe.cpp)
target_link_libraries(mmm_control PRIVATE mmm_control_commands)
install(TARGETS mmm_control DESTINATION ${CMAKE_INSTALL_SBINDIR})
mmm_install_completion(mmm_control)

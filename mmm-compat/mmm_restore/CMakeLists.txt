# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_restore_commands cluster_restore.cpp host_restore.cpp restore_command_line.cpp restore_context.cpp run_restore.cpp)
target_link_libraries(mmm_restore_commands PUBLIC mmm_copies PRIVATE mmm_cluster_view CLI11::CLI11)

mmm_program(mmm_restore main.cpp)
target_link_libraries(mmm_restore PRIVATE mmm_restore_commands)
install(TARGETS mmm_restore DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(FILES completion.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME mmm_restore)

# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_restore_commands cluster_restore.cpp host_restore.cpp restore_command_line.cpp restore_context.cpp run_restore.cpp)
target_link_libraries(mmm_restore_commands PUBLIC mmm_command mmm_copies PRIVATE mmm_account_renewal mmm_cluster_view)

mmm_program(mmm_restore main.cpp)
target_link_libraries(mmm_restore PRIVATE mmm_restore_commands)
install(TARGETS mmm_restore DESTINATION ${CMAKE_INSTALL_SBINDIR})
mmm_install_completion(mmm_restore)

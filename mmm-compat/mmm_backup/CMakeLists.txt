# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_backup_commands backup_command_line.cpp run_archiving.cpp run_backup.cpp)
target_link_libraries(mmm_backup_commands PUBLIC mmm_command mmm_copies)

mmm_program(mmm_backup main.cpp)
target_link_libraries(mmm_backup PRIVATE mmm_backup_commands)
install(TARGETS mmm_backup DESTINATION ${CMAKE_INSTALL_SBINDIR})
mmm_install_completion(mmm_backup)
install(FILES mmm-archive-logs.service mmm-archive-logs.timer DESTINATION ${MMM_SYSTEMD_DIR})

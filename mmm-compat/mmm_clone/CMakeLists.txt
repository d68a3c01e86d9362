# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_clone_commands clone_command_line.cpp mmm_arguments.cpp run_clone.cpp)
target_link_libraries(mmm_clone_commands PUBLIC mmm_command mmm_tool_adapters)

mmm_program(mmm_clone automatic_rebuild.cpp main.cpp running_cluster.cpp)
target_link_libraries(mmm_clone PRIVATE mmm_clone_commands mmm_copies)
install(TARGETS mmm_clone DESTINATION ${CMAKE_INSTALL_SBINDIR})
mmm_install_completion(mmm_clone)

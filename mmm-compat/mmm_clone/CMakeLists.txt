# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_clone_commands clone_command_line.cpp clone_plan.cpp mmm_arguments.cpp run_clone.cpp)
target_link_libraries(mmm_clone_commands PUBLIC mmm_tools_model mmm_cluster_view PRIVATE CLI11::CLI11)

mmm_program(mmm_clone main.cpp running_cluster.cpp)
target_link_libraries(mmm_clone PRIVATE mmm_clone_commands)
install(TARGETS mmm_clone DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(FILES completion.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME mmm_clone)

# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_health_parts health_command_line.cpp)
target_link_libraries(mmm_health_parts PUBLIC mmm_model mmm_http)
add_executable(mmm_health main.cpp)
target_link_libraries(mmm_health PRIVATE mmm_health_parts mmm_health_file mmm_ocf)
target_compile_definitions(mmm_health PRIVATE MMM_VERSION="${PROJECT_VERSION}")
install(TARGETS mmm_health DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(FILES mmm-health.service DESTINATION ${MMM_SYSTEMD_DIR})
install(FILES completion.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME mmm_health)
add_dependencies(programs mmm_health)

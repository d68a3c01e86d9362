# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_health_parts health_command_line.cpp)
target_link_libraries(mmm_health_parts PUBLIC mmm_command mmm_model mmm_http)
mmm_program(mmm_health main.cpp)
target_link_libraries(mmm_health PRIVATE mmm_health_parts mmm_health_file mmm_ocf)
install(TARGETS mmm_health DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(FILES mmm-health.service DESTINATION ${MMM_SYSTEMD_DIR})
mmm_install_completion(mmm_health)

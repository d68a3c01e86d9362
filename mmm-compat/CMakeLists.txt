# SPDX-License-Identifier: GPL-2.0-or-later
mmm_tool_code()

add_subdirectory(mmm_control)
add_subdirectory(mmm_config)
add_subdirectory(mmm_clone)
add_subdirectory(mmm_backup)
add_subdirectory(mmm_restore)
add_subdirectory(mmm_site)
install(DIRECTORY ansible/mmm_ha DESTINATION ${CMAKE_INSTALL_DATADIR}/ansible/roles)

# SPDX-License-Identifier: GPL-2.0-or-later
mmm_tool_code()

add_subdirectory(mmm_control)
add_dependencies(programs mmm_control)
add_subdirectory(mmm_config)
add_dependencies(programs mmm_config_program)
add_subdirectory(mmm_clone)
add_subdirectory(mmm_backup)
add_subdirectory(mmm_restore)
add_subdirectory(mmm_site)
add_dependencies(programs mmm_clone mmm_backup mmm_restore mmm_site)

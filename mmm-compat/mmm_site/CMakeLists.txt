# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_site_dump fill_statements.cpp)
target_link_libraries(mmm_site_dump PUBLIC mmm_command mmm_tools_model)

mmm_program(mmm_site dump_transfer.cpp fill.cpp give_back.cpp main.cpp row_copy.cpp site_steps.cpp site_warnings.cpp take_over.cpp this_site.cpp)
target_link_libraries(mmm_site PRIVATE mmm_site_dump mmm_copies mmm_cluster_view)
install(TARGETS mmm_site DESTINATION ${CMAKE_INSTALL_SBINDIR})
mmm_install_completion(mmm_site)

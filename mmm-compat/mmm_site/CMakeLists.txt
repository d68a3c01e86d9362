# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_site_dump dump_filter.cpp fill_statements.cpp)
target_link_libraries(mmm_site_dump PUBLIC mmm_tools_model)

mmm_program(mmm_site dump_transfer.cpp fill.cpp give_back.cpp main.cpp site_steps.cpp take_over.cpp this_site.cpp)
target_link_libraries(mmm_site PRIVATE mmm_site_dump mmm_copies mmm_cluster_view CLI11::CLI11)
# Apart: the parser of options is slow to compile.
set_source_files_properties(main.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
install(TARGETS mmm_site DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(FILES completion.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME mmm_site)

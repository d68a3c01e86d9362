# SPDX-License-Identifier: GPL-2.0-or-later
mmm_tool_code()

mmm_library(mmm_command command_frame.cpp completion.cpp declaration.cpp parser.cpp)
target_link_libraries(mmm_command PUBLIC mmm_base PRIVATE CLI11::CLI11)

function(mmm_install_completion program)
    configure_file(${CMAKE_CURRENT_FUNCTION_LIST_DIR}/completion.bash completions/${program} @ONLY)
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/completions/${program} DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
endfunction()

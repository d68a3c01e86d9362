# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_ocf
    runtime/environment.cpp runtime/metadata.cpp runtime/open_server.cpp runtime/run_agent.cpp)
target_link_libraries(mmm_ocf PUBLIC mmm_parameters)
target_compile_definitions(mmm_ocf PRIVATE MMM_VERSION="${PROJECT_VERSION}" MMM_OCF_DTD="${MMM_LIBEXEC_DIR}/ra-api-1.1.dtd")
install(FILES runtime/ra-api-1.1.dtd DESTINATION ${MMM_LIBEXEC_DIR})

# An agent is a small static library and a main, so that unit tests link all but the main. The
# program must be called as Pacemaker's type is: the folder keeps equal names apart.
function(mmm_agent name)
    cmake_parse_arguments(AGENT "" "" "SOURCES;LIBRARIES" ${ARGN})
    mmm_library(ocf_${name}_actions ${AGENT_SOURCES})
    target_link_libraries(ocf_${name}_actions PUBLIC mmm_ocf ${AGENT_LIBRARIES})
    mmm_program(ocf_${name} main.cpp)
    target_link_libraries(ocf_${name} PRIVATE ocf_${name}_actions)
    set_target_properties(ocf_${name} PROPERTIES
        OUTPUT_NAME ${name} RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/ocf/${MMM_OCF_PROVIDER})
    install(TARGETS ocf_${name} DESTINATION ${MMM_OCF_AGENT_DIR})
    set_property(GLOBAL APPEND PROPERTY MMM_AGENTS ${name})
endfunction()

add_subdirectory(vip)
add_subdirectory(mysql)
add_subdirectory(mond)
add_subdirectory(broker)
add_subdirectory(transfer)
add_subdirectory(health)

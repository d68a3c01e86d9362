# SPDX-License-Identifier: GPL-2.0-or-later
# Parsers of what operators and other programs write, fed with whatever clang's libFuzzer comes up with.
# Built by the presets "asan" and "fuzz" only: the sanitizers are in their flags.
if(NOT MMM_FUZZ)
    return()
endif()
add_custom_target(fuzzers)
add_dependencies(checks fuzzers)

# name_fuzz.cpp is the target, corpus/name what it begins with (and what CORPUS names besides), test fuzz.name a
# call of ./run.
function(mmm_fuzz_target name)
    cmake_parse_arguments(FUZZ "" "" "LIBRARIES;CORPUS" ${ARGN})
    add_executable(${name}_fuzz ${name}_fuzz.cpp)
    target_link_libraries(${name}_fuzz PRIVATE mmm_build_flags ${FUZZ_LIBRARIES})
    target_link_options(${name}_fuzz PRIVATE -fsanitize=fuzzer)
    mmm_use_common_headers(${name}_fuzz)
    add_dependencies(fuzzers ${name}_fuzz)
    add_test(NAME fuzz.${name}
        COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:${name}_fuzz>
            ${PROJECT_BINARY_DIR}/fuzz/${name} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name} ${FUZZ_CORPUS})
    set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz TIMEOUT 3600)
endfunction()

mmm_fuzz_target(addresses LIBRARIES ocf_vip_actions mmm_model)
mmm_fuzz_target(client_texts LIBRARIES mmm_site_dump)
mmm_fuzz_target(cluster_records LIBRARIES mmm_cluster_tools)
mmm_fuzz_target(cluster_xml LIBRARIES mmm_tool_adapters CORPUS ${PROJECT_SOURCE_DIR}/tests/data/pacemaker-2.1.5)
mmm_fuzz_target(command_line LIBRARIES mmm_control_commands mmm_health_parts)
mmm_fuzz_target(fence_options LIBRARIES fence_mmm_actions)
mmm_fuzz_target(gtid LIBRARIES mmm_model)
mmm_fuzz_target(host_texts LIBRARIES ocf_mysql_actions mmm_tools_model)
mmm_fuzz_target(mmm_files LIBRARIES mmm_tool_adapters)
mmm_fuzz_target(option_file LIBRARIES mmm_config)
mmm_fuzz_target(packets LIBRARIES mmm_net mmm_db PkgConfig::NL)
mmm_fuzz_target(process_list LIBRARIES mmm_db)
mmm_fuzz_target(report_texts LIBRARIES mmm_tools_model)
mmm_fuzz_target(row_events LIBRARIES mmm_tools_model)
mmm_fuzz_target(server_answers LIBRARIES mmm_db)
mmm_fuzz_target(stored_logs LIBRARIES mmm_tools_model)
mmm_fuzz_target(transfer LIBRARIES ocf_transfer_actions)

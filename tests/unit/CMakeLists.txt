# SPDX-License-Identifier: GPL-2.0-or-later
# The tree mirrors the sources: lib/model/host/host_state.cpp is tested by unit/model/host_state_test.cpp.

# The tests run for seconds and compile for minutes, so a preset may optimise them less than the libraries that they test.
set(MMM_TEST_FLAGS "" CACHE STRING "Compiler options for the unit tests, which follow those of the build type")

# GoogleTest's headers take longer to read than most tests: they are compiled once, for all.
add_library(mmm_test_headers STATIC test_headers.cpp)
target_link_libraries(mmm_test_headers PRIVATE mmm_build_flags GTest::gmock)
target_compile_options(mmm_test_headers PRIVATE ${MMM_TEST_FLAGS})
target_precompile_headers(mmm_test_headers PRIVATE <gmock/gmock.h> <gtest/gtest.h>
    <chrono> <filesystem> <fstream> <map> <optional> <random> <span> <string> <thread> <vector>)

# ALONE: sources whose helpers have names that others use, too, so they are compiled for themselves.
function(mmm_unit_test name)
    cmake_parse_arguments(TEST "" "" "SOURCES;ALONE;LIBRARIES" ${ARGN})
    add_executable(${name} ${TEST_SOURCES} ${TEST_ALONE})
    set_source_files_properties(${TEST_ALONE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    target_link_libraries(${name} PRIVATE mmm_build_flags ${TEST_LIBRARIES} GTest::gmock_main)
    target_compile_options(${name} PRIVATE ${MMM_TEST_FLAGS})
    if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
        target_precompile_headers(${name} REUSE_FROM mmm_test_headers)
    endif()
    set_target_properties(${name} PROPERTIES UNITY_BUILD_BATCH_SIZE 8)
    add_dependencies(checks ${name})
    # A printed value may have addresses, and then the name of its test would change from build to build.
    gtest_discover_tests(${name} TEST_PREFIX ${name}. NO_PRETTY_VALUES DISCOVERY_TIMEOUT 60
        PROPERTIES LABELS unit TIMEOUT 240)
endfunction()
add_subdirectory(cluster)
add_subdirectory(base)
add_subdirectory(command)
add_subdirectory(config)
add_subdirectory(db)
add_subdirectory(model)
add_subdirectory(mond)
add_subdirectory(mysql)
add_subdirectory(runtime)
add_subdirectory(stonith)
add_subdirectory(net)
add_subdirectory(vip)
add_subdirectory(mmm_control)
add_subdirectory(mmm_config)
add_subdirectory(snmp)
add_subdirectory(tools)
add_subdirectory(transfer)
add_subdirectory(mmm_clone)
add_subdirectory(mmm_site)

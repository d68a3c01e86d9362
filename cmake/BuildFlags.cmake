# SPDX-License-Identifier: GPL-2.0-or-later
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
    message(FATAL_ERROR "mmm-ha needs GCC 16 or later, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}. "
        "Name a newer one in CXX, and configure in a new folder.")
endif()
# There are no modules, and looking for them would read each source twice.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)

# Many sources in one go compile in a third of the time.
set(CMAKE_UNITY_BUILD ON CACHE BOOL "Compile many sources in one go")
set(CMAKE_UNITY_BUILD_BATCH_SIZE 24 CACHE STRING "How many sources")

# A plain "cmake -B build" gives programs that are fit to be installed, and hardened as the packages are.
if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CXX_FLAGS)
    set(CMAKE_CXX_FLAGS "-O2 -fPIE -fstack-protector-strong -fstack-clash-protection -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2")
    string(APPEND CMAKE_EXE_LINKER_FLAGS " -pie -Wl,-z,relro,-z,now")
    set(MMM_TEST_FLAGS "-O0;-U_FORTIFY_SOURCE" CACHE STRING "Compiler options for the unit tests")
endif()

# Flags of our own code, as one target to link. Otherwise optimisation and hardening come from the caller
# (dpkg-buildflags, %optflags); -Werror stands only in the presets for development and in .ci/run, so that a newer
# compiler never breaks a user's build.
add_library(mmm_build_flags INTERFACE)
target_compile_features(mmm_build_flags INTERFACE cxx_std_23)
target_compile_definitions(mmm_build_flags INTERFACE _GLIBCXX_ASSERTIONS)
target_compile_options(mmm_build_flags INTERFACE
    -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wold-style-cast
    -Wnon-virtual-dtor -Woverloaded-virtual -Wswitch-enum -Wundef)
if(NOT CMAKE_UNITY_BUILD) # there a name may well be that of something in another file
    target_compile_options(mmm_build_flags INTERFACE -Wshadow)
endif()
target_include_directories(mmm_build_flags INTERFACE ${PROJECT_SOURCE_DIR})
set(CMAKE_CXX_EXTENSIONS OFF)

# Of the preset "asan": tests/run reads what the sanitizers wrote into this folder. A source of each program, as
# out of a library the linker would take the sanitizer's own empty default first.
set(MMM_SANITIZER_REPORTS "" CACHE PATH "Folder for the sanitizers' reports; the flags themselves are the caller's")
if(MMM_SANITIZER_REPORTS)
    file(MAKE_DIRECTORY ${MMM_SANITIZER_REPORTS})
    set(options ${PROJECT_BINARY_DIR}/sanitizer_options.cpp)
    configure_file(${PROJECT_SOURCE_DIR}/tests/runner/sanitizer_options.cpp.in ${options} @ONLY)
    target_sources(mmm_build_flags INTERFACE $<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:${options}>)
endif()

# A target with the precompiled headers; further arguments are compiler options.
function(mmm_precompile_headers name)
    add_library(${name} OBJECT ${PROJECT_SOURCE_DIR}/cmake/common_headers.cpp)
    target_link_libraries(${name} PRIVATE mmm_build_flags)
    target_compile_options(${name} PRIVATE ${ARGN})
    target_precompile_headers(${name} PRIVATE
        <algorithm> <array> <chrono> <filesystem> <functional> <map> <memory> <optional> <set> <span> <string> <vector>
        ${PROJECT_SOURCE_DIR}/lib/base/cat.h ${PROJECT_SOURCE_DIR}/lib/base/result.h)
endfunction()

# Headers that nearly every source includes are compiled once. Only in a unity build: the others show a missing include.
if(CMAKE_UNITY_BUILD)
    # Some libraries ask for -pthread, and a precompiled header needs the same options everywhere.
    target_compile_options(mmm_build_flags INTERFACE -pthread)
    mmm_precompile_headers(mmm_common_headers)
endif()
set(MMM_HEADERS mmm_common_headers)

function(mmm_use_common_headers name)
    if(TARGET ${MMM_HEADERS})
        target_precompile_headers(${name} REUSE_FROM ${MMM_HEADERS})
    endif()
endfunction()

# One internal library: static, never installed, so that a package upgrade under a running cluster
# replaces each program at once and no agent can meet an older library.
function(mmm_library name)
    add_library(${name} STATIC ${ARGN})
    target_link_libraries(${name} PUBLIC mmm_build_flags)
    mmm_use_common_headers(${name})
endfunction()

# One program of the product, which the target "programs" builds.
function(mmm_program name)
    add_executable(${name} ${ARGN})
    target_link_libraries(${name} PRIVATE mmm_build_flags)
    target_compile_definitions(${name} PRIVATE MMM_VERSION="${PROJECT_VERSION}")
    # A host's own libstdc++ may be older than the compiler's. A monitor, which is mostly the loading of libraries, also
    # takes a quarter less this way.
    target_link_options(${name} PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-static-libstdc++;-static-libgcc>")
    mmm_use_common_headers(${name})
    add_dependencies(programs ${name})
endfunction()

# For the code of this folder and those below: it mostly waits for servers and disks, so a preset may optimise it less.
set(MMM_TOOL_FLAGS "" CACHE STRING "Compiler options for the tools, which follow those of the build type")
macro(mmm_tool_code)
    add_compile_options(${MMM_TOOL_FLAGS})
    if(TARGET mmm_tool_headers)
        set(MMM_HEADERS mmm_tool_headers)
    endif()
endmacro()

# g++ refuses a header that was precompiled with -O2 for a source with -O1.
if(CMAKE_UNITY_BUILD AND MMM_TOOL_FLAGS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    mmm_precompile_headers(mmm_tool_headers ${MMM_TOOL_FLAGS})
endif()

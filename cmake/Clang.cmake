# SPDX-License-Identifier: GPL-2.0-or-later
# clang for the sanitizers, the fuzzers and clang-tidy. It gets the standard library of the g++ that compiles the programs:
# by itself it would take the system's, which may be too old.
execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
execute_process(COMMAND g++ -print-file-name=libstdc++.so OUTPUT_VARIABLE libstdcxx COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
cmake_path(GET libstdcxx PARENT_PATH CMAKE_BUILD_RPATH)
set(CMAKE_INSTALL_RPATH ${CMAKE_BUILD_RPATH})
set(CMAKE_CXX_COMPILER clang++-22 --gcc-install-dir=${gcc_folder})

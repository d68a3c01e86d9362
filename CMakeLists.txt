# SPDX-License-Identifier: GPL-2.0-or-later
cmake_minimum_required(VERSION 4.4)

# The only place where the version stands.
project(mmm-ha VERSION 0.7.0 LANGUAGES CXX
    DESCRIPTION "MySQL and MariaDB master-master replication high availability for Pacemaker")

include(CTest)
include(cmake/BuildFlags.cmake)
include(cmake/Dependencies.cmake)
include(cmake/InstallLayout.cmake)

# Everything that is installed, without the tests: what the lab needs.
add_custom_target(programs)

add_subdirectory(lib)
add_subdirectory(ocf-agent)
add_subdirectory(mmm-compat)
add_subdirectory(stonith)
add_subdirectory(snmp)
include(cmake/ManPages.cmake)
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()

# SPDX-License-Identifier: GPL-2.0-or-later
find_package(GTest 1.11 REQUIRED)
include(GoogleTest)

# What is run to its end at once: unit tests, and fuzzers if the preset has them.
add_custom_target(checks)
add_subdirectory(unit)
add_subdirectory(lint)
add_subdirectory(component/copies)
add_subdirectory(component/dialects)
add_subdirectory(fuzz)
add_subdirectory(simulation)
add_subdirectory(spin)

# SPDX-License-Identifier: GPL-2.0-or-later
if(NOT MMM_SIMULATION)
    return()
endif()

function(mmm_spin_test name)
    add_test(NAME spin/${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${ARGN})
    set_tests_properties(spin/${name} PROPERTIES LABELS simulation TIMEOUT 600)
endfunction()

mmm_spin_test(all-rules)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS pair.pml)
file(READ pair.pml model)
string(REGEX MATCHALL "RULE_[A-Z_]+" rules "${model}")
list(REMOVE_DUPLICATES rules)
foreach(rule ${rules})
    mmm_spin_test(without.${rule} ${rule})
endforeach()

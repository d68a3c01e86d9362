# SPDX-License-Identifier: GPL-2.0-or-later
# The program links what a sick machine has: no database client, no command-line library.
mmm_library(fence_mmm_actions evidence.cpp fence_actions.cpp metadata.cpp options.cpp probes.cpp)
target_link_libraries(fence_mmm_actions PUBLIC mmm_base mmm_icmp)
mmm_program(fence_mmm main.cpp)
target_link_libraries(fence_mmm PRIVATE fence_mmm_actions)
install(TARGETS fence_mmm DESTINATION ${CMAKE_INSTALL_SBINDIR})

mmm_program(fence_mmm_lease lease/fencing_attempt.cpp lease/lease_fence.cpp lease/main.cpp)
target_link_libraries(fence_mmm_lease PRIVATE mmm_node mmm_cluster_view mmm_corosync mmm_icmp)
install(TARGETS fence_mmm_lease DESTINATION ${CMAKE_INSTALL_SBINDIR})

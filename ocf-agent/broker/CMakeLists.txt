# SPDX-License-Identifier: GPL-2.0-or-later
mmm_program(mmm_broker main.cpp)
target_link_libraries(mmm_broker PRIVATE mmm_pacemaker_daemons)
install(TARGETS mmm_broker DESTINATION ${MMM_LIBEXEC_DIR})

# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(mmm_clone_test
    SOURCES clone_command_line_test.cpp clone_plan_test.cpp mmm_arguments_test.cpp rebuild_plan_test.cpp run_clone_test.cpp
    LIBRARIES mmm_clone_commands)

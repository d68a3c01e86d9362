# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(mmm_control_test
    SOURCES accept_loss_test.cpp admin_test.cpp command_line_test.cpp history_test.cpp preview_test.cpp
        replies_test.cpp
    ALONE rehearsal_test.cpp commands_test.cpp modes_test.cpp move_role_test.cpp restart_test.cpp warm_up_test.cpp
    LIBRARIES mmm_control_commands)
target_compile_definitions(mmm_control_test PRIVATE
    MMM_TEST_DATA="${PROJECT_SOURCE_DIR}/tests/data")

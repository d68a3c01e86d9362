# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(command_test
    SOURCES command_frame_test.cpp
    LIBRARIES mmm_command)

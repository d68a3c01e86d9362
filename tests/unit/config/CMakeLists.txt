# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(config_test
    SOURCES history_file_test.cpp
    ALONE option_file_test.cpp
    LIBRARIES mmm_config)

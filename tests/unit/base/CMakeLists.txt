# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(base_test
    SOURCES cat_test.cpp deadline_test.cpp fd_test.cpp ip_address_test.cpp json_test.cpp process_lock_test.cpp result_test.cpp state_file_test.cpp
        subprocess_test.cpp text_test.cpp whole_file_test.cpp foreign_text_test.cpp housekeeping_test.cpp
    ALONE local_socket_test.cpp
    LIBRARIES mmm_base)

# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(db_test
    SOURCES grants_test.cpp held_commits_test.cpp mariadb_answers_test.cpp mariadb_source_test.cpp
        mysql_dialect_test.cpp mysql_relay_log_test.cpp ping_test.cpp rows_test.cpp
    ALONE hold_ups_test.cpp mysql_answers_test.cpp relay_log_scan_test.cpp
    LIBRARIES mmm_db)

# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(ocf_mysql_test
    SOURCES memory/agent_state_file_test.cpp memory/host_memory_test.cpp memory/log_files_test.cpp
        memory/note_store_test.cpp
        mysql_settings_test.cpp server/killed_process_test.cpp server/server_connections_test.cpp slow_start_test.cpp
    LIBRARIES ocf_mysql_actions)

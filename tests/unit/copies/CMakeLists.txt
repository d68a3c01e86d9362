# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(copies_test
    SOURCES backup_settings_test.cpp half_exchange_test.cpp mmm_arguments_test.cpp server_files_test.cpp tools_test.cpp
    LIBRARIES mmm_backups mmm_backup_commands mmm_restore_commands)

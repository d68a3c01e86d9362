# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Copies of a server's data, for mmm_clone, mmm_backup and mmm_restore.
mmm_library(mmm_copies
    backup_tool.cpp check_tables.cpp child_program.cpp copy.cpp data_mounts.cpp data_places.cpp early_writing.cpp
    file_moves.cpp finish_copy.cpp host_files.cpp local_server.cpp log_places.cpp
    mysql_clone.cpp observe_source.cpp packed_clone.cpp piped_program.cpp sandbox.cpp scratch_server.cpp secret_options.cpp
    server_files.cpp table_inventory.cpp)
target_link_libraries(mmm_copies PUBLIC mmm_node)

# Backups and the archive of logs, and the way back from them.
mmm_library(mmm_backups
    backup_folder.cpp backup_settings.cpp local_time.cpp store.cpp stored_stream.cpp take_backup.cpp
    archive_files.cpp archive_logs.cpp own_binary_log.cpp transaction_reader.cpp log_spool.cpp replay.cpp restored_data.cpp)
target_link_libraries(mmm_backups PUBLIC mmm_copies PRIVATE mmm_tls)

# For commands that are typed on a host of the cluster.
mmm_library(mmm_own_database cluster_marks.cpp mmm_tools_file.cpp own_database.cpp replaced_data.cpp)
target_link_libraries(mmm_own_database PUBLIC mmm_backups PRIVATE mmm_cluster_view)

# SPDX-License-Identifier: GPL-2.0-or-later
# Copies of a server's data, for mmm_clone, mmm_backup and mmm_restore.
mmm_library(mmm_copies
    backup_folder.cpp backup_tool.cpp check_tables.cpp child_program.cpp client_programs.cpp compression.cpp copy.cpp
    data_places.cpp early_writing.cpp file_moves.cpp finish_copy.cpp log_places.cpp mysql_clone.cpp
    observe_source.cpp replay.cpp scratch_server.cpp secret_options.cpp server_files.cpp take_backup.cpp)
target_link_libraries(mmm_copies PUBLIC mmm_node)

# For commands that are typed on a host of the cluster.
mmm_library(mmm_own_database mmm_tools_file.cpp own_database.cpp replaced_data.cpp)
target_link_libraries(mmm_own_database PUBLIC mmm_copies PRIVATE mmm_cluster_view)

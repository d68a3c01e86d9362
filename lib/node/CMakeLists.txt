# SPDX-License-Identifier: GPL-2.0-or-later
# Apart, for the agent of the addresses, which needs no database.
mmm_library(mmm_parameters parameters.cpp)
target_link_libraries(mmm_parameters PUBLIC mmm_base)

# Apart, for mmm_health, which needs neither a database nor Pacemaker.
mmm_library(mmm_health_file health_file.cpp)
target_link_libraries(mmm_health_file PUBLIC mmm_model)

mmm_library(mmm_node
    agent_state.cpp agent_state_changes.cpp agent_state_file.cpp binlog_archive.cpp catch_up_watch.cpp client_account.cpp configured_settings.cpp half_exchange.cpp host_address.cpp
    host_memory.cpp log_files.cpp log_reader.cpp note_store.cpp observe.cpp parameter_table.cpp server_connections.cpp settings.cpp
    term_store.cpp look_file.cpp site_store.cpp client_hold.cpp epoch_store.cpp defect_file.cpp mount_points.cpp replica_stop.cpp
    socket_clients.cpp user_tables.cpp doubted_tables.cpp read_options.cpp login_keeper.cpp)
target_link_libraries(mmm_node PUBLIC mmm_parameters mmm_model mmm_config mmm_db mmm_cluster_tools mmm_net Threads::Threads)
target_compile_definitions(mmm_node PRIVATE MMM_DEFAULT_MYSQLD="${MMM_DEFAULT_MYSQLD}")

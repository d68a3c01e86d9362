# SPDX-License-Identifier: GPL-2.0-or-later
# ARCHITECTURE.md says which folder may include which; tests/lint/includes.py checks that.
mmm_library(mmm_base
    base/background.cpp base/cat.cpp base/confinement.cpp base/field_table.cpp base/file_lock.cpp base/file_passing.cpp
    base/guarded_path.cpp base/ip_address.cpp base/json.cpp base/local_socket.cpp base/log.cpp base/process_lock.cpp
    base/replace_file.cpp base/saved_text.cpp base/state_file.cpp base/subprocess.cpp base/whole_file.cpp
    base/foreign_text.cpp base/format.cpp base/program_start.cpp base/process_facts.cpp)

add_subdirectory(command)
add_subdirectory(model)

mmm_library(mmm_config config/data_homes.cpp config/history_file.cpp config/option_file.cpp)
target_link_libraries(mmm_config PUBLIC mmm_model)

mmm_library(mmm_db
    db/applier_workers.cpp db/memory_tables.cpp db/prepared_xa.cpp
    db/account_expiry.cpp db/client_try.cpp db/client_library.cpp db/connection.cpp db/grants.cpp db/held_commits.cpp db/hold_ups.cpp
    db/late_acknowledgement.cpp db/link_options.cpp db/log_events.cpp db/mariadb_answers.cpp db/mariadb_domain.cpp
    db/mariadb_position.cpp db/mariadb_server.cpp db/mariadb_source.cpp db/mysql_answers.cpp db/mysql_cut_transaction.cpp
    db/mysql_dialect.cpp db/mysql_relay_log.cpp db/mysql_semi_sync.cpp db/mysql_server.cpp db/mysql_source.cpp db/mysql_wait.cpp
    db/named_connections.cpp db/preflight_queries.cpp db/relay_log_reader.cpp db/relay_log_scan.cpp db/rows.cpp
    db/scheduled_events.cpp db/server.cpp db/sessions.cpp db/site_statements.cpp db/commit_counters.cpp db/buffer_pool.cpp
    db/blocked_optimize.cpp)
target_link_libraries(mmm_db PUBLIC mmm_model PRIVATE ${CMAKE_DL_LIBS})
target_include_directories(mmm_db SYSTEM PRIVATE ${MYSQL_CLIENT_INCLUDE_DIRS})

add_subdirectory(cluster)

# Apart, for programs that must not need libnl.
mmm_library(mmm_icmp net/icmp.cpp net/name_service.cpp net/socket_address.cpp net/tcp_knock.cpp)
target_link_libraries(mmm_icmp PUBLIC mmm_base)

mmm_library(mmm_net
    net/address_removal.cpp net/announcer.cpp net/arp_packet.cpp net/duplicate_detection.cpp net/ethernet.cpp net/interface.cpp
    net/held_addresses.cpp net/known_clients.cpp net/late_segment.cpp net/link_settings.cpp net/lost_connections.cpp net/ndisc_packet.cpp net/netlink.cpp
    net/netlink_message.cpp net/netlink_socket.cpp net/network_namespace.cpp net/packet_socket.cpp net/parting.cpp
    net/tcp_connection.cpp net/tcp_connections.cpp net/tcp_counters.cpp net/tcp_link.cpp
    net/connection_ages.cpp net/gate_rules.cpp net/hold_rules.cpp net/packet_filter.cpp net/client_gate.cpp net/keeper_messages.cpp net/refused_attempts.cpp)
target_link_libraries(mmm_net PUBLIC mmm_icmp PRIVATE PkgConfig::NL ${CMAKE_DL_LIBS})

mmm_library(mmm_http http/http_server.cpp)
target_link_libraries(mmm_http PUBLIC mmm_base PRIVATE PkgConfig::MICROHTTPD)

add_subdirectory(node)
add_subdirectory(tools)

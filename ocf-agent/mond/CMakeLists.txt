# SPDX-License-Identifier: GPL-2.0-or-later
# As an agent: a small static library, and a main.
mmm_library(mmm_mond_parts
    child_keeper.cpp child_task.cpp client_share.cpp configuration_watch.cpp daemon.cpp daemon_call.cpp disk_judge.cpp disk_watch.cpp event_loop.cpp failure_report.cpp judging.cpp lease_keeper.cpp cluster_policy.cpp
    manager_watch.cpp ping_watch.cpp server_ping.cpp quorum_watch.cpp server_life.cpp server_watch.cpp spare_connection.cpp file_notices.cpp health_reporter.cpp
    address_watch.cpp commit_guard.cpp link_watch.cpp replica_watch.cpp writer_task.cpp
    checks/check_table.cpp checks/damage_watch.cpp checks/failover_logins.cpp checks/option_watch.cpp checks/reach_watch.cpp checks/role_links.cpp
    checks/published_facts.cpp checks/session_watch.cpp checks/stale_failures.cpp checks/trying_client.cpp checks/writer_probe.cpp
    cluster_contact.cpp untold_clients.cpp commit_progress.cpp page_lists.cpp fenced_hosts.cpp fenced_server.cpp lease_renewal.cpp lease_rounds.cpp
    lease_record.cpp other_leases.cpp rejoin_guard.cpp)
target_link_libraries(mmm_mond_parts PUBLIC ocf_mysql_actions mmm_icmp PRIVATE ocf_vip_actions PkgConfig::QB mmm_health_file mmm_corosync mmm_cluster_view)
mmm_program(mmm_mond main.cpp)
target_link_libraries(mmm_mond PRIVATE mmm_mond_parts)
install(TARGETS mmm_mond DESTINATION ${MMM_LIBEXEC_DIR})

# SPDX-License-Identifier: GPL-2.0-or-later
mmm_agent(mysql
    SOURCES
        cluster_settings.cpp demote.cpp host_setup.cpp metadata.cpp mond_process.cpp monitor.cpp monitor_helper.cpp monitor_look.cpp notify.cpp
        promote.cpp start.cpp stop.cpp validate_all.cpp
        server/check_settings.cpp server/disk_room.cpp server/first_statements.cpp server/hung_server.cpp server/killed_process.cpp
        server/server_log.cpp server/server_process.cpp server/link_tls.cpp server/waiting_commits.cpp
        memory/cluster_memory.cpp memory/homecoming.cpp memory/lease_notes.cpp memory/lost_hosts.cpp memory/openings.cpp memory/record_safety.cpp
        memory/first_commit.cpp memory/recorder.cpp
        host/failed_server.cpp host/judge.cpp host/neighbours.cpp host/power_notes.cpp host/progress.cpp host/promise_watch.cpp
        host/data_doubts.cpp host/login_watch.cpp host/option_watch.cpp host/reach.cpp host/report.cpp host/report_check.cpp host/versions.cpp
        recovery/launch.cpp recovery/roll_back.cpp recovery/slow_start.cpp
        replication/admission.cpp replication/going_alone.cpp replication/client_locks.cpp replication/closing.cpp replication/decisions.cpp
        replication/early_turn.cpp replication/fault_point.cpp replication/follow.cpp replication/handover.cpp replication/lost_writer.cpp
        replication/next_writer.cpp replication/other_site.cpp replication/own_log.cpp replication/plan_runner.cpp replication/promotion.cpp
        replication/promotion_inputs.cpp replication/put_off.cpp replication/reconcile.cpp replication/ring_pause.cpp
        replication/salvage.cpp replication/stop_replication.cpp replication/unopened.cpp replication/writers_chores.cpp
        replication/writers_survey.cpp replication/refusal.cpp
    LIBRARIES mmm_node)
file(RELATIVE_PATH MMM_MOND_FROM_AGENT ${MMM_OCF_AGENT_DIR} ${MMM_LIBEXEC_DIR}/mmm_mond)
target_compile_definitions(ocf_mysql_actions PRIVATE MMM_MOND_FROM_AGENT="${MMM_MOND_FROM_AGENT}")

# systemd reads this folder on every distribution, wherever that keeps its own units.
install(FILES pacemaker.service.conf DESTINATION ${MMM_SYSTEMD_DIR}/pacemaker.service.d RENAME mmm-ha.conf)
# These programs look below /etc, whatever the installation prefix is.
install(FILES logrotate.conf DESTINATION /etc/logrotate.d RENAME mmm-ha-resource-agents)
install(FILES needrestart.conf DESTINATION /etc/needrestart/conf.d RENAME mmm-ha.conf)

# SPDX-License-Identifier: GPL-2.0-or-later
mmm_agent(mysql
    SOURCES
        cluster_settings.cpp demote.cpp host_setup.cpp metadata.cpp mond_process.cpp monitor.cpp monitor_helper.cpp monitor_look.cpp notify.cpp
        parking.cpp promote.cpp start.cpp stop.cpp validate_all.cpp
        server/check_settings.cpp server/disk_room.cpp server/first_statements.cpp server/hung_server.cpp server/killed_process.cpp
        server/server_log.cpp server/server_process.cpp server/site_environment.cpp server/server_work.cpp server/link_tls.cpp server/waiting_commits.cpp
        memory/cluster_memory.cpp memory/homecoming.cpp memory/lease_notes.cpp memory/lost_hosts.cpp memory/openings.cpp memory/record_safety.cpp
        memory/first_commit.cpp memory/kept_attributes.cpp host/notes_watch.cpp memory/events.cpp memory/recorder.cpp
        host/defects.cpp host/disk_report.cpp host/failed_server.cpp host/judge.cpp host/neighbours.cpp host/power_notes.cpp host/progress.cpp host/promise_watch.cpp
        host/data_doubts.cpp checks/check_runner.cpp checks/monitor_checks.cpp host/package_care.cpp host/reach.cpp host/report.cpp host/report_check.cpp host/versions.cpp
        host/shown_certificate.cpp
        recovery/launch.cpp recovery/roll_back.cpp recovery/slow_start.cpp recovery/start_pauses.cpp
        host/last_ddl.cpp host/started_tables.cpp host/unsafe_tables.cpp
        jobs/job_runner.cpp checks/data_jobs.cpp checks/optimize_job.cpp checks/memory_room_job.cpp following/peer_catch_up_job.cpp
        recovery/slow_stop.cpp server/work_watch.cpp server/writer_need.cpp following/long_relay_log.cpp
        steps/client_locks.cpp steps/closing.cpp steps/fault_point.cpp steps/handover.cpp steps/plan_runner.cpp
        steps/event_takeover.cpp
        following/admission.cpp following/decisions.cpp following/early_turn.cpp following/follow.cpp following/next_writer.cpp
        following/other_site.cpp following/own_log.cpp following/reconcile.cpp following/salvage.cpp steps/worker_care.cpp
        writer/default_durability.cpp writer/going_alone.cpp writer/own_term.cpp writer/ring_pause.cpp writer/writers_chores.cpp writer/writers_survey.cpp
        promotion/lost_writer.cpp promotion/promotion.cpp promotion/promotion_inputs.cpp promotion/put_off.cpp promotion/refusal.cpp
        promotion/unopened.cpp steps/client_drain.cpp host/awaited_data.cpp
    LIBRARIES mmm_node)
file(RELATIVE_PATH MMM_MOND_FROM_AGENT ${MMM_OCF_AGENT_DIR} ${MMM_LIBEXEC_DIR}/mmm_mond)
target_compile_definitions(ocf_mysql_actions PRIVATE MMM_MOND_FROM_AGENT="${MMM_MOND_FROM_AGENT}"
    MMM_CLONE_PROGRAM="${CMAKE_INSTALL_FULL_SBINDIR}/mmm_clone"
    MMM_CONTROL_PROGRAM="${CMAKE_INSTALL_FULL_SBINDIR}/mmm_control")

# systemd reads this folder on every distribution, wherever that keeps its own units.
install(FILES pacemaker.service.conf DESTINATION ${MMM_SYSTEMD_DIR}/pacemaker.service.d RENAME mmm-ha.conf)
# These programs look below /etc, whatever the installation prefix is.
install(FILES logrotate.conf DESTINATION /etc/logrotate.d RENAME mmm-ha-resource-agents)
install(FILES needrestart.conf DESTINATION /etc/needrestart/conf.d RENAME mmm-ha.conf)

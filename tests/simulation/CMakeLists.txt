# SPDX-License-Identifier: GPL-2.0-or-later
# The agent's own sources with everything below them simulated: the files named here are the real ones, those of the
# agent and of lib that are missing are defined by the simulation (README.md).
function(mmm_simulated name folder)
    list(TRANSFORM ARGN PREPEND ${PROJECT_SOURCE_DIR}/${folder}/)
    add_library(${name} OBJECT EXCLUDE_FROM_ALL ${ARGN})
    target_include_directories(${name} BEFORE PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/instead)
    target_link_libraries(${name} PRIVATE mmm_build_flags)
    mmm_use_common_headers(${name})
endfunction()

mmm_simulated(simulated_agent ocf-agent/mysql
    cluster_settings.cpp demote.cpp host_setup.cpp metadata.cpp monitor.cpp monitor_look.cpp notify.cpp
    parking.cpp promote.cpp start.cpp stop.cpp validate_all.cpp
    server/check_settings.cpp jobs/job_runner.cpp
    server/link_tls.cpp server/waiting_commits.cpp
    memory/cluster_memory.cpp memory/homecoming.cpp memory/lease_notes.cpp memory/lost_hosts.cpp memory/openings.cpp memory/record_safety.cpp
    memory/first_commit.cpp memory/recorder.cpp
    host/failed_server.cpp host/judge.cpp host/neighbours.cpp host/power_notes.cpp host/progress.cpp
    host/reach.cpp host/report.cpp host/report_check.cpp host/shown_certificate.cpp host/versions.cpp
    recovery/launch.cpp recovery/roll_back.cpp recovery/slow_start.cpp
    recovery/slow_stop.cpp server/work_watch.cpp server/writer_need.cpp following/long_relay_log.cpp
    steps/client_locks.cpp steps/closing.cpp steps/handover.cpp steps/plan_runner.cpp steps/event_takeover.cpp
    following/admission.cpp following/decisions.cpp following/early_turn.cpp following/follow.cpp following/next_writer.cpp
    following/other_site.cpp following/own_log.cpp following/reconcile.cpp following/salvage.cpp
    writer/default_durability.cpp writer/going_alone.cpp writer/ring_pause.cpp writer/writers_chores.cpp writer/writers_survey.cpp
    promotion/lost_writer.cpp promotion/promotion.cpp promotion/promotion_inputs.cpp promotion/put_off.cpp promotion/refusal.cpp
    promotion/unopened.cpp memory/kept_attributes.cpp host/notes_watch.cpp writer/own_term.cpp)
# forecast.cpp stands between the promotion and its decision.
set_source_files_properties(${PROJECT_SOURCE_DIR}/ocf-agent/mysql/promotion/promotion.cpp PROPERTIES
    COMPILE_DEFINITIONS decide_patiently=decide_without_forecast)

mmm_simulated(simulated_forecast lib/tools/model
    control/prospects.cpp control/remembered_rules.cpp forecast/commit_forecast.cpp forecast/loss_forecast.cpp
    forecast/promotion_forecast.cpp forecast/takeover_time.cpp forecast/votes.cpp)

mmm_simulated(simulated_node lib/node
    agent_state.cpp agent_state_changes.cpp binlog_archive.cpp catch_up_watch.cpp host_address.cpp host_memory.cpp log_reader.cpp note_store.cpp
    observe.cpp parameter_table.cpp parameters.cpp settings.cpp site_store.cpp term_store.cpp look_file.cpp epoch_store.cpp replica_stop.cpp login_keeper.cpp)
target_compile_definitions(simulated_node PRIVATE MMM_DEFAULT_MYSQLD="/usr/sbin/mysqld")
# The simulation has quicker ones of some functions, which call these (files.cpp, configuration.cpp).
set_source_files_properties(${PROJECT_SOURCE_DIR}/lib/node/agent_state.cpp PROPERTIES
    COMPILE_DEFINITIONS change_agent_state=change_copied_agent_state)
set_source_files_properties(${PROJECT_SOURCE_DIR}/lib/node/settings.cpp PROPERTIES
    COMPILE_DEFINITIONS "settings_of=settings_from_parameters;read_accounts=accounts_from_file")

mmm_simulated(simulated_mond ocf-agent/mond cluster_contact.cpp commit_guard.cpp writer_task.cpp daemon_call.cpp failure_report.cpp judging.cpp lease_keeper.cpp server_life.cpp
    fenced_hosts.cpp fenced_server.cpp lease_record.cpp lease_rounds.cpp other_leases.cpp replica_watch.cpp)
mmm_simulated(simulated_fencing stonith/lease lease_fence.cpp)

mmm_simulated(simulated_runtime ocf-agent/runtime environment.cpp metadata.cpp run_agent.cpp)
target_compile_definitions(simulated_runtime PRIVATE MMM_VERSION="${PROJECT_VERSION}" MMM_OCF_DTD="")
set_source_files_properties(${PROJECT_SOURCE_DIR}/ocf-agent/runtime/run_agent.cpp PROPERTIES
    COMPILE_DEFINITIONS read_environment=known_environment)

mmm_simulated(simulated_adapters lib
    base/cat.cpp base/format.cpp base/field_table.cpp base/ip_address.cpp base/json.cpp base/process_facts.cpp base/foreign_text.cpp cluster/corosync_times.cpp cluster/pacemaker_tools.cpp
    cluster/attribute_tools.cpp cluster/epoch_tools.cpp cluster/resource_tools.cpp cluster/tool_answers.cpp
    db/applier_workers.cpp db/memory_tables.cpp db/prepared_xa.cpp db/commit_counters.cpp db/grants.cpp db/held_commits.cpp db/hold_ups.cpp db/link_options.cpp db/log_events.cpp db/mariadb_answers.cpp db/mariadb_domain.cpp
    db/mariadb_position.cpp db/named_connections.cpp db/mariadb_server.cpp db/mariadb_source.cpp db/mysql_answers.cpp db/mysql_dialect.cpp db/mysql_relay_log.cpp
    db/mysql_cut_transaction.cpp db/mysql_semi_sync.cpp db/mysql_server.cpp db/mysql_source.cpp db/mysql_wait.cpp db/preflight_queries.cpp
    db/relay_log_reader.cpp db/relay_log_scan.cpp db/scheduled_events.cpp db/server.cpp db/sessions.cpp db/site_statements.cpp)

add_executable(simulation EXCLUDE_FROM_ALL
    attributes.cpp binary_log.cpp clients.cpp connection.cpp configuration.cpp course.cpp coverage.cpp database.cpp faults.cpp files.cpp
    frequency.cpp gtid_set.cpp history.cpp host.cpp judge.cpp libc.cpp log_bytes.cpp main.cpp mariadb_database.cpp
    mariadb_replica.cpp mariadb_statements.cpp memory.cpp mond.cpp mond_parts.cpp mysql_database.cpp mysql_log.cpp mysql_replica.cpp
    mysql_statements.cpp network.cpp outline.cpp pacemaker.cpp processes.cpp replica.cpp scheduler.cpp
    stack_switch.cpp start_by_hand.cpp statement_parts.cpp statements.cpp story.cpp told_moves.cpp tools.cpp world.cpp
    administrator.cpp forgetting.cpp stored_values.cpp forecast.cpp forecast_view.cpp leases.cpp link_watch.cpp)
set_target_properties(simulation PROPERTIES UNITY_BUILD_BATCH_SIZE 16)
# Its functions have the same names as those for MariaDB.
set_source_files_properties(mysql_statements.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_include_directories(simulation BEFORE PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/instead)
mmm_use_common_headers(simulation)
add_dependencies(simulation mmm_model)
target_link_libraries(simulation PRIVATE
    mmm_build_flags simulated_agent simulated_forecast simulated_node simulated_mond simulated_fencing simulated_runtime simulated_adapters $<TARGET_FILE:mmm_model>)

mmm_unit_test(simulation_test
    SOURCES binary_log.cpp binary_log_test.cpp gtid_set.cpp log_bytes.cpp mysql_log.cpp mysql_log_test.cpp LIBRARIES mmm_db)

# Off unless a preset asks for it: packages need not spend minutes on it.
option(MMM_SIMULATION "Build the simulation with everything else, and give its fixed histories to ctest" OFF)
if(NOT MMM_SIMULATION)
    return()
endif()
set_target_properties(simulation PROPERTIES EXCLUDE_FROM_ALL OFF)

function(mmm_simulation_test name)
    add_test(NAME simulation/${name} COMMAND ${ARGN})
    set_tests_properties(simulation/${name} PROPERTIES
        LABELS simulation TIMEOUT 1800 ENVIRONMENT MMM_SIMULATION=$<TARGET_FILE:simulation>)
endfunction()

# The label "long" is for what CI leaves out: here, all but the first quarter of the seeds.
function(mmm_simulation_seeds name count)
    math(EXPR few "${count} / 4")
    math(EXPR next "${few} + 1")
    math(EXPR rest "${count} - ${few}")
    mmm_simulation_test(${name} simulation ${ARGN} --first 1 --seeds ${few})
    mmm_simulation_test(${name}.rest simulation ${ARGN} --first ${next} --seeds ${rest})
    set_property(TEST simulation/${name}.rest APPEND PROPERTY LABELS long)
endfunction()

foreach(server mariadb mysql)
    mmm_simulation_seeds(seeds.${server} 3000 --server ${server})
    mmm_simulation_seeds(unseen.${server} 300 --server ${server} --unseen yes)
    mmm_simulation_seeds(seeds.${server}-continue 1000 --server ${server} --continue yes)
    mmm_simulation_seeds(acts.${server} 500 --server ${server} --acts 1)
    mmm_simulation_seeds(acts.${server}-continue 500 --server ${server} --continue yes --acts 1)
    mmm_simulation_seeds(lease.${server} 400 --server ${server} --lease yes)
    mmm_simulation_test(forget.${server} simulation --server ${server} --forget ${CMAKE_CURRENT_SOURCE_DIR}/refused)
endforeach()
mmm_simulation_seeds(cancel 1000 --cancel yes)
mmm_simulation_seeds(cancel-continue 500 --cancel yes --continue yes)
mmm_simulation_seeds(lease-cancel 200 --lease yes --cancel yes)
mmm_simulation_seeds(lease-continue 200 --lease yes --continue yes)
mmm_simulation_test(real ${CMAKE_CURRENT_SOURCE_DIR}/compare)
mmm_simulation_test(repeatable ${CMAKE_CURRENT_SOURCE_DIR}/repeatable)
set_property(TEST simulation/real APPEND PROPERTY LABELS long)
file(GLOB histories CONFIGURE_DEPENDS found/*)
foreach(history ${histories})
    get_filename_component(name ${history} NAME)
    mmm_simulation_test(found.${name} simulation --history ${history} --times 10)
    mmm_simulation_test(found.${name}.often simulation --history ${history} --times 100)
    set_property(TEST simulation/found.${name}.often APPEND PROPERTY LABELS long)
endforeach()

# SPDX-License-Identifier: GPL-2.0-or-later
mmm_library(mmm_config_commands
    alert_setup.cpp apply.cpp config_command_line.cpp create_description.cpp fencing_devices.cpp host_changes.cpp make_cluster.cpp mmm_files.cpp
    new_description.cpp prepare_host.cpp prepare_third_vote.cpp privilege_table.cpp run_command.cpp time_out_look.cpp
    leave.cpp manual_steps.cpp wait_for_writes.cpp host_requests.cpp running_servers.cpp show_plan.cpp take_over_steps.cpp
    all_hosts.cpp host_reports.cpp host_shell.cpp parameter_change.cpp whole_plan.cpp removed_host.cpp
    apply_lock.cpp file_delivery.cpp port_trial.cpp writers_options.cpp)
target_link_libraries(mmm_config_commands PUBLIC mmm_command mmm_compare mmm_node mmm_setup PRIVATE mmm_icmp mmm_tls)

# The target mmm_config is the library of configuration files.
mmm_program(mmm_config_program agent_preflight.cpp main.cpp)
set_target_properties(mmm_config_program PROPERTIES OUTPUT_NAME mmm_config)
target_link_libraries(mmm_config_program PRIVATE mmm_config_commands mmm_cluster_view mmm_copies ocf_mysql_actions ocf_vip_actions)
install(TARGETS mmm_config_program DESTINATION ${CMAKE_INSTALL_SBINDIR})
mmm_install_completion(mmm_config)

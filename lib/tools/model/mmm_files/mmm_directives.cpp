// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/mmm_files/mmm_directives.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>

namespace mmm::model {

namespace {

using enum MmmType;
using Section = MmmSection;

constexpr MmmPrograms ours = mmm_description;
constexpr MmmPrograms am = mmm_agent | mmm_monitor;
constexpr MmmPrograms mc = mmm_monitor | mmm_control;
constexpr MmmPrograms amt = mmm_agent | mmm_monitor | mmm_tools;

constexpr std::array kinds{
    MmmSectionKind{Section::monitor, "monitor", false},
    MmmSectionKind{Section::host, "host", true},
    MmmSectionKind{Section::role, "role", true},
    MmmSectionKind{Section::check, "check", true},
    MmmSectionKind{Section::socket, "socket", false},
    MmmSectionKind{Section::copy_method, "copy_method", true},
    MmmSectionKind{Section::server, "server", true},
};

constexpr std::string_view own_tools =
    "mmm_clone, mmm_backup and mmm_restore copy with the server's own tools";
constexpr std::string_view read_by_tools = "mmm_backup and mmm_restore read it from mmm_tools.conf";
constexpr std::string_view no_daemons =
    "Pacemaker starts the agents; there is no daemon of MMM's with such a file";
constexpr std::string_view no_port = "the hosts communicate over Corosync, not over MMM's ports";

constexpr std::array table{
    MmmDirective{
        .section = Section::top,
        .name = "this",
        .required_by = mmm_agent | mmm_tools,
        .refers_to = Section::host,
        .here = "this host's node name, if that is not its host name",
        .taken_over = true},
    MmmDirective{
        .section = Section::top,
        .name = "debug",
        .type = boolean,
        .default_value = "0",
        .here =
            "agents log to the journal; PCMK_debug=yes in /etc/default/pacemaker logs more detail"},
    MmmDirective{
        .section = Section::top,
        .name = "active_master_role",
        .required_by = am,
        .refers_to = Section::role,
        .here = "the address that is colocated with the promoted server",
        .taken_over = true},
    MmmDirective{
        .section = Section::top,
        .name = "max_kill_retries",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "10",
        .here = "parameter max_kill_retries of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::top,
        .name = "default_copy_method",
        .required_by = mmm_tools,
        .refers_to = Section::copy_method,
        .here = own_tools},
    MmmDirective{
        .section = Section::top,
        .name = "clone_dirs",
        .type = names,
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{
        .section = Section::top,
        .name = "blocking_type",
        .type = choice,
        .default_value = "soft",
        .choices = "soft hard",
        .here = "a demoted writer is made read-only and ends its connections"},
    MmmDirective{
        .section = Section::top,
        .name = "iptables_block_cmd",
        .here = "no command is run: a demoted writer ends its connections"},
    MmmDirective{
        .section = Section::top,
        .name = "iptables_unblock_cmd",
        .here = "no command is run: a demoted writer ends its connections"},
    MmmDirective{
        .section = Section::top,
        .name = "durability",
        .type = choice,
        .default_value = "lossless",
        .choices = "lossless available",
        .here = "parameter durability of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "without_replica",
        .type = choice,
        .default_value = "wait",
        .choices = "wait continue",
        .here = "parameter without_replica of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "rebuild",
        .type = choice,
        .default_value = "manual",
        .choices = "manual auto",
        .here = "parameter rebuild of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "drain_timeout",
        .type = number,
        .unit = MmmUnit::milliseconds,
        .default_value = "1000",
        .here = "parameter drain_timeout of ocf:mmm:mysql, and of the readers' addresses",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "max_failover_time",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "30",
        .here = "parameter max_failover_time of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "acknowledgement_timeout",
        .type = number,
        .unit = MmmUnit::milliseconds,
        .default_value = "1000",
        .here = "parameter acknowledgement_timeout of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "disk_timeout",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "10",
        .here = "parameter disk_timeout of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "lease",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "10",
        .here = "parameter lease of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "events",
        .type = boolean,
        .default_value = "true",
        .here = "parameter events of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "bystanders",
        .type = names,
        .refers_to = Section::host,
        .here = "parameter bystanders of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "credentials",
        .here = "parameter credentials of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "monitoring_password",
        .here = "of the account mmm_monitoring, which mmm_config host makes",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "tls_ca",
        .here = "parameter tls_ca of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "tls_cert",
        .here = "parameter tls_cert of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "tls_key",
        .here = "parameter tls_key of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "additional_parameters",
        .here = "parameter additional_parameters of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "readers_on_writer",
        .type = choice,
        .default_value = "share",
        .choices = "share avoid",
        .here = "with avoid, the writer gets reader addresses only while no replica is ONLINE",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "sync_relay_log",
        .type = choice,
        .choices = "on off 1 0",
        .here = "whether mmm_config host writes sync_relay_log = 1; without this line a host keeps "
                "what it has",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "skip_name_resolve",
        .type = choice,
        .choices = "on off 1 0",
        .here = "whether mmm_config host writes skip_name_resolve; without this line it does, "
                "unless an account has a host name",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "cluster_name",
        .default_value = "mmm",
        .here = "the name that mmm_config cluster gives a new cluster",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "cluster_password",
        .here = "the password of the user hacluster, with which pcs logs in to the hosts",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "tls_secret",
        .here = "20 random characters or more, from which mmm_config host makes the authority that "
                "signs the servers' certificates",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "tls_names",
        .type = names,
        .here = "DNS names and further addresses by which applications verify the servers; the "
                "hosts' own names and all addresses of this file are always included",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "account_addresses",
        .type = names,
        .here = "addresses other than their ip from which the hosts log in to each other",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "quorum_device",
        .here = "NAME=ADDRESS of a machine with corosync-qnetd",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "source",
        .here = "HOST[:PORT] of the external server that the cluster replicates from while it is a "
                "standby",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "first_server_id",
        .type = number,
        .default_value = "1",
        .here = "the server_id that mmm_config host gives the first host",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "gtid_mode",
        .type = choice,
        .default_value = "on",
        .choices = "on off",
        .here = "gtid_mode of MySQL, as mmm_config host sets it",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "voter",
        .here = "NAME=ADDRESS of a node without a database",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "fence_by_lease",
        .type = choice,
        .choices = "yes no",
        .here = "whether a lost host is fenced without a power switch; without this line where "
                "there is a watchdog, or no fencing device",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "watchdog",
        .here = "the device by which sbd resets a host",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "watchdog_timeout",
        .type = number,
        .unit = MmmUnit::seconds,
        .here = "the seconds after which the watchdog resets a host (SBD_WATCHDOG_TIMEOUT); "
                "without this line it follows from max_silence",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::top,
        .name = "max_silence",
        .type = number,
        .unit = MmmUnit::seconds,
        .here = "the seconds for which a host may stall without being fenced; without this line "
                "Corosync's time-outs and the parameter lease stay as they are",
        .taken_over = true,
        .is_ours = true},

    MmmDirective{
        .section = Section::monitor,
        .name = "ip",
        .type = address,
        .required_by = mc,
        .here = "no effect: there is no monitor host, and mmm_control works on every node",
        .taken_over = true},
    MmmDirective{
        .section = Section::monitor,
        .name = "port",
        .type = port,
        .default_value = "9988",
        .here = no_port},
    MmmDirective{
        .section = Section::monitor,
        .name = "pid_path",
        .required_by = mmm_monitor,
        .here = no_daemons},
    MmmDirective{
        .section = Section::monitor,
        .name = "bin_path",
        .required_by = mmm_monitor,
        .here = no_daemons},
    MmmDirective{
        .section = Section::monitor,
        .name = "status_path",
        .required_by = mmm_monitor,
        .here = "the cluster's configuration and node attributes, the same on every node"},
    MmmDirective{
        .section = Section::monitor,
        .name = "ping_ips",
        .type = addresses,
        .required_by = mmm_monitor,
        .here = "parameter ping_ips of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::monitor,
        .name = "ping_interval",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "1",
        .here = "parameter ping_interval of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::monitor,
        .name = "flap_duration",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "3600",
        .here = "parameter flap_duration of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::monitor,
        .name = "flap_count",
        .type = number,
        .default_value = "3",
        .here = "parameter flap_count of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::monitor,
        .name = "auto_set_online",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "0",
        .here = "parameter auto_set_online of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::monitor,
        .name = "kill_host_bin",
        .default_value = "kill_host",
        .here = "each host needs a fencing device, or there is no failover; the fence agent "
                "fence_mmm can run this program"},
    MmmDirective{
        .section = Section::monitor,
        .name = "careful_startup",
        .type = boolean,
        .default_value = "1",
        .here = "Pacemaker probes each host before it starts anything, and never has two writers"},
    MmmDirective{
        .section = Section::monitor,
        .name = "mode",
        .type = choice,
        .default_value = "active",
        .choices = "active manual wait passive",
        .here = "parameter mode of ocf:mmm:mysql (active, wait); manual and passive are set by "
                "mmm_control and persist across restarts",
        .taken_over = true},
    MmmDirective{
        .section = Section::monitor,
        .name = "wait_for_other_master",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "120",
        .here = "parameter wait_for_other_master of ocf:mmm:mysql",
        .taken_over = true},

    MmmDirective{
        .section = Section::host,
        .name = "ip",
        .type = address,
        .required_by = amt | ours,
        .here = "parameter host_map of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::host,
        .name = "mode",
        .type = choice,
        .required_by = am | ours,
        .choices = "master slave",
        .here = "parameter masters of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::host,
        .name = "peer",
        .refers_to = Section::host,
        .here = "no effect: every master replicates from the writer",
        .taken_over = true},
    MmmDirective{
        .section = Section::host, .name = "pid_path", .required_by = mmm_agent, .here = no_daemons},
    MmmDirective{
        .section = Section::host, .name = "bin_path", .required_by = mmm_agent, .here = no_daemons},
    MmmDirective{
        .section = Section::host,
        .name = "cluster_interface",
        .required_by = mmm_agent,
        .here = "ocf:mmm:vip takes the interface whose network contains the address, or else the "
                "one in its parameter nic"},
    MmmDirective{
        .section = Section::host,
        .name = "agent_port",
        .type = port,
        .default_value = "9989",
        .here = no_port},
    MmmDirective{
        .section = Section::host,
        .name = "mysql_port",
        .type = port,
        .default_value = "3306",
        .here = "parameter replication_port of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::host,
        .name = "agent_user",
        .required_by = mmm_agent,
        .here = "parameter agent_user of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::host,
        .name = "agent_password",
        .required_by = mmm_agent,
        .here = "the password file of each host; mmm_config credentials writes it",
        .taken_over = true},
    MmmDirective{
        .section = Section::host,
        .name = "monitor_user",
        .required_by = mmm_monitor,
        .here = "each host checks its own server with the agent's account; you can drop the "
                "monitor's account"},
    MmmDirective{
        .section = Section::host,
        .name = "monitor_password",
        .required_by = mmm_monitor,
        .here = "each host checks its own server with the agent's account"},
    MmmDirective{
        .section = Section::host,
        .name = "replication_user",
        .required_by = mmm_agent | mmm_tools,
        .here = "parameter replication_user of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::host,
        .name = "replication_password",
        .required_by = mmm_agent | mmm_tools,
        .here = "the password file of each host; mmm_config credentials writes it",
        .taken_over = true},
    MmmDirective{
        .section = Section::host,
        .name = "mysql_pidfile",
        .default_value = "/var/run/mysqld/mysqld.pid",
        .here = "parameter pid of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::host,
        .name = "mysql_binary",
        .here = "parameter binary of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::host,
        .name = "mysql_datadir",
        .here = "parameter datadir of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::host,
        .name = "mysql_socket",
        .here = "parameter socket of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::host,
        .name = "mysql_user",
        .here = "parameter user of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::host,
        .name = "mysql_log",
        .here = "parameter log of ocf:mmm:mysql",
        .taken_over = true,
        .is_ours = true},
    MmmDirective{
        .section = Section::host,
        .name = "mysql_rcscript",
        .default_value = "/etc/init.d/mysql",
        .here = "the agent starts the server itself: parameter binary of ocf:mmm:mysql"},
    MmmDirective{
        .section = Section::host,
        .name = "mysql_cnf",
        .default_value = "/etc/my.cnf",
        .here = "parameter config of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::host, .name = "ssh_user", .required_by = mmm_tools, .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "ssh_port",
        .type = port,
        .default_value = "22",
        .here = own_tools},
    MmmDirective{.section = Section::host, .name = "ssh_parameters", .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "tools_user",
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "tools_password",
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "backup_dir",
        .required_by = mmm_tools,
        .here = read_by_tools},
    MmmDirective{
        .section = Section::host,
        .name = "restore_dir",
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "lvm_bin_lvcreate",
        .default_value = "lvcreate",
        .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "lvm_bin_lvremove",
        .default_value = "lvremove",
        .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "lvm_snapshot_size",
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "lvm_logical_volume",
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "lvm_volume_group",
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "lvm_mount_dir",
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{
        .section = Section::host,
        .name = "lvm_mount_opts",
        .required_by = mmm_tools,
        .here = own_tools},

    MmmDirective{
        .section = Section::role,
        .name = "mode",
        .type = choice,
        .required_by = mmm_monitor | ours,
        .choices = "balanced exclusive",
        .here = "one ocf:mmm:vip, or a globally unique clone of it",
        .taken_over = true},
    MmmDirective{
        .section = Section::role,
        .name = "hosts",
        .type = names,
        .required_by = mmm_monitor | ours,
        .refers_to = Section::host,
        .here = "location constraints that keep the role off all other hosts",
        .taken_over = true},
    MmmDirective{
        .section = Section::role,
        .name = "ips",
        .type = addresses,
        .required_by = am,
        .here = "parameter ip of ocf:mmm:vip",
        .taken_over = true},
    MmmDirective{
        .section = Section::role,
        .name = "prefer",
        .refers_to = Section::host,
        .here = "a location constraint mmm-prefer-ROLE",
        .taken_over = true},

    MmmDirective{
        .section = Section::check,
        .name = "check_period",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "5",
        .here = "parameter check_period of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::check,
        .name = "trap_period",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "10",
        .here = "parameter trap_period of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::check,
        .name = "timeout",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "2",
        .here = "parameter check_timeout of ocf:mmm:mysql",
        .taken_over = true},
    MmmDirective{
        .section = Section::check,
        .name = "restart_after",
        .type = number,
        .default_value = "10000",
        .here = "there are no checking processes"},
    MmmDirective{
        .section = Section::check,
        .name = "max_backlog",
        .type = number,
        .unit = MmmUnit::seconds,
        .default_value = "60",
        .here = "parameter max_backlog of ocf:mmm:mysql",
        .taken_over = true},

    MmmDirective{
        .section = Section::socket,
        .name = "type",
        .type = choice,
        .default_value = "plain",
        .choices = "plain ssl",
        .here = no_port},
    MmmDirective{.section = Section::socket, .name = "cert_file", .here = no_port},
    MmmDirective{.section = Section::socket, .name = "key_file", .here = no_port},
    MmmDirective{.section = Section::socket, .name = "ca_file", .here = no_port},

    MmmDirective{
        .section = Section::copy_method,
        .name = "backup_command",
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{
        .section = Section::copy_method,
        .name = "restore_command",
        .required_by = mmm_tools,
        .here = own_tools},
    MmmDirective{.section = Section::copy_method, .name = "incremental_command", .here = own_tools},
    MmmDirective{
        .section = Section::copy_method,
        .name = "incremental",
        .type = boolean,
        .default_value = "0",
        .here = own_tools},
    MmmDirective{
        .section = Section::copy_method,
        .name = "single_run",
        .type = boolean,
        .default_value = "0",
        .here = own_tools},
    MmmDirective{
        .section = Section::copy_method,
        .name = "true_copy",
        .type = boolean,
        .default_value = "0",
        .here = own_tools},
};

std::string_view section_word(MmmSection section)
{
    const auto found = std::ranges::find(kinds, section, &MmmSectionKind::section);
    return found == kinds.end() ? std::string_view{} : found->word;
}

/// How many bytes the text's first letter has in UTF-8; 0 for anything else, and for a letter that
/// looks like a blank or like nothing: that may be the very fault.
std::size_t visible_letter(std::string_view text)
{
    const auto first = static_cast<unsigned char>(text.front());
    const auto size = static_cast<std::size_t>(std::countl_one(first));
    if (size == 0) {
        return first >= ' ' && first <= '~' ? 1 : 0;
    }
    if (size == 1 || size > 4 || size > text.size()) {
        return 0;
    }
    std::uint32_t code = first & (0x7FU >> size);
    for (const char next : text.substr(1, size - 1)) {
        const auto byte = static_cast<unsigned char>(next);
        if (std::countl_one(byte) != 1) {
            return 0;
        }
        code = code << 6U | (byte & 0x3FU);
    }
    constexpr std::array<std::uint32_t, 3> lowest{0xA1, 0x800, 0x10000};
    constexpr std::array<std::pair<std::uint32_t, std::uint32_t>, 7> unseen{
        {{0xAD, 0xAD},
         {0x2000, 0x200F},
         {0x2028, 0x202F},
         {0x205F, 0x206F},
         {0xD800, 0xDFFF},
         {0xFEFF, 0xFEFF},
         {0x110000, 0x1FFFFF}}};
    const bool is_unseen = std::ranges::any_of(
        unseen, [code](const auto& range) { return code >= range.first && code <= range.second; });
    return code < lowest.at(size - 2) || is_unseen ? 0 : size;
}

} // namespace

const MmmSectionKind* find_mmm_section(std::string_view word)
{
    const auto found = std::ranges::find(kinds, word, &MmmSectionKind::word);
    return found == kinds.end() ? nullptr : &*found;
}

std::span<const MmmDirective> mmm_directives()
{
    return table;
}

const MmmDirective* find_mmm_directive(MmmSection section, std::string_view name)
{
    const auto found = std::ranges::find_if(
        table, [&](const auto& row) { return row.section == section && row.name == name; });
    return found == table.end() ? nullptr : &*found;
}

bool is_description(std::string_view path)
{
    return path.substr(path.rfind('/') + 1) == "cluster.conf";
}

bool is_clusters_option(std::string_view name)
{
    constexpr std::string_view options =
        "read_only super_read_only offline_mode event_scheduler enforce_gtid_consistency server_id "
        "skip_slave_start skip_replica_start log_bin skip_log_bin disable_log_bin "
        "log_slave_updates "
        "log_replica_updates binlog_format sync_binlog innodb_flush_log_at_trx_commit relay_log "
        "auto_increment_increment auto_increment_offset bind_address skip_networking datadir "
        "socket "
        "pid_file port user skip_name_resolve sync_relay_log";
    return contains(split(options), name) || name.starts_with("rpl_semi_sync_") ||
           name.starts_with("gtid_");
}

bool is_mmm_secret(std::string_view directive)
{
    return directive.ends_with("_password") || directive.ends_with("_secret");
}

std::string
mmm_entry_name(MmmSection section, std::string_view section_name, std::string_view directive)
{
    std::string name(section_word(section));
    for (const auto part : {section_name, directive}) {
        if (!part.empty()) {
            name += cat(name.empty() ? "" : "->", part);
        }
    }
    return name;
}

std::string MmmPlace::to_text() const
{
    return line == 0 ? std::string() : cat(" (in '", file, "' on line ", line, ")");
}

std::string shown(std::string_view word)
{
    constexpr std::size_t limit = 60;
    constexpr std::string_view digits = "0123456789abcdef";
    std::string text;
    while (!word.empty() && text.size() < limit) {
        const auto size = visible_letter(word);
        const auto byte = static_cast<unsigned char>(word.front());
        text += size != 0 ? std::string(word.substr(0, size))
                          : std::string{'\\', 'x', digits[byte / 16U], digits[byte % 16U]};
        word.remove_prefix(std::max<std::size_t>(size, 1));
    }
    return word.empty() ? text : text + "...";
}

std::string mmm_directive_table()
{
    std::string text = "| section | directive | MMM's default | here |\n|---|---|---|---|\n";
    for (const auto& row : table) {
        if (row.is_ours) {
            continue;
        }
        const auto word = section_word(row.section);
        text +=
            cat("| ",
                word.empty() ? "" : cat("`<", word, ">`"),
                " | ",
                row.name,
                " | ",
                row.default_value,
                " | ",
                row.here,
                " |\n");
    }
    return text;
}

} // namespace mmm::model

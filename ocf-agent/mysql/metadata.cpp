// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/actions.h"

#include <array>

namespace mmm::mysql {

namespace {

constexpr std::array actions{
    ocf::Action{
        .name = "start",
        .run = start,
        .timeout_seconds = 120,
        .checks_parameters = true,
        .failure = ocf::FailureReach::host},
    ocf::Action{.name = "stop", .run = stop, .timeout_seconds = 120},
    ocf::Action{
        .name = "monitor",
        .run = monitor,
        .timeout_seconds = 20,
        .interval_seconds = 2,
        .role = "Promoted"},
    ocf::Action{
        .name = "monitor",
        .run = monitor,
        .timeout_seconds = 20,
        .interval_seconds = 3,
        .role = "Unpromoted"},
    // A wrong value is no reason to leave the cluster without a writer.
    ocf::Action{
        .name = "promote",
        .run = promote,
        .timeout_seconds = 120,
        .failure = ocf::FailureReach::host,
        .is_urgent = true},
    ocf::Action{.name = "demote", .run = demote, .timeout_seconds = 120, .is_urgent = true},
    ocf::Action{.name = "notify", .run = notify, .timeout_seconds = 60, .is_urgent = true},
    ocf::Action{
        .name = "validate-all",
        .run = validate_all,
        .timeout_seconds = 30,
        .checks_parameters = true},
    ocf::Action{
        .name = "reload-agent",
        .run = reload_agent,
        .timeout_seconds = 20,
        .checks_parameters = true,
        .failure = ocf::FailureReach::log},
};

} // namespace

const ocf::Agent& agent()
{
    static const ocf::Agent description{
        .name = "mysql",
        .shortdesc = "MySQL or MariaDB server in master-master-slave replication",
        .longdesc =
            "Manages MySQL or MariaDB servers that replicate from each other as MySQL-MMM did: one "
            "of two (or more) masters is the writer, the other masters and all slaves replicate "
            "from it, by GTID or, on MySQL 5.6, by file and position. Use it as a promotable clone "
            "with notify=true, migration-threshold=1 and failure-timeout=5s, and with ocf:mmm:vip "
            "for the writer's and the readers' addresses. By default a failover loses no "
            "acknowledged commit. mmm_config host prepares a server and its accounts, "
            "mmm_control status shows the cluster, and mmm_control why names what is wrong and the "
            "next step. The server is always started read-only; only promotion makes it writable, "
            "after it has applied all transactions that any reachable host has. Each host writes "
            "its state (ONLINE, REPLICATION_DELAY, REPLICATION_FAIL, AWAITING_RECOVERY, "
            "ADMIN_OFFLINE, HARD_OFFLINE) into the node attribute mmm-state-RESOURCE.",
        .parameters = parameter_table(),
        .actions = actions,
    };
    return description;
}

} // namespace mmm::mysql

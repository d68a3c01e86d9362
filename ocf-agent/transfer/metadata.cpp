// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/copy_effort.h"
#include "ocf-agent/transfer/actions.h"

#include <array>

namespace mmm::transfer {

namespace {

using enum ocf::ParameterType;
using ocf::Parameter;

constexpr std::array transfer_parameters{
    Parameter{
        .name = "work",
        .default_value = "copy",
        .shortdesc = "What is to be done",
        .longdesc =
            "\"look\": the host reports how its data could be copied, the data's size, and "
            "its free disk space. \"copy\": the host does its part of the transfer. "
            "\"restore\": the host restores a backup beside its own data. \"exchange\": "
            "the host replaces its own data with the restored data. \"leave-check\" and \"leave\": "
            "the host checks that systemd can run its server, and hands the server over. "
            "\"take-over-check\" and \"take-over\": the same from systemd to the cluster."},
    Parameter{
        .name = "transfer",
        .shortdesc = "Name of the transfer",
        .longdesc = "A unique name: a host starts each transfer only once.",
        .required = true},
    Parameter{
        .name = "to",
        .shortdesc = "Host that gets the data",
        .longdesc = "Name of the cluster node whose data is replaced.",
        .required = true},
    Parameter{
        .name = "from",
        .shortdesc = "Host that the data is copied from",
        .longdesc = "Name of the cluster node whose data is copied. Its server keeps running if "
                    "the copy method allows that."},
    Parameter{
        .name = "database",
        .shortdesc = "Resource of the database",
        .longdesc = "Name of the primitive of type ocf:mmm:mysql. Its parameters have to be given "
                    "to this resource as well.",
        .required = true},
    Parameter{
        .name = "database_clone",
        .shortdesc = "Clone of the database",
        .longdesc = "The Pacemaker clone that is banned from the receiving host while its data is "
                    "replaced."},
    Parameter{
        .name = "discard",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "Remove the old data first",
        .longdesc = "For a host without disk space for the old and the new data. If the transfer "
                    "fails then, the host has no data until the next one succeeds."},
    Parameter{
        .name = "cause",
        .shortdesc = "Why the cluster itself rebuilds the host",
        .longdesc = "Empty if an operator has asked. Otherwise the host checks once more, before "
                    "the exchange, that rebuild=auto allows it."},
    Parameter{
        .name = "keep_old",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "Do not remove the old data",
        .longdesc = "For data that may have changes which are in no binary log."},
    Parameter{
        .name = "from_standby",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "The host was in standby",
        .longdesc = "The host is put into standby again if the transfer fails."},
    Parameter{
        .name = "limit_rate",
        .type = integer,
        .default_value = "0",
        .shortdesc = "Highest rate in KiB a second",
        .longdesc = "0: no limit.",
        .lowest = 0},
    Parameter{
        .name = "parallel",
        .type = integer,
        .default_value = "0",
        .shortdesc = "How many files are copied at a time",
        .longdesc = "0: each host chooses by its processors.",
        .lowest = 0,
        .highest = model::most_copy_threads},
    Parameter{
        .name = "memory",
        .type = integer,
        .default_value = "0",
        .shortdesc = "Buffer pool for applying logs, in MiB",
        .longdesc = "0: each host chooses by its available memory.",
        .lowest = 0},
    Parameter{
        .name = "resume",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "Go on with the copy of an earlier transfer",
        .longdesc = "As mmm_clone --resume."},
    Parameter{
        .name = "skip_space_check",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "Restore even if the disk seems too small",
        .longdesc = "As mmm_restore --skip-space-check."},
    Parameter{
        .name = "port",
        .type = integer,
        .default_value = "0",
        .shortdesc = "TCP port",
        .longdesc = "The port on which the receiving host listens until the sending host has "
                    "connected. 0: 9989, or a free port if 9989 is in use.",
        .lowest = 0,
        .highest = 65535},
    Parameter{
        .name = "packed",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "A copy by CLONE comes as a stream",
        .longdesc = "For hosts whose releases of MySQL cannot clone each other."},
    Parameter{
        .name = "backups",
        .shortdesc = "Directory of the backups",
        .longdesc = "For a restore: same as mmm_restore --src-dir."},
    Parameter{
        .name = "backup_settings",
        .shortdesc = "File of the settings for backups",
        .longdesc = "For a restore: same as mmm_restore --settings."},
    Parameter{
        .name = "backup",
        .shortdesc = "Name of the backup",
        .longdesc = "For a restore: same as mmm_restore --version."},
    Parameter{
        .name = "logs",
        .shortdesc = "Directory of binary logs",
        .longdesc = "For a restore: same as mmm_restore --logs."},
    Parameter{
        .name = "to_time",
        .shortdesc = "Where a restore ends",
        .longdesc = "In seconds since the epoch."},
    Parameter{
        .name = "to_gtid",
        .shortdesc = "Last transactions of a restore",
        .longdesc = "As mmm_restore --to-gtid."},
    Parameter{
        .name = "before_gtid",
        .shortdesc = "First transaction that a restore leaves out",
        .longdesc = "As mmm_restore --before-gtid."},
    Parameter{
        .name = "allow_empty_tables",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "Accept a backup with empty tables",
        .longdesc = "As mmm_restore --allow-empty-tables."},
    Parameter{
        .name = "position",
        .shortdesc = "Where the restored data ends",
        .longdesc = "Lets mmm_restore resume an interrupted replacement of the data."},
    Parameter{
        .name = "hosts",
        .shortdesc = "Hosts that have restored data",
        .longdesc = "Lets mmm_restore resume an interrupted replacement of the data."},
    Parameter{
        .name = "scheduled_events",
        .shortdesc = "Scheduled events that ran at the time of the backup",
        .longdesc = "Lets mmm_restore resume an interrupted replacement of the data."},
    Parameter{
        .name = "attempt",
        .shortdesc = "Name of the attempt to replace the data",
        .longdesc = "When the value changes, the hosts try again."},
    Parameter{
        .name = "writer",
        .shortdesc = "Host that stays writable",
        .longdesc = "For mmm_config leave, and for a take-over."},
    Parameter{
        .name = "addresses",
        .shortdesc = "Addresses of the roles",
        .longdesc = "For a take-over by mmm_config apply."},
    Parameter{
        .name = "writer_addresses",
        .shortdesc = "Addresses of the writer",
        .longdesc = "For a take-over by mmm_config apply."},
};

constexpr std::array transfer_actions{
    ocf::Action{.name = "start", .run = start, .timeout_seconds = 60, .checks_parameters = true},
    ocf::Action{.name = "stop", .run = stop, .timeout_seconds = 180},
    ocf::Action{.name = "monitor", .run = monitor, .interval_seconds = 10},
    ocf::Action{.name = "validate-all", .run = validate_all, .checks_parameters = true},
};

} // namespace

const ocf::Agent& agent()
{
    static constexpr ocf::Agent description{
        .name = "transfer",
        .shortdesc = "Gives a host the data of another one, for mmm_clone",
        .longdesc =
            "mmm_clone creates resources of this type, one on each of two hosts, and they are "
            "removed when the data has been transferred: nobody else needs to configure one. The "
            "host that gets the data is responsible for the transfer and for what is left of it. "
            "The data goes over one TLS connection, for which each host makes a key and sends the "
            "other host its certificate's fingerprint through the cluster. mmm_restore --cluster "
            "and mmm_config leave create such resources on all hosts.",
        .parameters = transfer_parameters,
        .actions = transfer_actions};
    return description;
}

} // namespace mmm::transfer

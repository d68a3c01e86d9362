// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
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
        .longdesc = "\"look\": the host tells how its data could be copied, how much it is, and "
                    "what room it has. \"copy\": the host does its part of the transfer. "
                    "\"restore\": the host makes data of a backup beside its own. \"exchange\": it "
                    "puts that data in the place of its own."},
    Parameter{
        .name = "transfer",
        .shortdesc = "Name of the transfer",
        .longdesc = "A word that no other transfer has: a host begins each one once only.",
        .required = true},
    Parameter{
        .name = "to",
        .shortdesc = "Host that gets the data",
        .longdesc = "Name of the cluster node whose data is replaced.",
        .required = true},
    Parameter{
        .name = "from",
        .shortdesc = "Host that gives its data",
        .longdesc = "Name of the cluster node whose data is copied. Its server goes on."},
    Parameter{
        .name = "database",
        .shortdesc = "Resource of the database",
        .longdesc = "Name of the primitive of type ocf:mmm:mysql. Its parameters have to be given "
                    "to this resource as well.",
        .required = true},
    Parameter{
        .name = "database_clone",
        .shortdesc = "Clone of the database",
        .longdesc = "What is kept off the host that gets the data while that is replaced."},
    Parameter{
        .name = "discard",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "Remove the old data first",
        .longdesc = "For a host without room for both. If the transfer fails then, the host has no "
                    "data until the next one succeeds."},
    Parameter{
        .name = "from_standby",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "The host was in standby",
        .longdesc = "It is put into standby again if the transfer fails."},
    Parameter{
        .name = "limit_rate",
        .type = integer,
        .default_value = "0",
        .shortdesc = "Highest rate in KiB a second",
        .longdesc = "0: as fast as it goes.",
        .lowest = 0},
    Parameter{
        .name = "port",
        .type = integer,
        .default_value = "0",
        .shortdesc = "TCP port",
        .longdesc = "Where the host that gets the data listens for the other one, for as long as "
                    "it takes to connect. 0: 9989, or a free port while that is in use.",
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
        .longdesc = "Of a restore, as mmm_restore --src-dir."},
    Parameter{
        .name = "backup_settings",
        .shortdesc = "File of the settings for backups",
        .longdesc = "Of a restore, as mmm_restore --settings."},
    Parameter{
        .name = "backup",
        .shortdesc = "Name of the backup",
        .longdesc = "Of a restore, as mmm_restore --version."},
    Parameter{
        .name = "logs",
        .shortdesc = "Directory of binary logs",
        .longdesc = "Of a restore, as mmm_restore --logs."},
    Parameter{
        .name = "to_time",
        .shortdesc = "Where a restore ends",
        .longdesc = "In seconds since the epoch."},
    Parameter{
        .name = "to_gtid",
        .shortdesc = "Last transactions of a restore",
        .longdesc = "As mmm_restore --to-gtid."},
    Parameter{
        .name = "allow_empty_tables",
        .type = boolean,
        .default_value = "false",
        .shortdesc = "Take a backup with empty tables",
        .longdesc = "As mmm_restore --allow-empty-tables."},
    Parameter{
        .name = "position",
        .shortdesc = "Where the restored data ends",
        .longdesc = "For the mmm_restore that finishes an exchange."},
    Parameter{
        .name = "hosts",
        .shortdesc = "Hosts that have restored data",
        .longdesc = "For the mmm_restore that finishes an exchange."},
    Parameter{
        .name = "attempt",
        .shortdesc = "Name of the attempt at an exchange",
        .longdesc = "With another word the hosts begin again."},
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
            "The data goes over one TLS connection, for which each host makes a key and tells the "
            "other one its certificate's fingerprint through the cluster. mmm_restore --cluster "
            "creates such resources on all hosts.",
        .parameters = transfer_parameters,
        .actions = transfer_actions};
    return description;
}

} // namespace mmm::transfer

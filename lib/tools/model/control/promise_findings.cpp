// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/model/control/situation.h"

#include <algorithm>

namespace mmm::model {

namespace {

void explain_bystander(Situation& at, const Host& host)
{
    const auto served = std::ranges::find_if(at.roles.roles, [&](const ClusterRole& role) {
        return !role.exclusive && role.is_on(host.name);
    });
    at.inform(
        true,
        host.name,
        cat("is a bystander (it replicates, but sends no semi-sync acknowledgements and is never a "
            "source for other hosts): ",
            host.bystander),
        served == at.roles.roles.end()
            ? ""
            : cat("to keep reads off this host too: pcs constraint location ",
                  served->resource,
                  " avoids ",
                  host.name));
}

/// MariaDB refuses sql_slave_skip_counter to a parallel applier as soon as there are two GTID
/// domains, and each read-only host has a domain of its own.
void explain_skipping(Situation& at, const Host& host)
{
    const bool is_mariadb = host.series && host.series->family == ServerFamily::mariadb;
    at.add(
        host.name,
        "its replication SQL thread has stopped with an error at a transaction",
        cat("mmm_clone ",
            host.name,
            ", or fix the rows; to skip the transaction instead, run on that host: ",
            is_mariadb ? "STOP SLAVE; SET GLOBAL slave_parallel_mode=none, GLOBAL "
                         "sql_slave_skip_counter=1; START SLAVE; "
                         "and afterwards: STOP SLAVE; SET GLOBAL slave_parallel_mode=optimistic; "
                         "START SLAVE"
                       : "SET GLOBAL super_read_only=OFF; SET gtid_next='GTID OF THE ERROR'; "
                         "BEGIN; COMMIT; "
                         "SET gtid_next=AUTOMATIC; SET GLOBAL super_read_only=ON; START REPLICA"));
}

void explain_without_replica(Situation& at)
{
    const auto& seen = at.roles.without_replica;
    if (!seen.alone.empty()) {
        const auto* host = at.roles.find_host(seen.alone);
        at.add(
            "writer",
            cat(describe_only_copy(seen.alone), " (since ", at.local_time(seen.alone_since), ")"),
            host != nullptr && host->promoted
                ? "bring a replica back (see each host's line in mmm_control why); this warning "
                  "ends when the replica has caught up"
                : cat("bring ", seen.alone, " back"));
    }
    if (!seen.unconfirmed.empty()) {
        at.add(
            "cluster",
            cat("without_replica=continue is not in force, so commits would wait for a replica: "
                "the setting is not confirmed by ",
                join(seen.unconfirmed, ", ")),
            "start the server on each of those hosts, with GTIDs and this version of mmm-ha; if a "
            "node has no database, list it in the parameter voters");
    }
}

} // namespace

void explain_promise(Situation& at)
{
    explain_without_replica(at);
    for (const auto& host : at.roles.hosts) {
        if (!at.is_wanted(host.name)) {
            continue;
        }
        for (const auto& doubt : host.doubts) {
            at.add(host.name, doubt.text);
        }
        if (!host.bystander.empty()) {
            explain_bystander(at, host);
        }
        if (host.why() == HostReason::failed_applier && host.series) {
            explain_skipping(at, host);
        }
    }
}

} // namespace mmm::model

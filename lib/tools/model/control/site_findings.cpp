// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/server/outside_source.h"
#include "lib/tools/model/control/cut_over.h"
#include "lib/tools/model/control/prospects.h"
#include "lib/tools/model/control/situation.h"

#include <algorithm>

namespace mmm::model {

std::string lag_behind_source(const Host& host)
{
    return host.source_lag ? cat(*host.source_lag, " s behind") : "not replicating";
}

bool explain_site(Situation& at)
{
    const auto name = site_ticket(at.roles.database);
    const auto ticket = at.view.status.tickets.find(name);
    if (ticket == at.view.status.tickets.end() || ticket->second ||
        std::ranges::any_of(at.roles.hosts, &Host::promoted)) {
        return false;
    }
    const auto source = at.roles.standby_of();
    if (!host_handing_back(at.view.configuration, at.roles.database).empty()) {
        at.add(
            "writer",
            "a hand-back has not finished (the return of the writes from this cluster to its "
            "source), so both may be read-only",
            "mmm_site hand-back");
    } else if (source.empty()) {
        at.add(
            "writer",
            cat("no host is promoted, since the cluster does not have the ticket ",
                name,
                " (a restart of all nodes loses it), and does not replicate from another site"),
            "wait until the other site is reachable; if that site has not been promoted: mmm_site "
            "reopen");
    } else {
        const bool has_data = std::ranges::any_of(at.roles.hosts, [](const Host& host) {
            return host.running && host.why() != HostReason::quarantine;
        });
        at.inform(
            has_data,
            "writer",
            cat("none, as it should be: the cluster is a standby of ", source),
            has_data ? ""
                     : "no host has usable data to copy to the others; load the source's data: "
                       "mmm_site fill");
    }
    for (const auto& host : at.roles.hosts) {
        if (!at.is_wanted(host.name)) {
            continue;
        }
        if (host.state != HostState::online) {
            at.add(
                host.name,
                cat("is ", to_text(host.state), host.reason.empty() ? "" : ": ", host.reason),
                way_to_replicate(host));
        } else if (!source.empty() && !host.source_lag) {
            at.add(
                host.name,
                cat("does not replicate from ",
                    source,
                    ": its replication is stopped, or the source is unreachable"),
                cat("SHOW SLAVE STATUS on ", host.name, " names the cause"));
        } else if (!source.empty()) {
            at.inform(true, host.name, cat("is ", lag_behind_source(host)));
        }
    }
    return true;
}

} // namespace mmm::model

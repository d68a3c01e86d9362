// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How the cluster of a history is set up. Only an administrator changes it.
#pragma once

#include "lib/model/server/server_facts.h"

#include <map>
#include <string>

namespace simulation {

struct Rules {
    Rules() = default;

    Rules(bool lossless, bool syncs)
        : is_lossless(lossless)
        , syncs_relay_log(syncs)
    {
        parameters["durability"] = lossless ? "lossless" : "available";
    }

    /// without_replica=continue; `pair`: slave1 only votes.
    void continue_alone(bool pair)
    {
        is_lossless = continues_alone = true;
        is_pair = pair;
        parameters["durability"] = "lossless";
        parameters["without_replica"] = "continue";
        if (pair) {
            parameters["voters"] = "slave1";
        }
    }

    std::string resource = "mysql";
    /// Of the agent, as the cluster's configuration has them.
    std::map<std::string, std::string, std::less<>> parameters{{"masters", "M1 M2"}};
    bool is_lossless = true;
    bool continues_alone = false;
    bool is_pair = false;
    bool syncs_relay_log = true; ///< sync_relay_log = 1
    /// What runs on each host.
    mmm::model::ServerFamily server = mmm::model::ServerFamily::mariadb;
    bool recovers_relay_log = false; ///< relay_log_recovery = 1, which matters to MySQL only
    /// Clients have a query time-out, and reach a host that is cut off. Only then does the commit
    /// guard run.
    bool clients_cancel = false;
    /// Each commit becomes visible a while after its acknowledgement. Otherwise only a slow one
    /// does, which saves an event for each commit on each host.
    bool commits_take_time = false;
    /// A lost host is fenced by its lease where that works, and goes on running for a while.
    bool fences_by_lease = false;
    /// No kernel enforces a lease, so only the other hosts keep a fenced writer from committing.
    bool are_leases_flushed = false;
    /// The acts of administrator.h are among the faults, so the cluster may need a person in the
    /// end.
    bool is_administered = false;
    bool keeps_earlier_values = false; ///< for the act set_back; it costs time

    bool operator==(const Rules&) const = default;
};

} // namespace simulation

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a forecast goes by: one look at the cluster and its servers, and the scheduler's answer to
// the loss of some hosts. Plain values.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/model/host/backlog_watch.h"
#include "lib/model/server/advice.h"
#include "lib/model/server/server_activity.h"
#include "lib/model/writer/backlog.h"
#include "lib/model/writer/host_facts.h"
#include "lib/tools/model/control/unlisted_values.h"
#include "lib/tools/model/forecast/votes.h"

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// What Pacemaker's scheduler makes of a loss, if all its actions succeed.
struct Schedule {
    std::vector<std::string> fenced;
    std::vector<ResourceInstance> instances; ///< as they are in the end
};

/// What only the time without writes depends on.
struct LossTimes {
    /// Until Corosync goes on without a silent node: token and consensus.
    std::optional<std::chrono::milliseconds> notice;
    std::chrono::milliseconds lease{0};
    std::chrono::milliseconds acknowledgement_timeout{0};
    /// How each master that replicates keeps up.
    std::map<std::string, CatchUp, std::less<>> catch_up;
    /// What holds up the applier of each replica that was asked.
    std::map<std::string, ApplierHoldUp, std::less<>> hold_ups = {};
    /// What each master reports of its backlog; it counts where `catch_up` has not measured it.
    std::map<std::string, BacklogReport, std::less<>> backlogs = {};
};

struct LossSituation {
    ClusterView cluster;
    MmmView roles;
    Result<Votes> votes = Error{Errc::unreachable, "Corosync was not asked"};
    Result<UnlistedValues> unlisted =
        Error{Errc::unreachable, "the cluster's records of the last writer were not read"};
    /// Of the hosts whose servers run. The writer is read first: what a replica lacks of it then,
    /// that replica has really not received.
    std::vector<HostFacts> servers;
    /// Why no server was asked, and what to do about that; both empty when they were.
    std::string not_asked;
    NextStep way_to_ask;
    LossTimes times;
    bool is_by_monitor = false; ///< the monitoring account has asked, and not the agent's
};

} // namespace mmm::model

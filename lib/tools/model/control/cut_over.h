// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether and how a standby cluster takes over from its source outside. The agent's promotion
// proves that nothing is missing; this decides what comes before and after. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/server/durability.h"
#include "lib/model/writer/host_facts.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

struct CutOverSituation {
    HostFacts source;
    /// Another cluster of mmm-ha opens and closes the source.
    bool is_of_cluster = false;
    /// The source's data asks its cluster to stay closed.
    bool has_handover = false;
    /// The server from which the source itself receives, if it does.
    std::optional<HostFacts> upstream = std::nullopt;
    /// The hosts of this cluster whose servers run.
    std::vector<HostFacts> hosts = {};
    Durability durability = Durability::available;
    bool may_close_source = false;
    bool accepts_loss = false;
};

struct CutOverPlan {
    enum class Closing {
        is_closed,
        by_its_cluster, ///< which reads the wish in its data
        by_statement,
        unknown ///< the source does not answer, and the operator accepts the loss
    };

    Closing closing = Closing::is_closed;
    /// The masters that follow the source: the cluster promotes one of them.
    std::vector<std::string> masters = {};
    /// The steps in words, a line each.
    std::vector<std::string> steps = {};
};

/// Errors: refused, with the reason and the next step.
Result<CutOverPlan> plan_cut_over(const CutOverSituation& situation);

/// The host that has that attribute; empty if none has.
std::string host_handing_back(const ClusterConfiguration& configuration, std::string_view resource);

/// Why the source cannot follow a writer with the server of `host`; empty when it can.
std::string why_no_way_back(const ServerFacts& source, const ServerFacts& host);

} // namespace mmm::model

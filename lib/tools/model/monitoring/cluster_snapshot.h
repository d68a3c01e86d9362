// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Everything that monitoring systems are told of a cluster, at one moment. Pure.
#pragma once

#include "lib/model/history/move_history.h"
#include "lib/model/server/server_facts.h"
#include "lib/tools/model/findings/finding.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct SnapshotHost {
    Host host;
    bool quarantined = false;    ///< it waits for a decision about transactions that only it has
    std::optional<bool> answers; ///< its server; nothing when nobody asked
    std::optional<ServerFacts> server;
};

struct SnapshotCheck {
    std::string host;
    std::string name;
    Check check;
};

/// A replica and whom it replicates from.
struct SnapshotLink {
    std::string host;
    std::string source; ///< the name of a host, or the address when it is none of the cluster's
    ReplicationLink link;
};

struct MoveTotals {
    std::uint64_t moves = 0;       ///< since the cluster was made
    std::uint64_t rolled_back = 0; ///< transactions, as far back as the history goes
    std::uint64_t quarantined = 0;
};

struct ClusterSnapshot : Observation {
    Assessment assessment;
    bool reachable = false;  ///< Pacemaker answered; if not, only the moves and backups are known
    std::string next_writer; ///< who would take over if the writer were lost; empty for nobody
    /// For how long the commits of the writer's clients have waited; 0 when they do not. Nothing
    /// without a writer, or when its server cannot be looked at.
    std::optional<std::int64_t> commit_wait_seconds = std::nullopt;
    std::string commit_wait_cause = {}; ///< in words; empty when they do not wait
    std::vector<SnapshotHost> hosts;
    std::vector<SnapshotCheck> checks;
    std::vector<SnapshotLink> links;
    std::vector<MoveEntry> moves; ///< oldest first
    MoveTotals totals;
};

/// `history` is that of the node that looks.
ClusterSnapshot
make_snapshot(Observation seen, const std::vector<HistoryEntry>& history, LocalTime local_time);

} // namespace mmm::model

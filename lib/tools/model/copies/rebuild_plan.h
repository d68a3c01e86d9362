// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the cluster may replace a host's data without asking anybody (rebuild=auto). Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/model/following/repair.h"
#include "lib/model/notes/host_notes.h"
#include "lib/model/server/advice.h"
#include "lib/model/writer/host_facts.h"
#include "lib/tools/model/copies/clone_plan.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::clone {

/// What a file of a binary log tells of its server's transactions.
struct LoggedSpan {
    model::Transactions before;
    model::Transactions after;
};

struct OtherReplica {
    model::HostFacts host;
    /// What it had before its oldest binary log; empty if unknown. These transactions may have come
    /// with a copy of the writer's data, so they show nothing.
    std::optional<model::Transactions> before_log;
};

/// What the broken host sees. Its own server is read before the writer's.
struct RebuildSituation {
    model::ClusterView cluster;
    model::MmmView roles;
    model::HostFacts self;
    model::HostFacts writer;
    std::optional<model::WriterRecord> term;
    model::HostNotes notes;
    std::int64_t now = 0;              ///< seconds since the epoch
    std::uint64_t last_known_move = 0; ///< in the host's own history
    bool is_bystander = false;
    /// The writer refuses its receiver, which runs for a moment at each of the agent's tries.
    bool is_place_purged = false;
    std::vector<OtherReplica> replicas;     ///< asked only if its SQL thread has failed
    std::vector<std::string> own_databases; ///< that its running server has, and the writer lacks

    bool is_empty = false; ///< the host has neither tables nor a binary log
    /// The last file of the binary log, if the server does not answer.
    Result<LoggedSpan> last_log = Error{};
    std::optional<LoggedSpan> crashed_log; ///< model::OwnTerm::crashed_in

    std::string data_place;    ///< as in model::HostNotes, but now
    std::string missing_mount; ///< of /etc/fstab
    std::string old_data;      ///< the directory in which an earlier replacement has left data
};

/// Empty if the host may lose its data now. Asked before the copy, and again before the exchange.
std::optional<model::Advice> obstacle_to_rebuild(const RebuildSituation& at);

/// Empty if no other host is getting data, or is about to.
std::optional<model::Advice>
other_rebuild(const model::ClusterView& cluster, const std::string& host);

/// Empty if this copy disturbs nobody, and leaves the old data where it is.
std::optional<model::Advice> obstacle_in_plan(const ClonePlan& plan);

/// True if the host has transactions that the writer lacks. Without an obstacle, no client was told
/// of them; they have to be saved all the same.
bool has_more_than_writer(const RebuildSituation& at);

/// True if the defect had stopped the SQL thread, and that thread runs again. The defect is only as
/// new as the last monitor, and somebody may have repaired the host since.
bool is_repaired(const model::Defect& defect, const RebuildSituation& at);

/// True if nothing but a line in the error log speaks for the defect.
bool is_only_logged(const model::Defect& defect, const RebuildSituation& at);

/// The schema and the table of a file ("app/orders.ibd"), spelled as in its name. Empty if the file
/// is not that of one table.
std::vector<std::string> suspected_table(const std::string& file);

} // namespace mmm::clone

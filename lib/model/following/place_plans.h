// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Replication decisions for servers without GTID (MySQL with gtid_mode=OFF), which have only binlog
// files and positions. Pure.
//
// A position is valid only in the binlog of one server. So a replica is pointed only at a position
// that is proved to correspond to its current one (log_relocation.h). Replication that is already
// set up is kept, because the server knows exactly where to continue. A host for which nothing can
// be proved is left alone.
#pragma once

#include "lib/model/log/log_relocation.h"
#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"
#include "lib/model/writer/plan.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// Returns the position in its source's binlog that `host` has received, whether applied or not.
LogPlace reached_place(const HostFacts& host);

/// Returns the host that has received the most of the binlog that `self` replicates from; null if
/// no host has more than `self`.
const HostFacts* host_ahead(const HostFacts& self, const std::vector<HostFacts>& peers);

/// Returns the steps that bring `self` to a known position: the applier finishes the relay log,
/// then replication stops. For a candidate, so a replication delay is removed. Empty if replication
/// is already stopped at such a position.
std::optional<Plan> plan_to_stand(const HostFacts& self);

/// The inputs for following a writer without GTID.
struct FollowRules {
    /// The record of the writer's term; without it no host can be pointed at the writer.
    std::optional<WriterRecord> record;
    /// The address under which replicas know the former writer.
    std::string former_address;
    /// For the former writer or one of its replicas: the position in the writer's binlog that
    /// corresponds to the host's own position, or why that is uncertain. Not needed if the host is
    /// exactly at former_place.
    std::optional<Result<LogPlace>> located;
    /// For the former writer only: what it wrote after former_place (own_writes()).
    std::optional<Result<std::string>> own_writes;
};

/// Plans what a replica of the former writer does before it is checked again. If the former writer
/// still runs, the replica catches up to the position at which the new writer took over. Then it
/// stops replication. Empty for all other hosts.
std::optional<Plan>
plan_to_leave_former(const HostFacts& self, const HostFacts& writer, const FollowRules& rules);

/// plan_follow() without GTID. Refused hosts are left alone.
Decision
plan_follow_by_place(const HostFacts& self, const HostFacts& writer, const FollowRules& rules);

/// plan_ring() without GTID. Acts only once the other master has executed this host's binlog up to
/// `opened`, the position at which this host became writable. A replica skips events with its own
/// server_id, and all events after `opened` are this host's. Earlier events may come from servers
/// that are gone, and would circle in the ring for ever.
Plan plan_ring_by_place(
    const HostFacts& self, const std::vector<HostFacts>& peers, const LogPlace& opened);

/// Returns the positions for the record of a move: how far the new writer (`opened`) has executed
/// the former writer's binlog, and where its own binlog ends. `caught_up_from` is the host from
/// which the new writer caught up, if any.
PlacePair places_at_opening(const ServerFacts& opened, const HostFacts* caught_up_from);

} // namespace mmm::model

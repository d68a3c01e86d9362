// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When fence_mmm_lease may fence a host, and whom it has to ask (lib/model/safety.md). Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/term/writer_record.h"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

constexpr std::string_view lease_agent = "stonith:fence_mmm_lease";

bool is_lease_device(const ResourceDefinition& resource);

/// Why no host of this cluster can be fenced by its lease; empty if nothing in the configuration
/// speaks against it.
std::string obstacle_to_lease(const ClusterConfiguration& configuration);

/// Returns the id of a resource that may run on the node, that no lease stops, and that must not
/// run twice. Empty if there is none.
std::string resource_needing_power_fencing(const ClusterView& view, const ClusterNode& node);

/// True if the configuration says that the host's server answers only with a lease.
bool is_lease_recorded(
    const ClusterConfiguration& configuration, std::string_view database, std::string_view host);

/// Returns the hosts that must stop replicating with `target`; nothing if the database does not run
/// there. `last` is the database's last term.
/// Errors: refused, with the reason.
Result<std::optional<std::vector<std::string>>> plan_lease_fencing(
    const ClusterView& view,
    const ResourceDefinition& database,
    const std::optional<WriterRecord>& last,
    const std::string& target);

/// A node that is to be fenced, but is still a member of Corosync.
struct MemberToFence {
    bool is_unclean = false;   ///< Pacemaker still wants it fenced
    bool is_requested = false; ///< by a command
    std::chrono::milliseconds waited{};
    std::optional<std::chrono::milliseconds> since_revocation = std::nullopt;
    std::chrono::milliseconds lease{};
};

enum class MemberStep {
    spare, ///< it has recovered
    wait,
    revoke,       ///< its mmm_mond then takes it out of the cluster
    end_corosync, ///< it has not reacted to the revocation
    give_up
};

/// A member is fenced by making it leave. It is then a lost host like any other.
MemberStep next_step_for(const MemberToFence& member);

} // namespace mmm::model

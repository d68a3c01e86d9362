// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The hosts of a database resource as MySQL-MMM would list them: mode, state and checks of each.
// Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/model/host/admin_order.h"
#include "lib/model/host/commit_wait.h"
#include "lib/model/host/data_standing.h"
#include "lib/model/host/doubts.h"
#include "lib/model/host/expiry.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/host/host_reason.h"
#include "lib/model/host/host_report.h"
#include "lib/model/server/privileges.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

enum class HostMode { master, slave };

/// A cluster node on which the database may run.
struct Host {
    std::string name;
    /// As the host reports it, else from the parameter host_map. If empty, resolve the name.
    std::string address;
    HostMode mode = HostMode::slave;
    HostState state = HostState::unknown;
    std::string reason;            ///< why it is not ONLINE, as the host reports it; may be empty
    bool reachable = false;        ///< its Pacemaker takes part in the cluster
    bool maintenance = false;      ///< the cluster changes nothing there
    bool standby = false;          ///< of the node; everything is stopped there
    AdminOrder order;              ///< what an operator ordered with set_online or set_offline
    bool offline_reported = false; ///< the host itself reported ADMIN_OFFLINE
    /// When its state last changed, as the host reports it.
    std::optional<std::int64_t> state_since;
    bool running = false;  ///< the database resource is active there
    bool promoted = false; ///< false if the promotion failed or the server has died
    /// True if its server runs but the agent cannot log in; `reason` says why.
    bool kept_out = false;
    std::optional<int> promotion_score;
    /// The server's major version. Empty if the server is stopped or the host has an older agent.
    std::optional<ServerSeries> series;
    /// The work that the host must finish before it can be promoted.
    std::optional<HostProgress> progress;
    /// The host's warnings that an acknowledged write could be lost.
    std::vector<Doubt> doubts;
    /// Why the host sends no semi-sync acknowledgements and is no source or donor; else empty.
    std::string bystander;
    /// The replication filter of a master, which is never a bystander; empty if it has none.
    std::string filter = {};
    /// In a standby cluster: the external source that the host replicates from. Otherwise empty.
    std::string source = {};
    /// Seconds behind that source, after add_source_lags().
    std::optional<std::int64_t> source_lag = std::nullopt;
    Checks reported;
    /// When the host was lost, or its database failed or stopped, if the cluster remembers it.
    std::optional<std::int64_t> down_since;

    /// Set on the writer while its clients' commits wait.
    std::optional<CommitWait> commit_wait = std::nullopt;
    /// Why its promotion is refused while its server keeps running. Empty if it is not refused.
    std::string refusal = {};
    /// Expiry dates of the passwords and certificates that the cluster needs on this host.
    std::vector<Expiry> expiries = {};
    /// Empty if the host's data was not compared since the host got that data.
    std::optional<LastComparison> comparison = std::nullopt;
    /// Set until the host's MyISAM and Aria tables have been compared.
    std::optional<UncheckedTables> crash = std::nullopt;
    std::optional<UncheckedTables> ring_write = std::nullopt;

    std::string reason_code = {}; ///< Reason::code()
    /// Why its last promotion was refused, until there is a writer. Pacemaker may be trying again.
    std::string last_refusal = {};

    /// The same answer at each look, also while Pacemaker tries the promotion again.
    [[nodiscard]] std::string standing_refusal(std::string_view writer) const
    {
        return refusal.empty() && writer.empty() ? last_refusal : refusal;
    }

    /// The category of `reason`.
    [[nodiscard]] HostReason why() const { return parse_reason(reason_code, reason).kind; }

    /// The number of the error with which its server keeps the agent out; else 0.
    [[nodiscard]] unsigned error() const { return parse_reason(reason_code, reason).error; }

    [[nodiscard]] bool is_known_to_differ() const
    {
        return comparison && comparison->result == DataResult::differs;
    }

    [[nodiscard]] bool has_inherited_data() const { return comparison && comparison->is_inherited; }
};

/// Returns the cluster nodes on which the database may run, sorted bytewise by name. Leaves out
/// remote and guest nodes, and nodes that the configuration bans permanently.
std::vector<Host> list_hosts(const ClusterView& view, const ResourceDefinition& database);

/// Returns all four checks of a host as mmm_control shows them, even if the host can no longer
/// report. `since` is 0 if unknown.
Checks shown_checks(const Host& host);

/// "2 s behind", of a host of a standby cluster.
std::string lag_behind_source(const Host& host);

} // namespace mmm::model

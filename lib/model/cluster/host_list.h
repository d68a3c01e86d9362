// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The hosts of a database resource as MySQL-MMM would list them: mode, state and checks of each.
// Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/model/host/admin_order.h"
#include "lib/model/host/commit_wait.h"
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
    /// As the host reports it, else from the parameter host_map, else empty: to be resolved.
    std::string address;
    HostMode mode = HostMode::slave;
    HostState state = HostState::unknown;
    std::string reason;            ///< why it is not ONLINE, in the host's own words; may be empty
    bool reachable = false;        ///< its Pacemaker takes part in the cluster
    bool maintenance = false;      ///< the cluster changes nothing there
    bool standby = false;          ///< of the node; everything is stopped there
    AdminOrder order;              ///< what an operator ordered with set_online or set_offline
    bool offline_reported = false; ///< it said itself that it is ADMIN_OFFLINE
    /// When its state last changed, as it published that.
    std::optional<std::int64_t> state_since;
    bool running = false;  ///< the database resource is active there
    bool promoted = false; ///< not by a promotion that failed, or with a server that has died
    /// Its server runs and does not let the agent in; the reason says why.
    bool kept_out = false;
    std::optional<int> promotion_score;
    /// Of its server. Unknown while that does not run, and when the host has an older agent.
    std::optional<ServerSeries> series;
    /// What it is busy with before it can be promoted.
    std::optional<HostProgress> progress;
    /// What it has found against the promise that no acknowledged write is lost.
    std::vector<Doubt> doubts;
    /// Why it does not acknowledge, and is no source or donor; empty for a host that is both.
    std::string bystander;
    /// The source outside that it follows as a host of a standby cluster; empty otherwise.
    std::string source = {};
    /// Seconds behind that source; only mmm_control asks for it.
    std::optional<std::int64_t> source_lag = std::nullopt;
    Checks reported;
    /// When the host was lost, or its database failed or stopped, if the cluster remembers it.
    std::optional<std::int64_t> down_since;

    /// Of the writer, while its clients' commits wait.
    std::optional<CommitWait> commit_wait = std::nullopt;
    /// Why its promotion is refused while its server runs on; empty when it is not.
    std::string refusal = {};
    /// Of the passwords and certificates that the cluster needs there.
    std::vector<Expiry> expiries = {};

    /// What kind of reason it is.
    [[nodiscard]] HostReason why() const { return parse_reason(state, reason); }
};

/// The cluster nodes on which the database may run, in byte order of names: no remote and guest
/// nodes, and none that the configuration keeps away from it for good.
std::vector<Host> list_hosts(const ClusterView& view, const ResourceDefinition& database);

/// All four checks of a host as mmm_control shows them, also of one that cannot report any more.
/// since is 0 where nobody knows.
Checks shown_checks(const Host& host);

} // namespace mmm::model

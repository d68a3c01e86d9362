// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells the commit guard whether any replica of the cluster still receives the binary log
// (lib/model/writer/replica_silence.h), and records a new external semi-sync replica at once.
#pragma once

#include "lib/db/connection.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/cluster_contact.h"
#include "ocf-agent/mond/link_watch.h"
#include "ocf-agent/runtime/agent.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace mmm::mond {

/// Returns the addresses of the cluster's hosts from memory, because a writer that is cut off may
/// reach no name service.
std::vector<net::IpAddress> addresses_of_hosts(const mysql::Settings& settings);

class ReplicaWatch {
public:
    ReplicaWatch(
        const ocf::Call& call,
        const mysql::Settings& settings,
        ClusterContact& contact,
        LinkWatch::OnSilence on_silence);

    /// Follows replicas that connect and disconnect. Call this with each new count of the server's
    /// semi-sync replicas.
    void update(db::Connection& server, std::uint64_t semi_sync_replicas);

    /// True while the clients must be blocked because no replica receives the binary log.
    [[nodiscard]] bool is_silent() const { return links_.state().is_silent; }

    /// The uptime at which a replica's host last acknowledged data.
    [[nodiscard]] std::int64_t heard_at_ms() const { return links_.state().heard_at_ms; }

    /// During a silence, asks the cluster whether the clients still have to be blocked.
    void reconsider(bool confirms_killed_commits);

    /// Returns early when a silence begins or ends.
    void wait(Deadline deadline) { links_.wait(deadline); }

    /// Ends the watch for good.
    void stop()
    {
        is_stopped_ = true;
        links_.clear();
    }

private:
    /// Returns true if somebody outside the cluster reads the binary log.
    bool list_replicas(db::Connection& server);
    void record_external_replicas() const;
    [[nodiscard]] bool is_any_a_member(const std::vector<net::IpAddress>& addresses) const;

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    ClusterContact& contact_;
    std::optional<net::IpAddress> own_address_;
    std::optional<std::uint64_t> semi_sync_replicas_;
    Deadline list_again_at_ = Deadline::after({});
    bool is_stopped_ = false;
    LinkWatch links_;
};

} // namespace mmm::mond

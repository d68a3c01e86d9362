// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The inputs that determine a host's state: one observation, and the operator's rules. Plain
// values.
#pragma once

#include "lib/model/host/admin_order.h"
#include "lib/model/host/commit_wait.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/server/server_facts.h"

#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

/// Parameters of the agent, in seconds where they are times.
struct StateRules {
    std::int64_t max_backlog = 60;
    std::int64_t trap_period = 10;    ///< a check must fail this long before it counts
    std::int64_t auto_set_online = 1; ///< 0: only an operator ends AWAITING_RECOVERY
    std::int64_t flap_count = 3;      ///< 0: no flap detection
    std::int64_t flap_duration = 3600;
    /// mode=wait: after a cold start no master is promoted before the other masters are up.
    bool wait_for_masters = false;
    std::int64_t wait_for_other_master = 120; ///< 0: for ever
};

/// Whether other hosts reach any of ping_ips.
enum class Elsewhere { unknown, nobody, somebody };

struct HostObservation {
    std::string host;
    /// What the server reports; empty if it is not running or does not answer.
    std::optional<ServerFacts> facts;
    /// Why the agent cannot query a running server, for example a refused login; otherwise empty.
    std::string kept_out;
    unsigned kept_out_error = 0; ///< Error::number
    /// Why clients cannot reach the server over the network; empty if they can, or if unknown.
    std::string unreached;
    /// True if nobody reaches this writer, and its role cannot be moved without loss.
    bool has_no_successor = false;
    /// True if this host was the writer when the agent last got into the server.
    bool was_writer = false;
    /// True if the writer has become read-only to hand over to another site, which still replicates
    /// from the writer's address.
    bool has_handed_over = false;
    /// True if the server is being stopped cleanly, which does not count as a host failure.
    bool orderly_stop = false;
    bool is_master = false;
    /// True if the disk with the server's data has free space.
    bool has_room = true;
    /// Set while the host's promotion is postponed until it has applied its relay log.
    std::optional<HostProgress> progress;
    /// True if the host's promotion was refused, and the reason still holds.
    bool is_refused = false;
    /// True if another host has reported that a new login to this server fails, or if the
    /// application could not reach it as the writer.
    bool refuses_logins = false;
    /// True if "mmm_control compare" has found that the host's data differs from the writer's.
    bool has_other_data = false;
    /// describe_doubt_of_data(), with durability=lossless; otherwise empty.
    std::string doubt_of_data;
    /// Set if the host is the writer and its clients' commits wait.
    std::optional<CommitWait> commit_wait;
    /// From place_among_masters(). The lowest rank is preferred among otherwise equal masters.
    int rank = 0;
    /// VersionStanding::awaited
    std::string awaited_master;
    bool awaits_last_writer = false;
    /// True if the cluster has announced another host as the writer.
    bool writer_known = false;
    /// True if the cluster has lost that writer or its server, and the failover has not finished.
    bool is_writer_absent = false;
    /// True if every other master is ONLINE or AWAITING_RECOVERY.
    bool other_masters_there = false;
    /// Why the host is quarantined, when it is.
    std::optional<std::string> quarantine;
    /// Why replication could not be pointed at the writer; empty when it could, or was not tried.
    std::string why_not_following;
    /// True if one of ping_ips answered; empty if none was pinged.
    std::optional<bool> ping_answered;
    Elsewhere elsewhere = Elsewhere::unknown;
    AdminOrder order;
    std::int64_t now = 0;       ///< seconds since the epoch; for display
    std::int64_t uptime_ms = 0; ///< since the host booted; for measuring durations

    [[nodiscard]] bool is_writer() const { return facts && !facts->read_only; }
};

} // namespace mmm::model

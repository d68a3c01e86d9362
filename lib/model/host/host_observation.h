// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host is judged by: one look at it, and the rules of the operator. Plain values.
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
    std::int64_t trap_period = 10;    ///< a check must fail so long before it counts
    std::int64_t auto_set_online = 1; ///< 0: only an operator ends AWAITING_RECOVERY
    std::int64_t flap_count = 3;      ///< 0: nobody flaps
    std::int64_t flap_duration = 3600;
    /// mode=wait: after a cold start no master is promoted before the others are there.
    bool wait_for_masters = false;
    std::int64_t wait_for_other_master = 120; ///< 0: for ever
};

/// Whether hosts but this one reach any of ping_ips.
enum class Elsewhere { unknown, nobody, somebody };

struct HostObservation {
    std::string host;
    /// What the server says; nothing when it does not run, or does not answer.
    std::optional<ServerFacts> facts;
    /// Why a server that lives tells the agent nothing, a refused login for instance; else empty.
    std::string kept_out;
    /// Why no client gets to the server over the network; empty when clients do, or nobody knows.
    std::string unreached;
    /// This host is the writer, as far as it knew when it last got in.
    bool was_writer = false;
    /// The writer has closed for another site, which still fetches from the writer's address.
    bool has_handed_over = false;
    /// The server is being stopped in good order: no failure of the host.
    bool orderly_stop = false;
    bool is_master = false;
    /// A server could write where its data is.
    bool has_room = true;
    /// Its promotion was put off until it has applied what it received, and it has not yet.
    std::optional<HostProgress> progress;
    /// Its promotion was refused, and the reason is still there.
    bool is_refused = false;
    /// Another host has reported that a new login to this server fails.
    bool refuses_logins = false;
    /// It is the writer, and its clients' commits wait.
    std::optional<CommitWait> commit_wait;
    /// place_among_masters(): the first is preferred when nothing else tells them apart.
    int rank = 0;
    /// VersionStanding::awaited
    std::string awaited_master;
    bool awaits_last_writer = false;
    /// Some other host is the writer, as far as the cluster told this one.
    bool writer_known = false;
    /// The cluster has lost that writer, or its server, and has not finished the failover yet.
    bool is_writer_absent = false;
    /// Every other master is ONLINE or AWAITING_RECOVERY.
    bool other_masters_there = false;
    /// Why the host is quarantined, when it is.
    std::optional<std::string> quarantine;
    /// Why replication could not be pointed at the writer; empty when it could, or was not tried.
    std::string why_not_following;
    /// One of ping_ips answered; nothing when nobody tried.
    std::optional<bool> ping_answered;
    Elsewhere elsewhere = Elsewhere::unknown;
    AdminOrder order;
    std::int64_t now = 0;       ///< seconds since the epoch: what people are shown
    std::int64_t uptime_ms = 0; ///< since the boot of the host: what durations are taken of

    [[nodiscard]] bool is_writer() const { return facts && !facts->read_only; }
};

} // namespace mmm::model

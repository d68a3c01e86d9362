// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What one action of this host leaves for the next, in a file below /run that a reboot removes.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/file_lock.h"
#include "lib/base/result.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/host/host_state.h"
#include "lib/model/host/version_standing.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

using Values = std::map<std::string, std::string, std::less<>>;

/// An answer that is asked for again after a while; times in milliseconds of the host's uptime.
struct CachedPing {
    bool answered = false;
    std::int64_t at_ms = 0;

    bool operator==(const CachedPing&) const = default;
};

struct CachedNeighbours {
    model::Elsewhere elsewhere = model::Elsewhere::unknown;
    std::int64_t at_ms = 0;

    bool operator==(const CachedNeighbours&) const = default;
};

/// Whether clients get to the local server (reach.h).
struct CachedReach {
    std::string why; ///< they do not
    std::int64_t at_ms = 0;

    bool operator==(const CachedReach&) const = default;
};

/// The other masters whose servers this host did not reach.
struct MissedNeighbours {
    std::string hosts; ///< as the cluster was told, separated by blanks
    std::int64_t at_ms = 0;

    bool operator==(const MissedNeighbours&) const = default;
};

struct CachedOrder {
    /// Which configuration it was read from; empty when its file cannot be seen.
    std::string configuration;
    model::AdminOrder order;
    std::int64_t at_ms = 0;

    bool operator==(const CachedOrder&) const = default;
};

/// When the cluster was last asked what it knows of this host (report_check.h).
struct ReportCheck {
    std::string daemons;         ///< the process ids of Pacemaker's, when last seen
    std::int64_t changed_ms = 0; ///< of uptime, when they changed; 0: not since the first look
    std::int64_t asked_ms = 0;   ///< of uptime

    bool operator==(const ReportCheck&) const = default;
};

/// A move that made this host the writer, until the cluster has been told all of it: the process in
/// the background that does it may be killed.
struct UntoldMove {
    std::string record; ///< as text
    std::vector<std::string> possible_loss;
    std::vector<std::string> accepted_loss;
    std::int64_t noticed_at_ms = 0; ///< that the former writer was about to go

    bool operator==(const UntoldMove&) const = default;
};

struct AgentState {
    /// The host that is the writer, as the cluster last said; empty when there is none.
    std::string writer;
    /// The promotion of which the cluster told last, by its host and the time. What is still done
    /// in the background for an older one comes too late.
    std::string told_promotion;
    /// The one whose writer this host has seen open: it follows that one, or is about to.
    std::string settled_promotion;
    /// The writer that replication was last pointed at; something else to do when it is another.
    std::string followed;
    /// Its address then; a link to another one is somebody else's work.
    std::string followed_address;
    /// Why replication is held, when this host has transactions the writer lacks.
    std::optional<std::string> quarantine;
    /// Why replication could not be pointed at the writer; empty when it could.
    std::string why_not_following;
    /// What this host does before it is promoted: its promotion was put off for that.
    std::optional<model::HostProgress> progress;
    /// The host's state and checks as last judged.
    model::HostMemory host;
    std::optional<CachedPing> ping;
    std::optional<CachedNeighbours> neighbours;
    std::optional<CachedOrder> order;
    std::optional<CachedReach> reach;
    MissedNeighbours missed;
    model::VersionStanding versions;
    /// Node attributes and the promotion score as the cluster shall have them, and as last written:
    /// a look that finds nothing new calls no tool.
    Values wanted;
    Values published;
    /// Seconds since the epoch; after a while everything is written again in case it got lost.
    std::int64_t published_at = 0;
    ReportCheck report_check;
    /// When this host last heard that the writer is about to go, in milliseconds since the epoch.
    std::int64_t noticed_at_ms = 0;
    /// The scheduled events as last told to the cluster, while this host is the writer.
    std::optional<std::string> told_events;
    std::optional<UntoldMove> untold_move;
    /// The configuration of the cluster by which this host last made sure who is the writer; empty
    /// when its file cannot be seen.
    std::string compared_configuration;
    /// Since when a monitor has found the writer closed, though nobody demoted it, in milliseconds
    /// of uptime; 0: it is open.
    std::int64_t closed_since_ms = 0;
    /// A demotion has begun, and the server may still be open: the writer's lease goes on.
    bool is_closing = false;
    /// When the writer last tried to replicate from the other master.
    std::int64_t ring_tried_at = 0;

    /// The server of `self`, which is this host, may be open by the cluster's will.
    [[nodiscard]] bool has_lease(const std::string& self) const
    {
        return writer == self || is_closing;
    }

    bool operator==(const AgentState&) const = default;
};

/// AgentState::told_promotion in its parts; without a host when the cluster has told of none.
struct ToldPromotion {
    std::string host;
    std::int64_t at_ms = 0; ///< since the epoch
};

ToldPromotion told_promotion(const AgentState& state);

/// The name of a promotion that the cluster tells of now.
std::string promotion_of(const std::string& host);

/// The flap window is that of the durable file when nothing else is remembered of the host. It is
/// there until this thread reads the next time.
const AgentState& read_agent_state(const std::string& resource);

/// Changes the state under a lock: an action, the monitoring daemon and a follower in the
/// background may come together, and each owns some of the values. What cannot be written is
/// logged: it only costs speed and the times of last changes.
void update_agent_state(
    const std::string& resource, const std::function<void(AgentState&)>& change);

/// Comes before the agent stops replication. The program may be killed next, and the monitor must
/// not take the stopped link for an operator's wish.
void forget_followed(const std::string& resource);

/// Held by whoever changes where the local server replicates from.
Result<FileLock> lock_replication(const std::string& resource, Deadline deadline);

/// Held by whoever tells the other hosts of a move.
Result<FileLock> lock_telling(const std::string& resource, Deadline deadline);

/// Held by whoever is to write a move into the configuration.
Result<FileLock> lock_record(const std::string& resource, Deadline deadline);

/// Held by whoever writes to the cluster what this host says of itself.
Result<FileLock> lock_publication(const std::string& resource, Deadline deadline);

/// Of what this host remembers of its power (power_notes.h).
Result<FileLock> lock_power_notes(const std::string& resource, Deadline deadline);

} // namespace mmm::mysql

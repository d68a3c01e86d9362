// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What one action of this host leaves for the next, in a file below /run that a reboot removes.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/file_lock.h"
#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/host/commit_wait.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/host/host_state.h"
#include "lib/model/host/version_standing.h"
#include "lib/model/notes/role.h"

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
    std::int64_t opened_at_ms = 0;  ///< a moment after the record was made
    std::string heard_closing = {}; ///< Role::heard_closing

    bool operator==(const UntoldMove&) const = default;
};

/// What the writer's last look at its replicas leaves for the next.
struct WriterWatch {
    /// What the writer had at the last look: a binary log that was reset has less.
    std::string executed = {};
    /// How many replicas acknowledged, who read the log, and what was purged at the last survey.
    std::string surveyed = {};
    std::int64_t listed_at_ms = 0; ///< of uptime
    /// Every name and address of a host that was ever seen, separated by blanks.
    std::string known_hosts = {};
    /// The last survey found something that the next one has to confirm, or the record has a doubt.
    bool is_unsettled = false;
    bool is_suspicious = false;
    bool has_failed = false; ///< the last survey
    std::string doubts = {}; ///< model::encode_doubts()
    /// The term may say that the writer is alone.
    bool is_alone = false;

    bool operator==(const WriterWatch&) const = default;
};

/// The last looks at what the promise rests on; times in milliseconds of uptime.
struct PromiseWatch {
    std::int64_t variables_at_ms = 0;
    std::string variable_doubts; ///< model::encode_doubts()
    std::string log_fault;       ///< model::log_fault()
    bool has_seen_log_filters = false;
    std::int64_t host_at_ms = 0;
    std::string host_doubts;

    bool operator==(const PromiseWatch&) const = default;
};

/// The last tries of the logins that a failover needs (login_watch.h).
struct LoginWatch {
    std::int64_t tried_at_ms = 0; ///< of uptime
    std::string failed = {};      ///< model::encode_logins()
    std::string doubts = {};      ///< model::encode_doubts()
    std::string accounts = {};    ///< db::ServerExpiries::digest, as the cluster was last told
    /// Another host has reported that it cannot log in here.
    bool is_refusing = false;

    bool operator==(const LoginWatch&) const = default;
};

/// Of without_replica=continue.
struct AloneWatch {
    /// When this host last looked for its confirmation in the cluster, in milliseconds of uptime; 0
    /// when it has given none.
    std::int64_t confirmed_at_ms = 0;
    /// Why the writer could not go on alone, as last logged.
    std::string obstacle = {};

    bool operator==(const AloneWatch&) const = default;
};

/// The time that a candidate leaves to the server of the last writer.
struct WritersChance {
    std::uint64_t move = 0;    ///< of that writer's term
    std::int64_t until_ms = 0; ///< of uptime

    bool operator==(const WritersChance&) const = default;
};

/// The role must not get lost (change_role()). All else is kept to save work, and may.
struct AgentState {
    model::Role role;
    /// What this host does before it is promoted: its promotion was put off for that.
    std::optional<model::HostProgress> progress;
    /// Why this host's promotion is refused; empty when it is not.
    std::string refusal;
    WritersChance writers_chance;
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
    /// The history's last move is unfinished, and is asked for again until then; of uptime.
    std::int64_t asks_for_move_until_ms = 0;
    /// The configuration of the cluster by which this host last made sure who is the writer; empty
    /// when its file cannot be seen.
    std::string compared_configuration;
    WriterWatch writer_watch;
    model::CommitWatch commits;
    AloneWatch alone;
    PromiseWatch promise;
    LoginWatch logins;
    /// What the last look at the other site has found: model::encode_doubts().
    std::string site_doubts;
    /// When a chore that costs another host something was last tried, in milliseconds of uptime.
    std::int64_t ring_tried_at_ms = 0;
    std::int64_t writer_sought_at_ms = 0;
    std::int64_t quarantine_compared_at_ms = 0;
    std::int64_t login_renewed_at_ms = 0;

    bool operator==(const AgentState&) const = default;
};

/// Role::told_promotion in its parts; without a host when the cluster has told of none.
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
/// background may come together, and each owns some of the values. Errors: the lock is not free in
/// time, or the file cannot be written.
Result<>
change_agent_state(const std::string& resource, const std::function<void(AgentState&)>& change);

/// change_agent_state() for values that may get lost; a failure is logged.
void update_agent_state(
    const std::string& resource, const std::function<void(AgentState&)>& change);

/// change_agent_state() for the role.
Result<> change_role(const std::string& resource, const std::function<void(model::Role&)>& change);

/// Whether this host's receiver shall acknowledge.
db::Receipt receipt_of(const std::string& resource);

/// Comes before the agent stops replication. The program may be killed next, and the monitor must
/// not take the stopped link for an operator's wish.
void forget_followed(const std::string& resource);

/// Held by whoever changes where the local server replicates from.
Result<FileLock> lock_replication(const std::string& resource, Deadline deadline);

/// Held by whoever tells the other hosts of a move.
Result<FileLock> lock_telling(const std::string& resource, Deadline deadline);

/// Held by the process that finishes the telling of a move.
Result<FileLock> lock_record(const std::string& resource, Deadline deadline);

/// Held by the process that looks at the other site.
Result<FileLock> lock_site(const std::string& resource, Deadline deadline);

/// Held by the process that tries logins.
Result<FileLock> lock_logins(const std::string& resource, Deadline deadline);

/// Held by whoever writes to the cluster what this host says of itself.
Result<FileLock> lock_publication(const std::string& resource, Deadline deadline);

/// Held by whoever changes the durable notes (note_store.h).
Result<FileLock> lock_notes(const std::string& resource, Deadline deadline);

} // namespace mmm::mysql

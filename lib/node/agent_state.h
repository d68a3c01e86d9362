// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The state that one action on this host saves for the next, in a file below /run that a reboot
// removes.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/file_lock.h"
#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/following/worker_watch.h"
#include "lib/model/host/commit_wait.h"
#include "lib/model/host/doubts.h"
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

/// The cached result of pinging ping_ips. Times are in milliseconds of the host's uptime.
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

/// Whether clients can reach the local server (reach.h).
struct CachedReach {
    std::string why; ///< why clients cannot reach it; empty if they can
    std::int64_t at_ms = 0;
    bool has_no_successor = false; ///< HostObservation::has_no_successor

    bool operator==(const CachedReach&) const = default;
};

/// The other masters whose servers this host did not reach.
struct MissedNeighbours {
    std::string hosts; ///< as reported to the cluster, separated by blanks
    std::int64_t at_ms = 0;

    bool operator==(const MissedNeighbours&) const = default;
};

struct CachedOrder {
    /// The configuration that the order was read from; empty if its file cannot be seen.
    std::string configuration;
    model::AdminOrder order;
    std::int64_t at_ms = 0;

    bool operator==(const CachedOrder&) const = default;
};

/// What the cluster's configuration says of this host's rows.
struct CachedDifference {
    /// The configuration that was read; empty if its file cannot be seen.
    std::string configuration;
    bool differs = false;
    std::string doubt = {}; ///< model::describe_doubt_of_data()
    bool lacks_memory_rows = false;

    bool operator==(const CachedDifference&) const = default;
};

/// When this host last checked that the cluster still has its report (report_check.h).
struct ReportCheck {
    std::string daemons;         ///< the process ids of Pacemaker's daemons, as last seen
    std::int64_t changed_ms = 0; ///< uptime when the ids changed; 0: no change seen yet
    std::int64_t asked_ms = 0;   ///< uptime at the last check

    bool operator==(const ReportCheck&) const = default;
};

/// In milliseconds since the epoch; 0 unless the last writer's host was lost.
struct WritersLoss {
    std::int64_t left_at_ms = 0; ///< when Corosync went on without it
    std::int64_t fenced_at_ms = 0;

    bool operator==(const WritersLoss&) const = default;
};

/// The move that made this host the writer. It is kept until it is fully reported to the cluster,
/// because the background process that reports it may be killed.
struct UntoldMove {
    std::string record; ///< the term's record, as text
    std::vector<std::string> possible_loss;
    std::vector<std::string> accepted_loss;
    std::int64_t noticed_at_ms = 0; ///< when this host learned that the former writer was going
    std::int64_t opened_at_ms = 0;  ///< when the server became writable, just after the record
    std::string heard_closing = {}; ///< Role::heard_closing
    WritersLoss loss = {};
    bool has_stayed_open = false; ///< the cluster has promoted a server that was writable already

    bool operator==(const UntoldMove&) const = default;
};

/// What the writer's last check of its replicas saves for the next check.
struct WriterWatch {
    /// The writer's GTID set at the last check. A smaller set means that the binary log was reset.
    std::string executed = {};
    bool was_log_reset = false; ///< during this term
    /// model::WriterSurvey::before_reset as text; empty once the hosts have been judged.
    std::string before_reset = {};
    /// A file of the binary log, and its model::mark_of_log().
    std::string log_file = {};
    std::string log_mark = {};
    /// At the last survey: how many replicas acknowledged, who read the log, and what was purged.
    std::string surveyed = {};
    std::int64_t listed_at_ms = 0; ///< of uptime
    /// Every host name and address seen so far, separated by blanks.
    std::string known_hosts = {};
    /// The server_id of each other host that has ever answered.
    Values server_ids = {};
    /// True if the last survey left a warning or a finding that the next survey must check again.
    bool is_unsettled = false;
    bool is_suspicious = false;
    bool has_failed = false; ///< the last survey failed
    /// True if the term's record may say that the writer commits without a replica.
    bool is_alone = false;

    bool operator==(const WriterWatch&) const = default;
};

/// What mmm_mond has found from a client's point of view (mond/check_table.h).
struct ClientView {
    /// On the writer: as in model::WritersReach.
    std::string shut_out = {};
    bool may_move = false;
    /// On a replica: the writer itself reports that nobody reaches it.
    bool is_writer_shut_out = false;
    /// model::LoggedDamage::file, while the error log tells of damage.
    std::string damaged_file = {};
    /// On the writer: commits that wait, which a monitor may not see because it waits behind them.
    std::optional<model::CommitWait> commit_wait = std::nullopt;
    /// The process of a server whose commits hang; otherwise 0.
    std::int64_t hung_server = 0;
    /// By how much mmm_mond has raised max_connections, and to what. The next daemon takes it back.
    int added_connections = 0;
    std::uint64_t raised_limit = 0;

    bool operator==(const ClientView&) const = default;
};

/// The state for commits without a replica.
struct AloneWatch {
    /// When this host last checked that the cluster has its confirmation of the parameter, in
    /// milliseconds of uptime; 0 if it has not confirmed.
    std::int64_t confirmed_at_ms = 0;
    /// How many hosts can acknowledge commits, and the uptime at which they were counted.
    std::size_t hosts = 0;
    std::int64_t counted_at_ms = 0;
    /// Why the writer could not commit without a replica, as last logged.
    std::string obstacle = {};
    /// model::KilledCommits::settled()
    std::uint64_t settled_commits = 0;

    bool operator==(const AloneWatch&) const = default;
};

/// The upkeep of the host's notes (notes_watch.h).
struct NotesWatch {
    std::int64_t written_at_ms = 0; ///< of uptime
    /// The configuration and the writer at the last comparison with the cluster.
    std::string compared = {};
    std::string report = {}; ///< model::NotesReport, as last told to the cluster
    std::string files = {};  ///< model::OwnData::files of the data that `report` is about
    /// True while the server may have commits that are not on its disk, for the term's record.
    bool has_unsynced_commits = false;

    bool operator==(const NotesWatch&) const = default;
};

/// How long a candidate waits for the last writer's server to come back.
struct WritersChance {
    std::uint64_t move = 0;    ///< the number of that writer's term
    std::int64_t until_ms = 0; ///< of uptime

    bool operator==(const WritersChance&) const = default;
};

/// The role must not be lost (change_role()). The other values only save work, and may be lost.
struct AgentState {
    model::Role role;
    /// What this host must still apply; its promotion was postponed for that.
    std::optional<model::HostProgress> progress;
    /// Why this host's promotion is refused; empty when it is not.
    std::string refusal;
    WritersChance writers_chance;
    /// The host's state and check results, as last evaluated.
    model::HostMemory host;
    std::optional<CachedPing> ping;
    std::optional<CachedNeighbours> neighbours;
    std::optional<CachedOrder> order;
    CachedDifference difference;
    std::optional<CachedReach> reach;
    MissedNeighbours missed;
    model::VersionStanding versions;
    /// Node attributes and the promotion score, as wanted in the cluster and as last written. A
    /// check that finds no difference calls no tool.
    Values wanted;
    Values published;
    /// Seconds since the epoch; after a while everything is written again in case it got lost.
    std::int64_t published_at = 0;
    ReportCheck report_check;
    /// When this host last heard that the writer is about to go, in milliseconds since the epoch.
    std::int64_t noticed_at_ms = 0;
    WritersLoss writers_loss = {};
    /// The scheduled events as last reported to the cluster, while this host is the writer.
    std::optional<std::string> told_events;
    std::optional<UntoldMove> untold_move;
    /// The last move in the history is unfinished, and this host asks for it again until this
    /// uptime.
    std::int64_t asks_for_move_until_ms = 0;
    /// The cluster configuration in which this host last verified who is the writer; empty if its
    /// file cannot be seen.
    std::string compared_configuration;
    WriterWatch writer_watch;
    model::CommitWatch commits;
    AloneWatch alone;
    NotesWatch notes;
    /// By the name of a check, or of other work that has them: model::encode_doubts().
    Values doubts;
    Values jobs; ///< by the name of a job: its model::JobRecord
    /// By the name of a check, in uptime: when it counts as overdue, or when a monitor runs it
    /// next.
    std::map<std::string, std::int64_t, std::less<>> overdue;
    std::map<std::string, std::int64_t, std::less<>> due;
    /// model::log_fault(); nothing until the server has told the filters of its binary log.
    std::optional<std::string> log_fault;
    /// True if another host has reported that it cannot log in here.
    bool refuses_logins = false;
    ClientView clients;
    /// Since when the server has been too busy for every monitor, in uptime; 0 if it has answered.
    std::int64_t busy_since_ms = 0;
    /// True from a stop's report of HARD_OFFLINE until the end of that stop.
    bool is_stopping = false;
    /// A read-only master's model::ring_offer(), as last told to the cluster.
    std::optional<std::string> ring_offer;
    /// On the writer: the offers with which its link was started.
    Values ring_offers;
    /// When each task that puts load on another host was last tried, in milliseconds of uptime.
    std::int64_t ring_tried_at_ms = 0;
    std::int64_t writer_sought_at_ms = 0;
    std::int64_t quarantine_compared_at_ms = 0;
    std::int64_t login_renewed_at_ms = 0;
    std::int64_t repaired_at_ms = 0;
    /// What the server had executed when its relay log was last fetched again.
    std::string fetched_again_at;
    model::WorkerWatch workers;

    [[nodiscard]] std::vector<model::Doubt> doubts_of(std::string_view name) const;
    [[nodiscard]] bool has_doubt(model::Trouble trouble) const;

    bool operator==(const AgentState&) const = default;
};

/// The parts of Role::told_promotion. `host` is empty if the cluster has announced no promotion.
struct ToldPromotion {
    std::string host;
    std::int64_t at_ms = 0; ///< since the epoch
};

ToldPromotion told_promotion(const AgentState& state);

/// Returns a name for the promotion that the cluster is announcing now.
std::string promotion_of(const std::string& host);

/// If the state has nothing about the host, the flap window comes from the durable file. The
/// reference is valid until this thread calls the function again.
const AgentState& read_agent_state(const std::string& resource);

/// Changes the state under a lock: an action, the monitoring daemon and a background process may
/// run at the same time, and each owns some of the values. Errors: the lock is not free in time, or
/// the file cannot be written.
Result<>
change_agent_state(const std::string& resource, const std::function<void(AgentState&)>& change);

/// change_agent_state() for values that may get lost; a failure is logged.
void update_agent_state(
    const std::string& resource, const std::function<void(AgentState&)>& change);

/// change_agent_state() for the role.
Result<> change_role(const std::string& resource, const std::function<void(model::Role&)>& change);

/// Returns whether this host's receiver should send semi-sync acknowledgements.
db::Receipt receipt_of(const std::string& resource);

/// Call this before the agent stops replication. The agent may be killed next, and the monitor must
/// not conclude that an operator stopped replication.
void forget_followed(const std::string& resource);

/// Held while changing the replication source of the local server.
Result<FileLock> lock_replication(const std::string& resource, Deadline deadline);

/// Held while changing this host's record of its term.
Result<FileLock> lock_term(const std::string& resource, Deadline deadline);

/// Held while reporting a move to the other hosts.
Result<FileLock> lock_telling(const std::string& resource, Deadline deadline);

/// Held while reporting which masters this host does not reach.
Result<FileLock> lock_neighbours(const std::string& resource, Deadline deadline);

/// Held while writing this host's report to the cluster.
Result<FileLock> lock_publication(const std::string& resource, Deadline deadline);

/// Held while changing the durable notes (note_store.h).
Result<FileLock> lock_notes(const std::string& resource, Deadline deadline);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides on "restart": which host is next, whether the cluster can do without it, and whether it
// is back. Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/model/server/cached_pages.h"
#include "lib/model/server/waiting_settings.h"
#include "lib/tools/model/control/move_preview.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// How far the restart of a host has got. It stands in a permanent attribute, so that the command
/// can be typed again on any node, and so that our standby is told from an operator's.
struct RestartMark {
    enum class Phase { stopping, starting, done, failed };

    Phase phase = Phase::stopping;
    std::int64_t at = 0; ///< seconds since the epoch

    /// True while the host is away as planned, and not overdue. `now` is in seconds since the
    /// epoch.
    [[nodiscard]] bool goes_well(std::int64_t now) const;

    bool operator==(const RestartMark&) const = default;
};

/// "stopping-1763760000"
std::string to_text(const RestartMark& mark);
std::optional<RestartMark> parse_restart_mark(std::string_view text);

/// What the cluster's configuration has of the host, whether it still counts or not.
std::optional<RestartMark>
restart_mark_of(const ClusterView& view, const MmmView& roles, std::string_view host);

/// The cluster at one moment.
struct RestartScene {
    const ClusterView& view;
    const MmmView& roles;
    std::int64_t now = 0; ///< seconds since the epoch
    /// acknowledging_hosts(), if the servers were asked. ONLINE hosts count without that.
    std::vector<std::string> acknowledging = {};

    [[nodiscard]] bool lacks_writer() const
    {
        return roles.standby_of().empty() && roles.writer().empty();
    }
};

/// The mark that a command goes on from. One of a server that runs is forgotten after a day, and
/// when a setting waits: that server needs a restart of its own.
std::optional<RestartMark> standing_mark(const RestartScene& scene, const Host& host);

/// Of the hosts that are left, the one to restart now: one that is half-way, else a slave, else a
/// master, and the writer last. `left` is not empty.
std::string next_to_restart(const RestartScene& scene, const std::vector<std::string>& left);

/// The master that gets the role before the writer is restarted. Errors: refused, with the reason.
Result<std::string> successor_for_restart(const RestartScene& scene, const Host& writer);

/// The replicas that acknowledge the writer's commits. Their SQL threads may be stopped or behind.
std::vector<std::string> acknowledging_hosts(const MoveSituation& seen);

/// Why the server of the host must not be stopped now, with the next step.
std::optional<std::string> obstacle_to_restart(const RestartScene& scene, const Host& host);

/// What a running server has only in its memory, and replication may still need.
struct ServerMemory {
    /// Of the writer's sessions that log statements, not rows.
    std::uint64_t temporary_tables = 0;
    std::vector<std::string> memory_tables = {}; ///< those that have rows, and cannot be refilled
};

/// Why replication could not go on after a restart, with the next step.
std::optional<std::string> obstacle_in_memory(const ServerMemory& memory, const MmmView& roles);

/// Neither does the server run, nor does it start or stop, and the host has reported that. A report
/// takes a second or two: after a quicker restart the ONLINE from before would pass for the new
/// one.
bool is_stopped(const RestartScene& scene, std::string_view host);

/// The server goes on shutting down, although the cluster's stop action has ended.
bool is_shutting_down(const std::optional<HostProgress>& progress);

/// Of a stopped host's reason what the operator must know, such as a kill; else empty.
std::string remark_on_stop(std::string_view reason);

/// False if any disk writes the changed pages in a moment.
bool is_worth_flushing(const PoolCounts& pool);

/// What is left of some work. Only a new low is progress, so a count that wavers ends a wait.
class FallingCount {
public:
    /// False for the first count, and for an unknown one.
    bool falls_to(std::optional<std::uint64_t> count);

private:
    std::optional<std::uint64_t> lowest_;
};

/// Tells, look by look, whether a server gets on with writing its changed pages.
class FlushHeadway {
public:
    /// MariaDB lowers its count only at the end of a batch, which takes a slow disk minutes. So
    /// writing counts too, until more than any batch was written without a new low.
    bool is_made(const PoolCounts& pool);

private:
    FallingCount dirty_;
    std::optional<PoolCounts> at_low_;
    std::uint64_t written_ = 0; ///< at the last progress
};

/// Tells, look by look, whether a host gets on with its stop, its start or catching up.
class RestartHeadway {
public:
    /// A stop or start counts for as long as it lasts: Pacemaker ends an action at its time-out,
    /// and the agent kills a server that stands still. A server that keeps starting over does not
    /// count.
    bool is_made(const RestartScene& scene, const Host& host);

    bool is_made(const MoveSituation& seen);

private:
    std::set<std::int64_t> starts_; ///< when each has begun
    FallingCount unapplied_;
    FallingCount backlog_;
    FallingCount lag_;
};

struct Comeback {
    enum class State {
        waiting,
        needs_order, ///< it stays AWAITING_RECOVERY until somebody sets it online
        online,
        failed
    };

    State state = State::waiting;
    std::string reason = {};
};

/// `known` are the failed actions from before the start, which do not count.
Comeback
judge_comeback(const RestartScene& scene, const Host& host, const std::vector<FailedAction>& known);

/// What the candidate lacks before it can stand in for the next host; empty when it has caught up.
std::string missing_catch_up(const MoveSituation& seen);

bool is_half_way(const std::optional<RestartMark>& mark);

/// The options of a running server that need a restart.
WaitingSettings waiting_on(const ClusterView& view, const MmmView& roles, const Host& host);

} // namespace mmm::model

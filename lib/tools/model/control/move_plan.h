// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides on "move_role <role> <host>": whether it may be tried, what has to be done, how far it
// got, and what the operator is told, in MySQL-MMM's sentences where it had one. Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/tools/model/control/already_done.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace mmm::model {

/// A move that may be tried: add a constraint to the resource, wait until the cluster followed,
/// remove the constraint.
struct MovePlan {
    enum class Kind {
        writer,    ///< prefer `host` for the promoted database; the address follows
        exclusive, ///< prefer `host` for the address
        balanced   ///< ban the addresses from `host`, as MMM does it
    };

    Kind kind = Kind::writer;
    std::string role;
    std::string resource; ///< what gets the constraint
    std::string from;     ///< who held an exclusive role; empty if nobody did
    std::string host;
    bool forced = false; ///< by "move_role --force"

    bool operator==(const MovePlan&) const = default;
};

/// What is said instead of moving: one of MMM's refusals, or "already there".
using MoveDecision = std::variant<std::string, AlreadyDone, MovePlan>;

/// The hosts that may hold an exclusive role.
std::vector<std::string> capable_hosts(const MmmView& roles, const ClusterRole& role);

/// MMM's tests in MMM's order, then what can be known beforehand of the cluster: quorum, and that
/// the host has a positive promotion score. `forced` is "move_role --force": of the writer only,
/// and only to a host whose replication is broken or behind. `may_kill`: also from a writer that
/// keeps its agent out, whose server the demotion then kills.
MoveDecision plan_move(
    const ClusterStatus& status,
    const MmmView& roles,
    std::string_view role,
    std::string_view host,
    bool forced = false,
    bool may_kill = false);

/// Nothing but the host's promotion score speaks against the move, and the host names no cause. The
/// score of a host that was just put right is back only with its next monitor.
bool lacks_only_its_score(
    const ClusterStatus& status, MmmView roles, std::string_view role, std::string_view host);

struct MoveProgress {
    enum class State { waiting, reached, failed };

    State state = State::waiting;
    std::string reason; ///< what is still missing, or what failed
};

/// Compares the cluster with the goal of the plan. `known` are the failed actions from before the
/// move, which do not count. A writer is only there when its promotion score is the highest, else
/// the cluster would take it back as soon as the constraint is gone.
MoveProgress judge_move(
    const MovePlan& plan,
    const std::vector<FailedAction>& known,
    const ClusterStatus& status,
    const MmmView& roles);

/// False while judge_move() would miss the score of the plan's host.
bool has_highest_score(
    const MovePlan& plan, const std::map<std::string, int, std::less<>>& scores_by_host);

/// MMM's sentence after a move.
std::string moved_reply(const MovePlan& plan);

/// One line: why it did not happen, and who holds the role now (`roles` is null when nobody knows).
std::string not_moved_reply(const MovePlan& plan, std::string_view reason, const MmmView* roles);

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What Pacemaker's status section says about one node and its instance of the database. Pure.
#pragma once

namespace mmm::model {

struct NodeHistory {
    enum class Presence {
        online,
        down, ///< fenced, or Pacemaker was shut down there, which leaves unmanaged servers running
        lost  ///< left without notice and was not fenced, or has never been seen
    };

    /// The result of the agent's last action on that node, other than a recurring monitor. The
    /// later a value, the less it proves.
    enum class LastAction {
        none,    ///< Pacemaker erases the history when the node is fenced, rejoins or is refreshed
        closed,  ///< a stop or demotion succeeded, or a probe found no writable server
        started, ///< Pacemaker records a reload of the writer as a start, too
        other    ///< a promotion, a failure, or an action that is still running
    };

    Presence presence = Presence::lost;
    LastAction last_action = LastAction::none;

    bool operator==(const NodeHistory&) const = default;
};

} // namespace mmm::model

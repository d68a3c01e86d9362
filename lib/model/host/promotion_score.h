// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How much a host is worth promoting, in Pacemaker's numbers.
#pragma once

namespace mmm::model::score {

// All scores except `never` are far inside Pacemaker's +-1,000,000. The writer's score is so far
// above every candidate's that no change in theirs moves the role, unless the writer has lost its
// network.
constexpr int writer = 1000;
constexpr int following = 500;     ///< replicates, and is not behind
constexpr int unattached = 400;    ///< has no source, as in a cluster that never had a writer
constexpr int refusing = 375;      ///< another host or the application could not get in
constexpr int closed_writer = 350; ///< somebody has set the writer read-only
constexpr int detached = 200;      ///< does not reach its source: likely to lack transactions
constexpr int behind = 100;        ///< replicates, but is far behind
constexpr int recovering = 75;     ///< AWAITING_RECOVERY: only when nobody else is there
constexpr int flapping = 60;       ///< left ONLINE too often: only when nobody steadier is there
constexpr int differing = 51;      ///< has or may have other data than the writer; no rank counts
constexpr int cut_off_writer = 50; ///< is not reached, or alone reaches none of ping_ips
constexpr int cut_off = 25;        ///< the same, and it is not the writer
constexpr int never = -1000000;    ///< -INFINITY: not even on an operator's preference

/// The most that a master's rank (by the list `masters` and by version) may subtract, so that the
/// scores above never overlap.
constexpr int most_for_rank = 9;

/// True if the host that reports this score may have a writable server.
constexpr bool is_of_writer(int score)
{
    return score == writer || score == cut_off_writer;
}

} // namespace mmm::model::score

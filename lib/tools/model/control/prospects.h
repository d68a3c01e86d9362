// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether each host could become the writer, and if not, why. Pure.
#pragma once

#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/failure_expiry.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/tools/model/control/remark.h"

#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

/// The first thing that keeps a host from being promoted.
enum class Obstacle {
    none,
    absent,
    taken_out,
    stopped,
    refused,
    kept_out,
    busy,
    version,
    set_aside,
    slave,
    score
};

/// Whether the cluster would promote a host if there were no writer.
/// The cause follows the name of the host: "node is in standby".
struct Prospect : Advice {
    bool possible = false;
    int score = 0;
    Obstacle obstacle = Obstacle::none;
};

Prospect judge_prospect(
    const ClusterView& view, const MmmView& roles, const Host& host, LocalTime local_time);

/// With quorum, and not told to leave everything as it is.
bool cluster_acts(const ClusterView& view, const MmmView& roles);

/// The host that the cluster would promote if the writer were lost now, or that it is about to
/// promote. Empty when there is none, or when the cluster does not act.
std::string next_writer(const ClusterView& view, const MmmView& roles);

std::string_view meaning_of_score(int score);

/// What brings back a node that has left the cluster, whether or not its machine is running.
NextStep way_to_rejoin(const std::string& node);

/// What to do when the last attempt to fence a node has failed.
NextStep way_after_failed_fencing(const ClusterFencing& fencing, const std::string& node);

/// What brings a quarantined host back.
NextStep way_out_of_quarantine(const Host& host);

/// What lets the agent of a host into its server again.
std::string way_in(const Host& host);

/// The ban comes of a rule about what the hosts report, or about what an operator ordered for them:
/// the documented ones. It ends with its cause, and the rule has to stay.
bool comes_of_a_report(const Ban& ban, const ClusterConfiguration& configuration);

/// The last failed promotion of the host that the cluster remembers.
const FailedAction*
find_refused_promotion(const ClusterStatus& status, const MmmView& roles, std::string_view host);

/// The reason of a failure. Pacemaker keeps 128 bytes of what an agent said: of a longer one this
/// tells where the rest is.
std::string told_reason(const FailedAction& failure);

} // namespace mmm::model

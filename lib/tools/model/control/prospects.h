// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether each host could become the writer, and if not, why. Pure.
#pragma once

#include "lib/tools/model/control/explanation.h"

#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

/// Whether the cluster would promote a host if there were no writer.
struct Prospect {
    bool possible = false;
    int score = 0;
    std::string cause; ///< after the name of the host: "is in standby"
    std::string next;
    /// True when the only obstacle is that the host is configured as a slave.
    bool is_plain_slave = false;
};

Prospect judge_prospect(
    const ClusterView& view, const MmmView& roles, const Host& host, LocalTime local_time);

/// What lets the agent of a host into its server again.
std::string way_in(const Host& host);

/// What makes a replica ONLINE that does not replicate, or lags; empty in any other state.
std::string way_to_replicate(const Host& host);

/// The ban comes of a rule about what the hosts report, or about what an operator ordered for them:
/// the documented ones. It ends with its cause, and the rule has to stay.
bool comes_of_a_report(const Ban& ban, const ClusterConfiguration& configuration);

/// The last failed promotion of the host that the cluster remembers.
const FailedAction*
find_refused_promotion(const ClusterStatus& status, const MmmView& roles, std::string_view host);

/// The reason of a failure. Pacemaker keeps 128 bytes of what an agent said: of a longer one this
/// tells where the rest is.
std::string told_reason(const FailedAction& failure);

/// Seconds of an interval as Pacemaker reads it: "5s", "2min", "PT5S"; nothing for anything else.
std::optional<std::int64_t> parse_interval(std::string_view text);

} // namespace mmm::model

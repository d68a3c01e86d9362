// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MMM's host states as a state machine. The inputs are a host's remembered state and one
// observation. The outputs are its state, the reason, the promotion score, and what to remember for
// the next check. Pure.
#pragma once

#include "lib/model/host/host_checks.h"
#include "lib/model/host/host_observation.h"
#include "lib/model/host/host_reason.h"
#include "lib/model/host/host_report.h"
#include "lib/model/host/promotion_score.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// How often a host left ONLINE. Survives a reboot.
struct FlapWindow {
    std::int64_t opened = 0; ///< seconds since the epoch, of the first drop; 0: no window
    std::int64_t drops = 0;
    bool flapping = false;
    /// If this is set while nothing else is remembered, the host was ONLINE when it lost power.
    bool online = false;

    bool operator==(const FlapWindow&) const = default;
};

/// The state kept from one check to the next. Only the flap window survives a reboot.
struct HostMemory {
    HostState state = HostState::unknown; ///< unknown: nothing is remembered
    std::int64_t since = 0;               ///< seconds since the epoch when it entered the state
    std::int64_t entered_ms = 0;          ///< the same in milliseconds of the host's uptime
    /// When the host last left ONLINE, in uptime. Empty if a short downtime must not set it ONLINE
    /// again.
    std::optional<std::int64_t> left_online_ms;
    /// True if the host was HARD_OFFLINE, and has not been ONLINE since.
    bool recovering = false;
    /// True if an operator has set the host online, and it still waits for its replication.
    bool set_online = false;
    /// mode=wait: since when the host has waited for the other master, in uptime.
    std::optional<std::int64_t> waiting_since_ms;
    CheckMemory checks;
    FlapWindow flaps;

    bool operator==(const HostMemory&) const = default;
};

struct HostJudgement {
    HostMemory memory;
    /// Why the host is not ONLINE, or why its state is frozen; empty otherwise.
    Reason reason;
    /// No value: the host takes no part in promotion (a slave, its server is down, or it waits
    /// for a master of an older version).
    std::optional<int> score;
    /// Log lines for the state changes, in MMM's wording.
    std::vector<std::string> log;

    [[nodiscard]] HostState state() const { return memory.state; }
};

HostJudgement judge_host(HostMemory before, const HostObservation& seen, const StateRules& rules);

} // namespace mmm::model

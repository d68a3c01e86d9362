// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A notification as a program of the user's gets it: as variables, and as JSON. Pure.
#pragma once

#include "lib/tools/model/monitoring/alert_event.h"

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::model {

/// In the order of Notification::Kind.
constexpr std::array<std::string_view, 13> hook_event_names{
    "state_changed",
    "writer_moved",
    "check_failed",
    "check_recovered",
    "quarantined",
    "move_refused",
    "commits_waiting",
    "commits_resumed",
    "writer_alone",
    "writer_not_alone",
    "failover_at_risk",
    "finding_began",
    "finding_ended"};

std::string_view hook_event_name(Notification::Kind kind);

struct HookEvent {
    /// Every event has all of them. What it does not have, or what nobody knows, is empty.
    std::vector<std::pair<std::string, std::string>> variables;
    /// One line with one object of the same values; null in the place of an empty one.
    std::string json;
};

/// `now` is in seconds since the epoch.
HookEvent hook_event(const Notification& told, std::int64_t now);

} // namespace mmm::model

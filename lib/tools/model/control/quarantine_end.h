// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides on "quarantine --end". Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"

#include <optional>
#include <string>

namespace mmm::model {

/// Why the quarantine of the host must stay, with the next step. Beside a writer the host's
/// transactions would collide with the writer's, and the agent would quarantine it again.
std::optional<std::string>
obstacle_to_ending_quarantine(const ClusterStatus& status, const MmmView& roles, const Host& host);

} // namespace mmm::model

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Hands the scheduled events from one writer to the next. model::EventRecord decides.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Enables the events that are known to have run, and disables all others. `listed` is of the last
/// term's record. Errors: those of the server.
Result<> take_over_events(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::optional<std::vector<std::string>>& listed);

/// For the writer's monitor. Writes to the cluster only after a change.
void record_events(const ocf::Call& call, const std::vector<model::EventState>& events);

} // namespace mmm::mysql

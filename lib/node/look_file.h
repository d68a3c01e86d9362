// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The result of the agent's last check of the local server, for mmm_mond's report to load
// balancers. The file is below /run.
#pragma once

#include "lib/model/host/health.h"
#include "lib/model/host/replica_lag.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// Saves facts that were just read from the server. If that fails, the old result stays and soon
/// expires.
void note_look(const std::string& resource, const model::ServerFacts& facts);

std::optional<model::ServerLook> last_look(const std::string& resource);

/// Saves what mmm_mond has measured against this writer.
void note_lag(
    const std::string& resource, const std::string& writer, const model::LagBounds& bounds);

/// Replaces Seconds_Behind_Master in facts of the local server by the lag (model::lag_within()).
void correct_lag(const Settings& settings, model::ServerFacts& facts);

} // namespace mmm::mysql

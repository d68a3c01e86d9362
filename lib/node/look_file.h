// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The result of the agent's last check of the local server, for mmm_mond's report to load
// balancers. The file is below /run.
#pragma once

#include "lib/model/host/health.h"
#include "lib/model/server/server_facts.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// Saves facts that were just read from the server. If that fails, the old result stays and soon
/// expires.
void note_look(const std::string& resource, const model::ServerFacts& facts);

std::optional<model::ServerLook> last_look(const std::string& resource);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The agent's last look at the local server, for mmm_mond's report to load balancers. The file is
// below /run.
#pragma once

#include "lib/model/host/health.h"
#include "lib/model/server/server_facts.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// The server has said this just now. A look that cannot be noted leaves an old one, which soon
/// counts for nothing.
void note_look(const std::string& resource, const model::ServerFacts& facts);

std::optional<model::ServerLook> last_look(const std::string& resource);

} // namespace mmm::mysql

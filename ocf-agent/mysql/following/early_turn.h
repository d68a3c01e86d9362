// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The first commits of a new writer may wait for a replica. So a replica of the former writer
// connects to the next writer while that host is still being promoted.
#pragma once

#include "lib/db/server.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// `facts` are the local server's, read before its receiver was stopped. What cannot be done
/// quickly is left until the new writer is writable.
void turn_early(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts,
    const std::string& next_writer);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Replication from the writer.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Makes the local server replicate from the writer, or says why not. A host with transactions the
/// writer lacks is quarantined: its replication is stopped and the state says why. The caller holds
/// lock_replication().
Result<> follow_writer(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& writer);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes the writer read-only in an orderly way. Demote does this for the cluster, and the
// monitoring daemon does it when the cluster is gone.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/gtid/transactions.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Lets the candidate (unless empty) catch up, makes the server read-only, ends client connections
/// and verifies the result. Returns the server's GTID set. Errors: the server may still be
/// writable, and must be stopped.
Result<model::Transactions> close_writer(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::string& candidate);

} // namespace mmm::mysql

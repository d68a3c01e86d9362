// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// At the next start of a crashed writer, rolls back and reports the transactions that it had logged
// but no replica had acknowledged.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Call this before a server is launched. Decides what its crash recovery does, and prepares the
/// binary log for that. Errors: the notes or the cluster cannot be read, or the transactions to
/// roll back cannot be saved.
Result<Recovery> prepare_recovery(const ocf::Call& call, const Settings& settings);

/// Call this when the server has started. Reports everything that was rolled back.
Result<> finish_recovery(const ocf::Call& call, const Settings& settings, db::Server& server);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// At the next start of a crashed writer, rolls back and reports the transactions that it had logged
// but no replica had acknowledged.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/runtime/agent.h"

#include <memory>

namespace mmm::mysql {

/// Call this before a server is launched. Decides what its crash recovery does, and prepares the
/// binary log for that. Errors: the notes or the cluster cannot be read, or the transactions to
/// roll back cannot be saved.
Result<Recovery> prepare_recovery(const ocf::Call& call, const Settings& settings);

/// What MySQL had committed is there all the same, though its log was cut off before the start. A
/// server that misses it in its log refuses replicas that lack it, for good ("purged"). So the log
/// gets it back while no server runs. True if the server must be launched once more.
bool stop_to_complete_log(
    const ocf::Call& call,
    const Settings& settings,
    pid_t pid,
    std::unique_ptr<db::Server>& server);

/// Call this when the server has started. Reports everything that was rolled back.
Result<> finish_recovery(const ocf::Call& call, const Settings& settings, db::Server& server);

} // namespace mmm::mysql

// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Salvage: applies a restarted server's relay log from the files, because no other host may have
// those transactions.
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// While no writer is alive, begins to apply what the last writer sent here before a restart. Does
/// nothing if `next_writer`, which is about to be promoted, has that too; `next_writer` is empty if
/// no host is chosen yet. If applying takes long, the start does not wait: the applier continues,
/// and this host is not promoted before it has finished (put_off.h).
void apply_what_was_received(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::string& next_writer = {});

/// The same for a server that has just started. `last_writer` is empty if there has been none.
/// `is_late`: the start has taken so long that the cluster's notification is outdated.
void apply_after_start(
    ocf::Call call,
    const Settings& settings,
    db::Server& server,
    const std::string& last_writer,
    bool is_late);

/// Waits in the background until the relay log from before the restart is applied. Then makes this
/// host ready to be promoted or to replicate.
Result<> end_salvage_in_time(
    const ocf::Call& call, const Settings& settings, const model::HostProgress& progress);

/// For a monitor while there is no writer: resumes a salvage whose waiting process was killed.
/// Otherwise it would stay unknown which transactions this host holds. Runs in the background, as
/// the applier may be in the middle of a long statement.
void resume_salvage(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

/// Call this before the host replicates from `writer`. Stops a salvage that is pointless: the
/// writer has all of its transactions, or the process that waited for it was killed. True if it
/// stopped the applier; `self` must then be read again.
Result<bool> end_needless_salvage(
    const ocf::Call& call,
    db::Server& server,
    const model::ServerFacts& self,
    const model::HostFacts& writer);

/// Returns all transactions that a server holds, including the relay log that it is salvaging. The
/// server does not report that part until the applier stops. Empty if unknown.
std::optional<model::Transactions>
held_during_salvage(const std::string& resource, const model::ServerFacts& facts);

/// Call this before a promotion. Stops an applier that reads the relay log by file and position, if
/// it has finished or was started that way by hand. Only then can the remaining relay log be read.
Result<> halt_salvage(const ocf::Call& call, db::Server& server);

} // namespace mmm::mysql

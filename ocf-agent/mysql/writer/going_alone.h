// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Lets the writer commit without a replica ("alone"); with without_replica=continue only until one
// is back. lib/model/writer/alone.h has the order of the steps and the reasons.
#pragma once

#include "lib/db/server.h"
#include "lib/model/promotion/decide.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For the writer's monitor, which holds lock_replication(): takes the next step, if one is due.
/// Returns the writer's facts after that step.
model::HostFacts tend_alone(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& host);

/// For durability=available on a writer whose commits still wait as with lossless. True once no
/// promotion can rely on that any more; otherwise it logs the obstacle.
bool may_stop_waiting(const ocf::Call& call, const Settings& settings);

/// For a child of mmm_mond: lets commits continue without a replica within a second, not at the
/// next monitor. Returns when this host is no longer the writer, or well before the deadline.
void watch_acknowledgements(const ocf::Call& call, const Settings& settings);

/// True if the parameter is set, and all hosts have confirmed it. Logs why they have not.
bool is_continuing_in_force(const ocf::Call& call, const Settings& settings);

/// Call this right before a writer becomes writable alone, with its term recorded. If the record is
/// not safe yet, commits wait for a replica after all.
Result<> prepare_opening_alone(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts);

/// True if a semi-sync replica of the cluster has all that this writer had at the call.
bool has_replica_with_all(const ocf::Call& call, const Settings& settings);

/// Marks the term as "alone" after the fact, whatever without_replica is. Commits go on waiting,
/// and the survey lifts the mark. False if this must be repeated, because a survey may be under way
/// that began before the commit. Errors: the cluster does not have the mark.
Result<bool> record_killed_commits(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql

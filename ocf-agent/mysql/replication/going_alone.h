// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// without_replica=continue: the writer commits without a replica, and waits for one again. The
// order of the steps and its reasons are in lib/model/writer/alone.h.
#pragma once

#include "lib/db/server.h"
#include "lib/model/promotion/decide.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For the writer's monitor, which holds lock_replication(): takes the next step, if one is due.
/// Gives the writer as it is then.
model::HostFacts tend_alone(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& host);

/// For a child of mmm_mond: lets commits go on alone within a second, not at the next monitor. Ends
/// when this host is not the writer any more, and in time before the deadline.
void watch_acknowledgements(const ocf::Call& call, const Settings& settings);

/// Makes the plan of a promotion open alone, if no replica is there and the parameter is in force.
void plan_opening_alone(
    const ocf::Call& call,
    const Settings& settings,
    const model::PromotionInputs& inputs,
    model::Plan& plan);

/// Right before such an opening, with the term on record. Commits wait for a replica after all if
/// the record is not safe yet.
Result<> prepare_opening_alone(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts);

} // namespace mmm::mysql

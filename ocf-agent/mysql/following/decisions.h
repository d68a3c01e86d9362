// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides how to replicate from a writer or from the other master, and completes the inputs of a
// promotion. With GTID the hosts' facts are enough. Without GTID, binlog positions are looked up
// first. Callers need not know which case applies.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/promotion/decide.h"
#include "lib/model/writer/host_facts.h"
#include "lib/model/writer/plan.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <vector>

namespace mmm::mysql {

/// Decides whether and how this host can replicate from the writer. Without GTID, replication is
/// stopped first if the host must leave the former writer; `self` is updated afterwards. Errors:
/// the local server does not answer, or replication could not be stopped.
Result<model::Decision> decide_follow(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    model::HostFacts& self,
    const model::HostFacts& writer);

/// Without GTID, if another host received more than this one: stops this host's replication, and
/// finds the position in the other host's binary log at which it continues.
Result<> complete_inputs(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    model::PromotionInputs& inputs);

/// Returns the writer's plan to replicate from the other master.
model::Plan decide_ring(
    const ocf::Call& call,
    const model::HostFacts& self,
    const std::vector<model::HostFacts>& peers,
    const std::optional<model::RingOffers>& offers);

/// Without GTID, adds to the record the binlog positions at which this host becomes writable. The
/// other hosts need them to switch to it.
void add_opening_places(
    model::WriterRecord& record,
    const model::ServerFacts& opened,
    const model::Plan& plan,
    const model::PromotionInputs& inputs);

} // namespace mmm::mysql

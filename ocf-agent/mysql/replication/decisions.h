// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What to do to follow a writer, to replicate from the other master, and what a promotion goes by.
// With GTID the facts of the hosts tell all; without it places in logs are looked for first. Who
// calls these functions need not know which it is.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/writer/host_facts.h"
#include "lib/model/writer/plan.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/replication/promotion_inputs.h"
#include "ocf-agent/runtime/agent.h"

#include <vector>

namespace mmm::mysql {

/// Whether this host can follow the writer, and how. Without GTID its replication is stopped first
/// where it must leave the former writer; `self` has the facts of afterwards. Errors: the local
/// server does not answer, or that could not be done.
Result<model::Decision> decide_follow(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    model::HostFacts& self,
    const model::HostFacts& writer);

/// Without GTID, when another host received more than this one, this one is brought to a stand, and
/// where it goes on there is located.
Result<> complete_inputs(
    const ocf::Call& call, const Settings& settings, db::Server& server, PromotionInputs& inputs);

/// What the writer does to replicate from the other master.
model::Plan decide_ring(
    const ocf::Call& call,
    const model::HostFacts& self,
    const std::vector<model::HostFacts>& peers);

/// Without GTID the other hosts go by the places in the logs at which this host opens.
void add_opening_places(
    model::WriterRecord& record,
    const model::ServerFacts& opened,
    const model::Plan& plan,
    const PromotionInputs& inputs);

} // namespace mmm::mysql

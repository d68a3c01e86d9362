// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What this host's server wrote into its log by itself while it was closed: FLUSH PRIVILEGES, a
// temporary table, or an administrator's INSERT (lib/model/log/own_writes.h).
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/log/own_writes.h"
#include "lib/model/notes/host_notes.h"
#include "lib/model/promotion/decide.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>
#include <vector>

namespace mmm::mysql {

/// Looks at what `self` wrote by itself and the writer lacks. What changed no data, or on a slave
/// only its own accounts and the like, counts as known to the writer from now on, also in its facts
/// here. Gives the rest: what sets the host apart. Errors: the log could not be read in time, or
/// not at all.
Result<std::vector<model::OwnWrite>> settle_own_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    model::HostFacts& writer);

/// The same for what other hosts wrote while they were closed, and `self` got from them before they
/// were lost. What changed data, or cannot be read, stays unknown to the writer.
void settle_fetched_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    model::HostFacts& writer);

/// Before a promotion, with which the others get it all: what `self` wrote by itself and changed no
/// data counts as known to them, in their facts here. True when that makes a difference. MariaDB's
/// closed servers have a domain of their own for that.
bool pass_over_harmless_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    std::vector<model::HostFacts>& peers);

/// Returns PromotionRules::local_writes for a candidate whose server has these `facts`. The monitor
/// quarantines a host for such writes, but it may not have seen the last ones.
std::string find_local_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::PromotionInputs& inputs,
    const model::ServerFacts& facts);

/// For a read-only master's monitor: tells the writer its model::ring_offer(), if that has changed.
void offer_to_ring(const ocf::Call& call, const Settings& settings, const model::HostFacts& self);

/// MySQL: returns what the candidate wrote by itself and no other host has, if it changed no data.
/// No later promotion has to wait for that.
model::Transactions unshared_harmless_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::PromotionInputs& inputs);

} // namespace mmm::mysql

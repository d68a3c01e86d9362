// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The writer checks the replicas that read its binary log (lib/model/writer/survey.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/promotion/decide.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Adds the findings to the term's record and to the host's warnings. Queries the cluster's members
/// only if the replicas or the purged transactions have changed, or while there is a finding.
void survey_replicas(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self);

/// What a new term begins with: only what is known about the other hosts, and the warnings.
WriterWatch first_watch(const WriterWatch& last, const model::PromotionInputs& inputs);

} // namespace mmm::mysql

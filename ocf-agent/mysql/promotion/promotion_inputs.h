// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Gathers the inputs for the decision on a promotion: facts of this host and the others, and the
// cluster's records.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/promotion/decide.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

using model::PromotionInputs;

/// How long the relay log of another host, whose replication is stopped, is read.
enum class RelayLogs {
    briefly, ///< a long one is left unread, as it matters only if the last writes are not known
    whole
};

/// Gathers what is enough in the normal case. Queries `peers`, whose servers run, and reads the
/// last writer's record at the same time. Errors: the local server or this host's notes cannot be
/// read, or a record was changed by hand.
Result<PromotionInputs> gather_promotion_inputs(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::vector<std::string>& peers,
    RelayLogs relay_logs);

/// Gathers what model::complete_promotion_inputs() adds. Each value takes one tool call.
void gather_more(const ocf::Call& call, const Settings& settings, PromotionInputs& inputs);

} // namespace mmm::mysql

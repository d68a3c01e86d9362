// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Postponed promotions, which leave the server read-only: the host must apply more than an action
// has time for, or the promotion is refused. After a failure the cluster would restart the server,
// which disconnects its readers and makes a long statement begin again. So the action succeeds, and
// the host's score says that it must not be promoted yet. The cluster demotes the host without a
// stop. It then promotes a better host, or this one when its score is back.
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/host_progress.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>
#include <variant>

namespace mmm::mysql {

/// Why a promotion is postponed: the applier's remaining work, or the reason of a refusal.
using PutOff = std::variant<model::HostProgress, std::string>;

/// Waits a while if `facts` show that the applier has work left. Returns the work that remains
/// after the wait; empty if there is none.
Result<std::optional<model::HostProgress>>
outlast_applier(const ocf::Call& call, db::Server& server, const model::ServerFacts& facts);

/// Reports to the cluster that this host must not be promoted yet, and why. Fails if the cluster
/// does not register that, since it would then treat the host as the writer.
ocf::Outcome put_off_promotion(const ocf::Call& call, const Settings& settings, const PutOff& why);

} // namespace mmm::mysql

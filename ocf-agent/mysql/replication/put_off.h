// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Promotions that open nothing yet: the host has to apply more than an action has time for, or the
// promotion is refused. To fail would make the cluster restart the server: its readers would be cut
// off, and a long statement would begin anew. So the promotion succeeds, and the host's score says
// that it is not to be promoted yet. The cluster demotes the host without a stop, and promotes a
// better one, or this host when its score is back.
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/host_progress.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>
#include <variant>

namespace mmm::mysql {

/// Why a promotion is put off: the applier's work, or a refusal's reason.
using PutOff = std::variant<model::HostProgress, std::string>;

/// Waits a while for an applier that has something to do, by these facts. What it is still busy
/// with then, or nothing.
Result<std::optional<model::HostProgress>>
outlast_applier(const ocf::Call& call, db::Server& server, const model::ServerFacts& facts);

/// Tells the cluster that this host is not to be promoted yet, and why. A failure when the cluster
/// does not take that in: then it would hold the host for the writer.
ocf::Outcome put_off_promotion(const ocf::Call& call, const Settings& settings, const PutOff& why);

} // namespace mmm::mysql
